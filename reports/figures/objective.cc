// The sentences name no key figure, because reports show each of those once, next to them.
#include "reports/figures/objective.h"

#include <fmt/format.h>

#include <array>

#include "base/counted.h"
#include "base/ranges.h"
#include "reports/text/exploration_text.h"
#include "reports/text/terminal_style.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using harness::ScenarioResult;

std::vector<const KeyFigure*> figures_with(const ScenarioFigures& one, KeyFigure::Status status) {
  std::vector<const KeyFigure*> found;
  for (const KeyFigure& figure : one.figures)
    if (figure.status == status && !figure.minor) found.push_back(&figure);
  return found;
}

/// "recovery time and output gap".
std::string names_in_prose(const std::vector<const KeyFigure*>& figures) {
  std::vector<std::string> names;
  for (const KeyFigure* figure : figures) {
    std::string name = figure->name;
    name.front() = static_cast<char>(name.front() - 'A' + 'a');
    names.push_back(figure->is_time() || figure->key == "lost" ? name : fmt::format("`{}`", figure->key));
  }
  return in_prose(names);
}

/// " by 24.1 s"; "" unless one time is over its limit.
std::string excess_text(const std::vector<const KeyFigure*>& missed) {
  const KeyFigure& figure = *missed.front();
  if (missed.size() > 1 || !figure.is_time() || !figure.value || !figure.limit || *figure.value <= *figure.limit)
    return {};
  return fmt::format(" by {}{}", figure.lower_bound ? "more than " : "",
                     for_people(Duration{*figure.value - *figure.limit}));
}

std::string own_objective(const ScenarioFigures& one, std::string_view subject) {
  const ScenarioResult::Conclusion conclusion = one.scenario->conclusion;
  const bool passed = conclusion == ScenarioResult::Conclusion::kPassed;
  if (const auto missed = figures_with(one, KeyFigure::Status::kMissed); !missed.empty())
    return fmt::format("The {} exceeds its limit on {}{}{}.", subject, names_in_prose(missed), excess_text(missed),
                       passed ? ", as the scenario expects" : "");
  const auto met = figures_with(one, KeyFigure::Status::kMet);
  if (conclusion == ScenarioResult::Conclusion::kInconclusive && (!met.empty() || has_time_limit(*one.scenario)))
    return fmt::format("It is not proven that the {} meets its limits.", subject);
  if (met.empty() || !passed) return {};
  return fmt::format("The {} meets its limit on {}.", subject, names_in_prose(met));
}

struct VerdictTally {
  const char* singular;
  const char* plural;
  uint64_t count = 0;
};

std::string suite_objective(const std::vector<ScenarioFigures>& all) {
  std::array<VerdictTally, 7> tallies{{{"exceeds a limit", "exceed a limit"},
                                       {"fails a check", "fail a check"},
                                       {"is worse than before", "are worse than before"},
                                       {"is inconclusive", "are inconclusive"},
                                       {"did not run", "did not run"},
                                       {"meets its limits", "meet their limits"},
                                       {"passes without a time limit", "pass without a time limit"}}};
  const auto place_of = [](const ScenarioFigures& one) -> size_t {
    using Conclusion = ScenarioResult::Conclusion;
    const Conclusion conclusion = one.scenario->conclusion;
    if (conclusion == Conclusion::kFailed) return one.has(KeyFigure::Status::kMissed) ? 0 : 1;
    if (one.regressed) return 2;
    if (conclusion != Conclusion::kPassed) return conclusion == Conclusion::kInconclusive ? 3 : 4;
    return has_time_limit(*one.scenario) ? 5 : 6;
  };
  for (const ScenarioFigures& one : all) ++tallies.at(place_of(one)).count;
  std::vector<std::string> clauses;
  for (const VerdictTally& tally : tallies) {
    if (tally.count == all.size()) return fmt::format("All {} {}.", counted(all.size(), "scenario"), tally.plural);
    if (tally.count > 0)
      clauses.push_back(fmt::format("{} {}", grouped(tally.count), tally.count == 1 ? tally.singular : tally.plural));
  }
  return fmt::format("Of {}, {}.", counted(all.size(), "scenario"), in_prose(clauses));
}

std::vector<std::string> stalled_names(const std::vector<ScenarioFigures>& all) {
  std::vector<std::string> names;
  for (const ScenarioFigures& one : all)
    if (one.has(KeyFigure::Status::kStalled)) names.push_back(fmt::format("`{}`", one.scenario->name));
  return names;
}

}  // namespace

