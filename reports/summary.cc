// Sentences, each from one part of the results.
#include "reports/summary.h"

#include <algorithm>
#include <cmath>

#include "env/option.h"
#include "reports/changes.h"
#include "reports/ink.h"
#include "reports/late_records.h"
#include "reports/over_limit.h"
#include "reports/takeover_kinds.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

/// Two checkpoints of most jobs: what comes sooner after the last record can still take some of it back.
constexpr Duration kLongAfter = 10_s;

using scenarios::ScenarioResult;
using scenarios::SuiteResult;

std::string recovery_sentence(const SuiteResult& suite) {
  const ScenarioResult* worst = worst_recovery(suite);
  if (!worst) return {};
  const std::string length = longest_of(worst->recovery);
  if (!worst->recovery_limit) return fmt::format("The longest recovery took {}, in {}.", length, worst->name);
  const std::string limit = for_people(*worst->recovery_limit);
  if (worst->recovery.censored > 0 || worst->recovery.max > *worst->recovery_limit)
    return fmt::format("The recovery that is furthest over its limit took {}, where {} are allowed, in {}.", length,
                       limit, worst->name);
  return fmt::format("The recovery nearest to its limit took {} of {} allowed, in {}: none is over it.", length, limit,
                     worst->name);
}

/// Where most of the time goes in the recoveries of `scenario`, or in those that exceed its limit; "" when nothing
/// stands out.
std::string main_phase(const SuiteResult& suite, const ScenarioResult& scenario, bool over_limit) {
  Duration waiting, detect, elect, restart, slots, restore, replay, catch_up;
  for (const scenarios::RunResult& run : suite.runs) {
    if (run.scenario != scenario.name || run.path != scenario.path) continue;
    for (const faults::Episode& episode : run.episodes) {
      if (over_limit && episode.total() <= *scenario.recovery_limit) continue;
      (episode.disturbance ? waiting : catch_up) += episode.phases.catch_up;
      detect += episode.phases.detect;
      elect += episode.phases.elect;
      restart += episode.phases.restart;
      slots += episode.phases.wait_for_slots;
      restore += episode.phases.restore;
      replay += episode.phases.replay;
    }
  }
  const std::pair<Duration, const char*> parts[] = {
      {waiting, "Most of that time the job is not restarted: it waits, and catches up."},
      {detect, "Most of that time passes until the failure is noticed."},
      {elect, "Most of that time the coordinators elect the one that leads."},
      {restart, "Most of that time passes until tasks start again."},
      {slots, "Most of that time the job waits for slots: its workers that are left have too few."},
      {restore, "Most of that time goes into restoring state."},
      {replay, "Most of that time goes into reading again what had been read."},
      {catch_up, "Most of that time goes into catching up."}};
  const Duration all = waiting + detect + elect + restart + slots + restore + replay + catch_up;
  for (const auto& [length, words] : parts)
    if (length * 2 > all) return words;
  return {};
}

/// "comes once a month", or what the scenarios say: "comes every 6h", "comes every 6h to every 3d, as each says".
std::string rate_of_failures(const RecoveringYear& year) {
  if (!year.stated) return "comes once a month";
  std::vector<Duration> all;
  for (const OverLimit& one : year.scenarios)
    if (one.scenario->stated_failures) all.push_back(one.scenario->stated_failures->every);
  const auto [shortest, longest] = std::ranges::minmax(all);
  const std::string often = "comes every " + format_option(shortest);
  return shortest == longest ? often : fmt::format("{} to every {}, as each says", often, format_option(longest));
}

/// What recoveries came to in a year; "" where that is not known. What they come to now has been said, unless the
/// baseline has not all of these scenarios.
std::string year_before(const Contents& contents) {
  const Comparison& comparison = *contents.comparison;
  if (comparison.seconds_a_year_before <= 0) return {};
  const std::string before = about(comparison.seconds_a_year_before);
  if (std::abs(comparison.seconds_a_year - recovering_year(contents.suite).recovering) < 1)
    return fmt::format("In the baseline they took {}.", before);
  return fmt::format("Of the scenarios that the baseline has, they take {} a year, and took {}.",
                     about(comparison.seconds_a_year), before);
}

