// Comparing failures, limits and recovery times of two builds.
#include "reports/baseline.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "reports/changed_lines.h"
#include "reports/fault_changes.h"
#include "reports/figure_change.h"
#include "reports/gate.h"
#include "reports/ink.h"
#include "reports/lag_curve.h"
#include "reports/over_limit.h"
#include "reports/recovery_rules.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

using scenarios::RunResult;
using scenarios::ScenarioResult;
using scenarios::SuiteResult;

constexpr double kSignificance = 0.05;
constexpr size_t kNamedSeeds = 5;

using Runs = RunsBySeed;

Runs runs_of(const SuiteResult& suite, const ScenarioResult& scenario) {
  Runs runs;
  for (const RunResult& run : suite.runs)
    if (run.scenario == scenario.name && run.path == scenario.path) runs.emplace(run.seed, &run);
  return runs;
}

/// Release 0.3 described no usual failure, and its "deploy" of some systems was another failure than today's.
bool is_redefined_failure(const ScenarioResult& one, const ScenarioResult& other) {
  return one.usual_failure && other.usual_failure && one.usual_failure->title != other.usual_failure->title &&
         one.usual_failure->description.empty() != other.usual_failure->description.empty();
}

const ScenarioResult* counterpart(const SuiteResult& suite, const SuiteResult& other, const ScenarioResult& scenario) {
  const auto named = [&](const ScenarioResult& one) {
    return one.name == scenario.name && !is_redefined_failure(one, scenario);
  };
  for (const ScenarioResult& one : other.scenarios)
    if (named(one) && one.path == scenario.path) return &one;
  const bool alone = std::ranges::count_if(suite.scenarios, named) == 1;
  if (!alone || std::ranges::count_if(other.scenarios, named) != 1) return nullptr;
  return &*std::ranges::find_if(other.scenarios, named);
}

/// The ways in which runs fail, each with its seeds.
std::map<std::string, std::vector<uint64_t>> ways_of_failing(const ScenarioResult& scenario, const Runs& runs) {
  std::map<std::string, std::vector<uint64_t>> ways;
  for (const auto& [seed, run] : runs) {
    if (!scenarios::is_failure(*run, scenario.expected_violations)) continue;
    const std::vector<std::string> violated = scenarios::violated_by(*run, scenario.expected_violations);
    for (const std::string& invariant : violated) ways[invariant + " violated"].push_back(seed);
    if (violated.empty()) ways[fmt::format("outcome {}", name_of(run->outcome))].push_back(seed);
  }
  return ways;
}

std::string told_seeds(const std::vector<uint64_t>& seeds) {
  const size_t named = std::min(seeds.size(), kNamedSeeds);
  return fmt::format("{} {}{}", seeds.size() == 1 ? "seed" : "seeds",
                     fmt::join(seeds.begin(), seeds.begin() + static_cast<std::ptrdiff_t>(named), ", "),
                     named < seeds.size() ? ", …" : "");
}

std::string signed_for_people(std::optional<Duration> difference) {
  if (!difference) return "∞";
  return difference->ns < 0 ? "−" + for_people(-*difference) : "+" + for_people(*difference);
}

std::string told_change(const RecoveryChange& change) {
  const auto figure = [](const std::optional<Duration>& length) { return length ? for_people(*length) : "unfinished"; };
  return fmt::format("recovery {} {} → {} (95 % confidence interval of the change: {} to {})", change.figure,
                     figure(change.before), figure(change.now), signed_for_people(change.low),
                     signed_for_people(change.high));
}

/// What the two sides measured differently.
enum class Redefined : uint8_t { kNothing, kRecovery, kAllFigures };

class Comparing {
 public:
  Comparing(const SuiteResult& before, const ScenarioResult& scenario_before, const SuiteResult& now,
            const ScenarioResult& scenario_now, const NoiseFloor& floor)
      : scenario_before_(scenario_before),
        scenario_(scenario_now),
        runs_before_(runs_of(before, scenario_before)),
        runs_(runs_of(now, scenario_now)),
        floor_(floor) {
    compared_.name = scenario_.name;
    compared_.path = scenario_.path;
    compared_.runs_before = scenario_before_.runs;
    compared_.runs = scenario_.runs;
    compared_.failing_before = scenario_before_.failing;
    compared_.failing = scenario_.failing;
    // With the same seeds, an unchanged scenario repeats its runs and raises no alarm at any level.
    compared_.recovery =
        recovery_changes(recoveries_by_seed(before, scenario_before_), recoveries_by_seed(now, scenario_), floor,
                         scenario_.name, same_seeds(runs_before_, runs_) ? kRecoverySignificance : kGateSignificance);
    compared_.figures = figure_changes(runs_before_, runs_, floor);
    compared_.faults = fault_changes(scenario_, runs_before_, runs_);
  }