std::string objective_sentence(const std::vector<ScenarioFigures>& all, std::string_view subject) {
  if (all.empty()) return {};
  return all.size() == 1 ? own_objective(all.front(), subject) : suite_objective(all);
}

std::string failures_sentence(const harness::SuiteResult& suite) {
  const auto concluded = [&](ScenarioResult::Conclusion conclusion) {
    return static_cast<uint64_t>(ranges::count(suite.scenarios, conclusion, &ScenarioResult::conclusion));
  };
  const uint64_t failed = concluded(ScenarioResult::Conclusion::kFailed);
  const uint64_t open = concluded(ScenarioResult::Conclusion::kInconclusive);
  uint64_t failing = 0;
  for (const ScenarioResult& scenario : suite.scenarios) failing += scenario.failing;
  std::string text;
  if (suite.interrupted)
    text = fmt::format("Interrupted after {} of {} runs. ", grouped(runs_done(suite)), grouped(suite.planned));
  if (suite.stopped_at_max_fail)
    text +=
        fmt::format("Stopped after {} of {} runs by --max-fail. ", grouped(runs_done(suite)), grouped(suite.planned));
  const std::string scenarios = counted(suite.scenarios.size(), "scenario");
  if (suite.runs.empty()) return text + "Nothing was run.";
  if (failing > 0 && runs_done(suite) == 1) return text + "The run failed.";
  if (failing > 0 && suite.scenarios.size() == 1)
    return text + fmt::format("{} of {} failed.", grouped(failing), counted(runs_done(suite), "run"));
  if (failing > 0)
    return text + fmt::format("{} of {} failed, in {} of {}.", grouped(failing), counted(runs_done(suite), "run"),
                              grouped(failed), scenarios);
  if (failed > 0)
    return text +
           fmt::format("No single run failed, but {} failed a check over all runs.", counted(failed, "scenario"));
  if (open > 0)
    return text + fmt::format("No run failed, but {} of {} {} inconclusive.", grouped(open), scenarios,
                              open == 1 ? "is" : "are");
  return text + fmt::format("{} of {} passed.", (runs_done(suite) > 1 ? "All " : "") + counted(runs_done(suite), "run"),
                            scenarios);
}

std::string first_failure_sentence(const harness::SuiteResult& suite) {
  const auto run = ranges::find_if(suite.runs, [&](const harness::RunResult& one) { return failing(suite, one); });
  if (run == suite.runs.end()) return {};
  const std::string which = suite.runs.size() > 1
                                ? fmt::format("First failure (scenario `{}`, seed {})", run->scenario, run->seed)
                                : "Failure";
  const std::string what = printable(headline(*run));
  return fmt::format("{}: {}{}", which, what, what.ends_with('.') ? "" : ".");
}

std::string stall_remark(const std::vector<ScenarioFigures>& all) {
  const size_t count = stalled_names(all).size();
  if (count == 0) return {};
  if (all.size() > 1)
    return fmt::format("{} of {} scenarios {} a long outage and no time limit", count, all.size(),
                       count == 1 ? "has" : "have");
  // What users notice comes first: no output, then late output, then the recovery.
  const KeyFigure& figure = *figures_with(all.front(), KeyFigure::Status::kStalled).back();
  const KeyFigure* const gap = all.front().find("output_gap");
  const bool stopped = gap != nullptr && gap->status == KeyFigure::Status::kStalled;
  const bool minutes = Duration{(stopped ? *gap : figure).value.value_or(0)} >= kLongStall * 2;
  return fmt::format("{} {} and no time limit is set",
                     stopped                         ? "the output gap lasted"
                     : figure.key == "recovery_time" ? "the recovery took"
                                                     : "results were delayed by",
                     minutes ? "minutes" : "over a minute");
}

std::string stall_advice(const std::vector<ScenarioFigures>& all) {
  const std::vector<std::string> names = stalled_names(all);
  if (names.empty()) return {};
  const bool output =
      ranges::any_of(all, [](const ScenarioFigures& one) { return one.scenario->consumer.has_value(); });
  return fmt::format("To judge the outage{}, set a limit with `expect.recovery_time.max`{}.",
                     all.size() == 1 ? "" : " in " + in_prose(names, 3),
                     output ? ", `expect.output_gap` or `expect.latency`" : "");
}

}  // namespace wavetank::reports