void add_year(const Contents& contents, std::vector<std::string>& sentences) {
  const SuiteResult& suite = contents.suite;
  const RecoveringYear year = recovering_year(suite);
  if (year.scenarios.empty()) return;
  const bool over = std::ranges::any_of(year.scenarios, [](const OverLimit& one) { return one.over > 0; });
  sentences.push_back(fmt::format("Recoveries take {} a year, {} beyond their limits, if a failure{} {}.",
                                  about(year.recovering), over ? about(year.over) + " of that" : "none of that",
                                  year.scenarios.size() > 1 ? " of each scenario" : "", rate_of_failures(year)));
  if (contents.comparison)
    if (const std::string before = year_before(contents); !before.empty()) sentences.push_back(before);
  const auto time_of = [&](const OverLimit& one) { return over ? year.over_of(one) : year.time_of(one); };
  const auto most = std::ranges::max_element(year.scenarios, {}, time_of);
  const double all = over ? year.over : year.recovering;
  const ScenarioResult& cause = *most->scenario;
  const std::string phase = main_phase(suite, cause, over);
  // Where nothing is wrong, half of it is no main cause.
  if (!over && (year.scenarios.size() == 1 || time_of(*most) < 0.6 * all)) {
    if (!phase.empty() && year.scenarios.size() == 1) sentences.push_back(phase);
    return;
  }
  std::string text = fmt::format("The main cause is {}", cause.name);
  if (year.scenarios.size() > 1 && all > 0)
    text += fmt::format(", with {:.0f} % of the time{}", 100 * time_of(*most) / all, over ? " beyond the limits" : "");
  text += cause.summary.empty() ? "." : ": " + cause.summary;
  sentences.push_back(text + (phase.empty() ? "" : " " + phase));
}

/// What people ask first, where another promise is broken; "" where it is not so, or not known of every run.
std::string nothing_lost_sentence(const SuiteResult& suite) {
  const auto judged = [](const scenarios::RunResult& run, std::string_view invariant, faults::Verdict verdict) {
    return std::ranges::any_of(run.findings, [&](const faults::Finding& finding) {
      return finding.invariant == invariant && finding.verdict == verdict;
    });
  };
  // Of a run that gave up nobody knows what would have become of the rest.
  const bool known = std::ranges::all_of(suite.runs, [&](const scenarios::RunResult& run) {
    return judged(run, "exactly-once", faults::Verdict::kHolds) && judged(run, "convergence", faults::Verdict::kHolds);
  });
  const bool failing = std::ranges::any_of(suite.scenarios, [](const ScenarioResult& one) { return one.failing > 0; });
  const bool late = std::ranges::any_of(suite.runs, [](const auto& run) { return run.counts.late_records > 0; });
  return known && failing && !late ? "In every run each record counted exactly once: nothing was lost or doubled." : "";
}

/// Runs whose faults came when all input had long been read, which a file does not tell beforehand: nothing was left to
/// read again or to catch up with.
std::string after_input_sentence(const SuiteResult& suite) {
  std::string example;
  const auto after = std::ranges::count_if(suite.runs, [&](const scenarios::RunResult& run) {
    const auto& samples = run.progress;
    if (samples.empty() || samples.back().offered == 0 || samples.back().read < samples.back().offered) return false;
    const auto done = std::ranges::find_if(samples, [&](const scenarios::ProgressSample& sample) {
      return sample.offered == samples.back().offered && sample.read >= sample.offered;
    });
    bool any = false;
    for (const faults::LedgerEntry& entry : run.ledger) {
      if (!entry.started) continue;
      if (done == samples.end() || entry.start <= done->at + kLongAfter) return false;
      if (!any && example.empty()) example = fmt::format("{} of {}, seed {}", entry.id, run.scenario, run.seed);
      any = true;
    }
    return any;
  });
  if (after == 0) return {};
  return fmt::format(
      "{} of {} had nothing to catch up with: their faults came when all input had been read, such as {}.",
      grouped(static_cast<uint64_t>(after)), counted(suite.runs.size(), "run"), example);
}

/// Runs whose faults struck only workers without a task, and that had nothing to recover from: they prove little.
std::string idle_sentence(const SuiteResult& suite) {
  std::string example;
  const auto idle = std::ranges::count_if(suite.runs, [&](const scenarios::RunResult& run) {
    const faults::LedgerEntry* const struck = struck_in_vain(run);
    if (struck == nullptr) return false;
    if (example.empty()) example = fmt::format("{} of {}, seed {}", struck->id, run.scenario, run.seed);
    return true;
  });
  if (idle == 0) return {};
  return fmt::format("{} of {} had nothing to recover from: their faults struck workers that ran no task, such as {}.",
                     grouped(static_cast<uint64_t>(idle)), counted(suite.runs.size(), "run"), example);
}

}  // namespace