  ScenarioComparison compared(Redefined redefined) {
    compared_.legacy_recovery = redefined != Redefined::kNothing;
    if (redefined == Redefined::kAllFigures) compared_.figures.clear();
    compared_.changed_lines = changed_linked_lines(scenario_before_, scenario_);
    compared_.changed = scenarios::changed_line(scenario_before_.text, scenario_.text);
    compare_seeds();
    compare_failures(redefined != Redefined::kRecovery);
    compare_limits(redefined != Redefined::kRecovery);
    for (const FigureChange& change : compared_.figures) {
      if (change.change == RecoveryChange::Kind::kRegressed)
        compared_.regressions.push_back(figure_change_text(change));
      if (change.change == RecoveryChange::Kind::kImproved)
        compared_.improvements.push_back(figure_change_text(change));
    }
    for (const RecoveryChange& change : compared_.recovery) {
      if (change.change == RecoveryChange::Kind::kRegressed) compared_.regressions.push_back(told_change(change));
      if (change.change == RecoveryChange::Kind::kImproved) compared_.improvements.push_back(told_change(change));
    }
    name_open_questions();
    return std::move(compared_);
  }

 private:
  /// The first figure that is much worse although no test could confirm it; "" if there is none.
  std::string unconfirmed_rise() const {
    const uint64_t seeds = std::min(compared_.runs, compared_.runs_before);
    const bool paired = same_seeds(runs_before_, runs_);
    std::vector<FigureChange> open;
    for (const RecoveryChange& change : compared_.recovery) {
      if (change.figure == "p99" || change.have >= kEnoughSeeds || (seeds >= kEnoughSeeds && !paired)) continue;
      // Without a recovery on one side, a missing time is no time; otherwise it is an unfinished one.
      const auto length = [&](const std::optional<Duration>& time) -> std::optional<int64_t> {
        if (time || change.have == 0) return time.value_or(0_s).ns;
        return std::nullopt;
      };
      open.push_back({"recovery " + change.figure, "ns", length(change.before), length(change.now)});
    }
    if (seeds < kEnoughSeeds) open.insert(open.end(), compared_.figures.begin(), compared_.figures.end());
    const auto worse = std::ranges::find_if(open, [&](const FigureChange& one) { return is_much_worse(one, floor_); });
    return worse == open.end() ? "" : too_few_seeds_text(*worse, seeds);
  }

  /// Results without settings keep the exit code that their release gave them.
  void name_open_questions() {
    const bool recorded = scenario_before_.gated_settings && scenario_.gated_settings;
    if (!scenario_before_.gated_settings && scenario_.gated_settings)
      compared_.not_compared.emplace_back(
          "the settings and guarantees, because the baseline does not record them; write it again with this version");
    if (std::string rise = unconfirmed_rise(); !rise.empty() && compared_.regressions.empty())
      (recorded ? compared_.untested : compared_.not_compared).push_back(std::move(rise));
  }

  void compare_seeds() {
    for (const auto& [seed, run] : runs_) {
      const auto before = runs_before_.find(seed);
      if (before == runs_before_.end()) continue;
      const bool failed = scenarios::is_failure(*before->second, scenario_before_.expected_violations);
      const bool fails = scenarios::is_failure(*run, scenario_.expected_violations);
      if (fails && !failed) compared_.newly_failing_seeds.push_back(seed);
      if (failed && !fails) compared_.mended_seeds.push_back(seed);
      compared_.same_digest += !run->real && run->digest == before->second->digest;
      const uint64_t records = run->counts.input_records;
      const uint64_t records_before = before->second->counts.input_records;
      if (compared_.changed.empty() && records != records_before && records > 0 && records_before > 0)
        compared_.changed = fmt::format("the input has {} records; in the baseline it had {}", grouped(records),
                                        grouped(records_before));
    }
  }

  void compare_failures(bool same_recovery) {
    const auto before = ways_of_failing(scenario_before_, runs_before_);
    auto now = ways_of_failing(scenario_, runs_);
    const bool counts_compare = same_recovery || now.erase("recovery-time violated") == 0;
    for (const auto& [way, seeds] : now)
      if (!before.contains(way))
        compared_.regressions.push_back(fmt::format("new failure: {} ({}), not seen in {} of the baseline", way,
                                                    told_seeds(seeds), counted(compared_.runs_before, "run")));
    if (!counts_compare) return;
    const uint64_t all_failing = compared_.failing_before + compared_.failing;
    const uint64_t all_runs = compared_.runs_before + compared_.runs;
    const std::string change =
        fmt::format("{} of {} failed; in the baseline, {} of {}", compared_.failing, counted(compared_.runs, "run"),
                    compared_.failing_before, compared_.runs_before);
    const bool failed_before = compared_.failing_before > 0;
    if (failed_before && chance_of_failures(compared_.failing, compared_.runs, all_failing, all_runs) <= kSignificance)
      compared_.regressions.push_back(change);
    if (chance_of_failures(compared_.failing_before, compared_.runs_before, all_failing, all_runs) <= kSignificance)
      compared_.improvements.push_back(change);
  }

