// The times are the worst of each side, because those are what a limit is held against and what the report shows.
#include "reports/gate/gate_standard.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "base/ranges.h"
#include "harness/time_limits.h"
#include "harness/worst_times.h"
#include "reports/gate/figure_change.h"

namespace wavetank::reports {
namespace {

using harness::ScenarioResult;

bool has_failed(const ScenarioResult* failure) {
  return failure != nullptr && failure->conclusion == ScenarioResult::Conclusion::kFailed;
}

/// The recovery, the output gap and the latency. None stands for a time that never ended.
std::vector<std::optional<int64_t>> worst_lengths(const ScenarioResult& failure) {
  const harness::WorstTimes worst = harness::worst_times(failure);
  const faults::ConsumerView view = worst.consumer.value_or(faults::ConsumerView());
  const auto length = [](Duration time, bool censored) { return censored ? std::nullopt : std::optional(time.ns); };
  return {length(worst.recovery, worst.censored), length(view.longest_gap.length, view.longest_gap.censored),
          length(view.latency.max, view.latency.censored > 0)};
}

std::vector<FigureChange> worst_time_changes(const ScenarioResult* before, const ScenarioResult& now) {
  const std::pair<const char*, std::optional<Duration>> limits[] = {{"recovery", now.recovery_limit},
                                                                    {"output_gap", now.subject.output_gap_limit},
                                                                    {"latency_max", now.subject.latency_max_limit}};
  std::vector<FigureChange> changes;
  for (const auto& [figure, limit] : limits)
    changes.push_back({.figure = figure,
                       .unit = "ns",
                       .before = before != nullptr ? worst_lengths(*before)[changes.size()] : 0,
                       .now = worst_lengths(now)[changes.size()],
                       .change = RecoveryChange::Kind::kWithinNoise,
                       .statistic = FigureChange::Statistic::kWorst,
                       .limit = limit.transform([](Duration time) { return time.ns; })});
  return changes;
}

std::vector<std::string> newly_violated_checks(const ScenarioResult* before, const ScenarioResult& now) {
  const auto was_violated = [&](const std::string& name) {
    return before != nullptr && ranges::any_of(before->invariants, [&](const harness::InvariantTally& tally) {
             return tally.invariant == name && tally.violated > 0;
           });
  };
  std::vector<std::string> names;
  for (const harness::InvariantTally& tally : now.invariants)
    if (tally.violated > 0 && !harness::is_time_limit(tally.invariant) && !was_violated(tally.invariant))
      names.push_back(tally.invariant);
  return names;
}

bool exceeds_its_limit(const FigureChange& change) {
  return change.limit && (!change.now || change.now > change.limit);
}

std::string breach_text(const FailureTrial& trial, const ScenarioResult& now) {
  if (ranges::contains(trial.newly_violated, "convergence")) return "the job no longer recovers";
  if (!trial.newly_violated.empty()) return trial.newly_violated.front() + " is now violated";
  if (const auto time = ranges::find_if(trial.figures, exceeds_its_limit); time != trial.figures.end())
    return figure_change_text(*time);
  return now.reasons.empty() ? "it now misses a limit" : now.reasons.front().text;
}

struct SlowerTime {
  std::string title;
  FigureChange change;

  double share() const {
    return static_cast<double>(change.now.value_or(0)) / static_cast<double>(change.limit.value_or(1));
  }
};

void add_slower_time(const std::string& title, const std::vector<FigureChange>& figures, const NoiseFloor& floor,
                     std::vector<SlowerTime>& slower) {
  if (ranges::any_of(figures, exceeds_its_limit)) return;
  std::vector<SlowerTime> risen;
  for (const FigureChange& change : figures)
    if (change.limit > 0 && exceeds_noise(change, floor)) risen.push_back({title, change});
  if (!risen.empty()) slower.push_back(std::ranges::max(risen, {}, &SlowerTime::share));
}

}  // namespace

bool is_judged_by_standard(const harness::SuiteResult& suite, const ScenarioResult& scenario, const NoiseFloor& floor) {
  const bool limited = scenario.recovery_limit || !scenario.limits.empty() || scenario.subject.output_gap_limit;
  const auto is_real = [](const harness::RunResult& run) { return run.real.has_value(); };
  return limited && !floor.fail_on_slower && !scenario.searched && ranges::none_of(suite.runs, is_real);
}

FailureTrial compare_failure(const ScenarioResult* before, const ScenarioResult& now) {
  const harness::UsualFailure failure = now.usual_failure.value_or(harness::UsualFailure());
  FailureTrial trial{.id = failure.id,
                     .title = failure.title,
                     .runs = now.runs,
                     .figures = worst_time_changes(before, now),
                     .newly_violated = newly_violated_checks(before, now),
                     .of_standard = true,
                     .failed_before = has_failed(before) && has_failed(&now)};
  if (has_failed(&now) && !has_failed(before)) trial.regression = breach_text(trial, now);
  return trial;
}

bool only_times_regressed(const FailureTrial& trial) {
  return trial.newly_violated.empty() && ranges::none_of(trial.figures, [](const FigureChange& change) {
           return change.change == RecoveryChange::Kind::kRegressed && change.figure == "losses";
         });
}

void disregard_times(FailureTrial& trial) {
  if (only_times_regressed(trial)) trial.regression.clear();
  const auto is_open_time = [](const FigureChange& change) {
    return change.figure != "losses" && change.change == RecoveryChange::Kind::kTooFew;
  };
  if (ranges::any_of(trial.figures, is_open_time)) trial.doubt.clear();
}

std::vector<doc::Text> slower_clauses(const ScenarioComparison& compared, const NoiseFloor& floor) {
  if (!compared.by_standard || !compared.regressions.empty()) return {};
  std::vector<SlowerTime> slower;
  for (const FaultChange& fault : compared.faults) add_slower_time(fault.title, fault.figures, floor, slower);
  for (const FailureTrial& trial : compared.trials) add_slower_time(trial.title, trial.figures, floor, slower);
  ranges::stable_sort(slower, std::greater(), &SlowerTime::share);
  std::vector<doc::Text> clauses;
  for (auto& [title, change] : slower) {
    const Duration limit{std::exchange(change.limit, std::nullopt).value_or(0)};
    clauses.push_back(doc::text("{}: {}, which leaves {} of its limit of {}", title, figure_change_text(change),
                                limit - Duration{change.now.value_or(0)}, limit));
  }
  return clauses;
}

}  // namespace wavetank::reports