std::string failures_sentence(const SuiteResult& suite) {
  const auto concluded = [&](ScenarioResult::Conclusion conclusion) {
    return static_cast<uint64_t>(std::ranges::count(suite.scenarios, conclusion, &ScenarioResult::conclusion));
  };
  const uint64_t failed = concluded(ScenarioResult::Conclusion::kFailed);
  const uint64_t open = concluded(ScenarioResult::Conclusion::kInconclusive);
  uint64_t failing = 0;
  for (const ScenarioResult& scenario : suite.scenarios) failing += scenario.failing;
  std::string text;
  if (suite.interrupted)
    text = fmt::format("Interrupted after {} of {} runs. ", grouped(suite.runs.size()), grouped(suite.planned));
  if (suite.stopped_at_max_fail)
    text += fmt::format("Stopped after {} of {} runs: enough had failed. ", grouped(suite.runs.size()),
                        grouped(suite.planned));
  const std::string scenarios = counted(suite.scenarios.size(), "scenario");
  if (suite.runs.empty()) return text + "No run was made, so nothing is known.";
  if (failing > 0)
    return text + fmt::format("{} of {} failed, in {} of {}.", grouped(failing), counted(suite.runs.size(), "run"),
                              grouped(failed), scenarios);
  if (failed > 0)
    return text + fmt::format("Every run held, and yet {} failed over all of its runs.", counted(failed, "scenario"));
  if (open > 0)
    return text +
           fmt::format("Nothing failed, but {} of {} cannot be decided from these runs.", grouped(open), scenarios);
  return text + fmt::format("Everything held, in {} of {}.", counted(suite.runs.size(), "run"), scenarios);
}

const faults::LedgerEntry* struck_in_vain(const scenarios::RunResult& run) {
  const auto struck = std::ranges::find_if(
      run.ledger, [](const faults::LedgerEntry& entry) { return entry.idle && entry.touched > 0; });
  return run.episodes.empty() && struck != run.ledger.end() ? &*struck : nullptr;
}

const ScenarioResult* worst_recovery(const SuiteResult& suite) {
  const ScenarioResult* worst = nullptr;
  // Any share of a limit counts for more than a length without one.
  const auto share = [](const ScenarioResult& scenario) {
    const auto length = static_cast<double>(scenario.recovery.max.ns);
    return scenario.recovery_limit ? length / static_cast<double>(std::max<int64_t>(scenario.recovery_limit->ns, 1))
                                   : length * 1e-18;
  };
  for (const ScenarioResult& scenario : suite.scenarios)
    if (scenario.recovery.episodes > 0 && (!worst || share(scenario) > share(*worst))) worst = &scenario;
  return worst;
}

std::string longest_of(const scenarios::RecoveryStatistics& recovery) {
  return (recovery.censored > 0 ? "> " : "") + for_people(recovery.max);
}

std::vector<std::string> summary_of(const Contents& contents) {
  const SuiteResult& suite = contents.suite;
  std::vector<std::string> sentences;
  const auto add = [&](std::string sentence) {
    if (!sentence.empty()) sentences.push_back(std::move(sentence));
  };
  // What explains the verdict comes first.
  const bool failing = std::ranges::any_of(
      suite.scenarios, [](const ScenarioResult& one) { return one.conclusion == ScenarioResult::Conclusion::kFailed; });
  const bool worse = !failing && contents.comparison && contents.comparison->regressed > 0;
  if (!worse) add(failures_sentence(suite));
  for (std::string& change : changes_of(contents)) add(std::move(change));
  if (worse) add(failures_sentence(suite));
  if (const scenarios::RunResult* late = most_late(suite)) add(late_advice(*late));
  add(nothing_lost_sentence(suite));
  add(recovery_sentence(suite));
  for (std::string& sentence : takeover_sentences(suite)) add(std::move(sentence));
  add(idle_sentence(suite));
  add(after_input_sentence(suite));
  add_year(contents, sentences);
  return sentences;
}

}  // namespace wavetank::reports