  void compare_limits(bool same_recovery) {
    using Limit = scenarios::LimitVerdict;
    if (!same_recovery && std::ranges::count(scenario_.limits, Limit::Kind::kViolated, &Limit::verdict) != 0) return;
    if (scenario_.failed_over_suite && !scenario_before_.failed_over_suite)
      compared_.regressions.push_back(scenario_.reasons.empty() ? "a check over all runs now fails"
                                                                : scenario_.reasons.front());
  }

  const ScenarioResult& scenario_before_;
  const ScenarioResult& scenario_;
  Runs runs_before_;
  Runs runs_;
  NoiseFloor floor_;
  ScenarioComparison compared_;
};

ScenarioComparison alone(const ScenarioResult& scenario, ScenarioComparison::Presence presence) {
  const bool now = presence == ScenarioComparison::Presence::kOnlyNow;
  ScenarioComparison compared;
  compared.name = scenario.name;
  compared.path = scenario.path;
  compared.presence = presence;
  (now ? compared.runs : compared.runs_before) = scenario.runs;
  (now ? compared.failing : compared.failing_before) = scenario.failing;
  return compared;
}

bool has_legacy_episodes(const SuiteResult& suite) {
  return std::ranges::any_of(suite.runs, [](const RunResult& run) { return run.legacy_episodes.has_value(); });
}

/// With the recoveries that a release up to 0.2 would have found. A real run has no such measure.
SuiteResult with_legacy_episodes(SuiteResult suite) {
  for (RunResult& run : suite.runs)
    if (run.legacy_episodes)
      run.episodes = std::move(*run.legacy_episodes);
    else if (run.real)
      run.episodes.clear();
  return suite;
}

/// Whether that failure of the same job is a scenario of `suite`, as with `--usual-failures`.
bool has_failure_row(const SuiteResult& suite, const ScenarioResult& scenario, const std::string& id) {
  return std::ranges::any_of(suite.scenarios, [&](const ScenarioResult& one) {
    return one.path == scenario.path && one.usual_failure && one.usual_failure->id == id;
  });
}

std::vector<std::string> overrides_of_job(const SuiteResult& suite) {
  std::vector<std::string> settings = suite.settings;
  std::erase_if(settings, [](const std::string& setting) { return setting.starts_with("expect."); });
  return settings;
}

/// The usual failures of one file share their settings, so only the first of them gets the verdict on these.
void compare_settings(const SuiteResult& before, const SuiteResult& now, const TryFailure& try_failure,
                      Comparison& comparison) {
  std::set<std::string> files;
  for (size_t i = 0; i < now.scenarios.size(); ++i) {
    const ScenarioResult& scenario = now.scenarios[i];
    const ScenarioResult* const earlier = counterpart(now, before, scenario);
    if (earlier == nullptr || (scenario.usual_failure && !files.insert(scenario.path).second)) continue;
    ScenarioComparison& compared = comparison.scenarios[i];
    compared.changed_settings = changed_settings(*earlier, scenario);
    for (ChangedSetting& change : compared.changed_settings)
      std::erase_if(change.failures, [&](const std::string& id) {
        return has_failure_row(before, *earlier, id) && has_failure_row(now, scenario, id);
      });
    std::function<FailureTrial(const std::string&)> try_one;
    if (try_failure) try_one = [&](const std::string& id) { return try_failure(*earlier, scenario, id); };
    judge_settings(try_one, compared);
    judge_keys(*earlier, scenario, overrides_of_job(before) == overrides_of_job(now), compared);
  }
}

/// A fault that waits for a phase of the checkpoint cycle moves with the interval. The baseline's curve is therefore
/// shifted, so that its first fault starts with that of `now`.
BaselineLag aligned_lag(const LagCurve& before, const RunResult& now) {
  const auto first_fault = [](const RunResult& run) {
    Time first = Time::never();
    for (const faults::LedgerEntry& fault : run.ledger) first = std::min(first, fault.start);
    return first;
  };
  const Time from = first_fault(*before.run);
  const Time to = first_fault(now);
  const Duration shift = from == Time::never() || to == Time::never() ? 0_s : to - from;
  BaselineLag lag{before.run->seed, before.timed};
  for (const Details::Point& point : before.points)
    if (point.at + shift >= Time{}) lag.points.push_back({point.at + shift, point.value});
  return lag;
}

/// Leaves out the times that the baseline's release defined differently.
void keep_baseline_figures(const SuiteResult& before, const SuiteResult& now, Redefined redefined,
                           Comparison& comparison) {
  const std::vector<ScenarioFigures> all = worst_first(before);
  const std::vector<ScenarioFigures> all_now = worst_first(now);
  for (size_t i = 0; i < now.scenarios.size(); ++i) {
    const auto earlier = std::ranges::find(all, counterpart(now, before, now.scenarios[i]), &ScenarioFigures::scenario);
    if (earlier == all.end()) continue;
    ScenarioComparison& compared = comparison.scenarios[i];
    for (const KeyFigure& figure : earlier->figures) {
      const bool differs = redefined == Redefined::kAllFigures
                               ? figure.is_time()
                               : redefined == Redefined::kRecovery && figure.key.starts_with("recovery");
      if (!differs) compared.worst_before.push_back({figure.key, figure.value, figure.text});
    }
    const std::optional<LagCurve> old_lag = kept_lag_curve(before, *earlier);
    const std::optional<LagCurve> new_lag =
        kept_lag_curve(now, *std::ranges::find(all_now, &now.scenarios[i], &ScenarioFigures::scenario));
    if (old_lag && new_lag) compared.lag_before = aligned_lag(*old_lag, *new_lag->run);
  }
}

Comparison compare_suites(const SuiteResult& before, const SuiteResult& now, const NoiseFloor& floor,
                          Redefined redefined) {
  Comparison comparison;
  comparison.build_before = before.build;
  comparison.settings_before = before.settings;
  comparison.build = now.build;
  comparison.noise_floor = floor;
  for (const ScenarioResult& scenario : now.scenarios) {
    const ScenarioResult* earlier = counterpart(now, before, scenario);
    comparison.scenarios.push_back(earlier ? Comparing(before, *earlier, now, scenario, floor).compared(redefined)
                                           : alone(scenario, ScenarioComparison::Presence::kOnlyNow));
  }
  for (const ScenarioResult& scenario : before.scenarios)
    if (!counterpart(before, now, scenario)) {
      comparison.scenarios.push_back(alone(scenario, ScenarioComparison::Presence::kOnlyBefore));
      ++comparison.missing;
    }
  const auto year_of = [](const SuiteResult& suite, const SuiteResult& other) {
    const RecoveringYear year = recovering_year(suite);
    double seconds = 0;
    for (const OverLimit& one : year.scenarios)
      if (counterpart(suite, other, *one.scenario)) seconds += one.mean_total * year.failures(one);
    return seconds;
  };
  comparison.seconds_a_year_before = year_of(before, now);
  comparison.seconds_a_year = year_of(now, before);
  return comparison;
}

}  // namespace

Comparison compare(const SuiteResult& before, const SuiteResult& now, const NoiseFloor& floor) {
  return compare_with_trials(before, now, floor, {});
}

Comparison compare_with_trials(const SuiteResult& before, const SuiteResult& now, const NoiseFloor& floor,
                               const TryFailure& try_failure) {
  const Redefined redefined = has_legacy_episodes(before) != has_legacy_episodes(now) ? Redefined::kAllFigures
                              : !have_comparable_recoveries(before, now)              ? Redefined::kRecovery
                                                                                      : Redefined::kNothing;
  const std::optional<SuiteResult> converted = with_slowdown_rule_of(before, now);
  Comparison comparison =
      redefined == Redefined::kNothing
          ? compare_suites(before, converted ? *converted : now, floor, redefined)
          : compare_suites(with_legacy_episodes(before), with_legacy_episodes(now), floor, redefined);
  compare_settings(before, now, try_failure, comparison);
  keep_baseline_figures(before, now, converted && redefined == Redefined::kNothing ? Redefined::kRecovery : redefined,
                        comparison);
  for (const ScenarioComparison& scenario : comparison.scenarios) comparison.regressed += !scenario.regressions.empty();
  return comparison;
}

double chance_of_failures(uint64_t failing, uint64_t runs, uint64_t all_failing, uint64_t all_runs) {
  const auto log_choose = [](uint64_t n, uint64_t k) {
    return std::lgamma(static_cast<double>(n) + 1) - std::lgamma(static_cast<double>(k) + 1) -
           std::lgamma(static_cast<double>(n - k) + 1);
  };
  double chance = 0;
  for (uint64_t count = failing; count <= std::min(runs, all_failing); ++count) {
    if (all_failing - count > all_runs - runs) continue;
    chance += std::exp(log_choose(runs, count) + log_choose(all_runs - runs, all_failing - count) -
                       log_choose(all_runs, all_failing));
  }
  return std::min(chance, 1.0);
}

}  // namespace wavetank::reports
