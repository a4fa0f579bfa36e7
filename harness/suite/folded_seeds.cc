// A folded run can only spare a seed or ask for one. Whenever it leaves a doubt, the whole job runs all seeds.
#include "harness/suite/folded_seeds.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "base/ranges.h"
#include "harness/fold_extension.h"
#include "harness/reader/scale_extension.h"
#include "harness/remedies.h"
#include "harness/suite/limited_times.h"
#include "harness/suite/run_key.h"
#include "harness/suite/seed_plan.h"
#include "harness/suite/verdict.h"

namespace wavetank::harness {
namespace {

/// Three runs that are estimated to be cheaper are not worth a proposal.
constexpr double kLeastSecondsToFold = 1;
/// Another seed is simulated whole if one of its folded times exceeds those of the chosen seeds by this factor.
constexpr double kNotablySlower = 1.05;
/// A folded job whose times differ from those of the whole job by a larger factor says nothing about its other seeds.
constexpr double kLargestFoldError = 1.5;
/// Differences below this are timers that race, and no sign of a bad fold.
constexpr Duration kNegligibleTime = 1_s;

bool is_worth_folding(const Scenario& scenario) {
  // A quantile needs a sample of whole runs, and an expected violation may need any of the seeds.
  return dynamic_cast<const FoldExtension*>(scenario.system.get()) != nullptr && scenario.expect.violated.empty() &&
         run_cost_of(scenario).cpu_seconds >= kLeastSecondsToFold && asked_of(scenario).limits.empty();
}

/// Nothing if the job cannot be folded. Folding takes pilots, so it is part of the cached work.
std::optional<RunResult> run_folded(const Scenario& scenario, uint64_t seed, const RunOptions& options) {
  const std::optional<Scenario> folded = folded_job(scenario);
  if (!folded) return std::nullopt;
  RunResult result = run(*folded, seed, options);
  drop_timeline(result);
  result.progress = {};
  return result;
}

bool exceeds_by_factor(Duration time, Duration other, double factor) {
  return static_cast<double>((time - kNegligibleTime).ns) > factor * static_cast<double>(other.ns);
}

/// The figures that a report quotes, and then those that have a limit.
std::vector<Duration> quoted_times(const Scenario& scenario, const ScenarioResult& asked, const RunResult& run) {
  std::vector<Duration> times{figure_of(run, Remedy::Figure::kRecoveryTime),
                              figure_of(run, Remedy::Figure::kOutputGap)};
  for (const LimitedTime& time : all_limited_times(scenario, asked, run)) times.push_back(time.measured);
  return times;
}

std::vector<const RunResult*> addresses_of(const std::vector<RunResult>& runs) {
  std::vector<const RunResult*> addresses(runs.size());
  std::ranges::transform(runs, addresses.begin(), [](const RunResult& run) { return &run; });
  return addresses;
}

/// Seed 1, which takes the worst phase of a cycle, and the slowest seed for each time in which seed 1 is notably
/// faster. Empty if the folded runs leave a doubt.
std::set<uint64_t> slowest_seeds(const Scenario& scenario, const std::vector<RunResult>& folded) {
  const std::vector<const RunResult*> runs = addresses_of(folded);
  const ScenarioResult verdict = judge(scenario, runs, true);
  if (verdict.conclusion == ScenarioResult::Conclusion::kInconclusive) return {};
  const bool passes = verdict.conclusion == ScenarioResult::Conclusion::kPassed;
  if (passes && any_limit_within_reach(scenario, verdict, runs, 1 / kLargestFoldError)) return {};
  const std::vector<Duration> first = quoted_times(scenario, verdict, folded.front());
  if (ranges::any_of(folded,
                     [&](const RunResult& run) { return quoted_times(scenario, verdict, run).size() != first.size(); }))
    return {};
  std::set<uint64_t> seeds{folded.front().seed};
  if (!verdict.failing_seeds.empty()) seeds.insert(verdict.failing_seeds.front());
  for (size_t i = 0; i < first.size(); ++i) {
    const auto time_of = [&](const RunResult& run) { return quoted_times(scenario, verdict, run)[i]; };
    const RunResult& slowest = *std::ranges::max_element(folded, {}, time_of);
    if (exceeds_by_factor(time_of(slowest), first[i], kNotablySlower)) seeds.insert(slowest.seed);
  }
  return seeds;
}

/// Whether no time differs by more than kLargestFoldError.
bool are_alike(const std::vector<Duration>& times, const std::vector<Duration>& estimates) {
  return std::ranges::equal(times, estimates, [](Duration time, Duration estimate) {
    return !exceeds_by_factor(time, estimate, kLargestFoldError) &&
           !exceeds_by_factor(estimate, time, kLargestFoldError);
  });
}

/// The largest ratio of a limited time of the whole job to that of the folded job. The runs are alike.
double fold_error(const std::vector<LimitedTime>& times, const std::vector<LimitedTime>& estimates) {
  double error = 0;
  for (size_t i = 0; i < times.size(); ++i)
    error = std::max(error, static_cast<double>(std::max(times[i].measured, kNegligibleTime).ns) /
                                static_cast<double>(std::max(estimates[i].measured, kNegligibleTime).ns));
  return error;
}

}  // namespace

void propose_seeds(const std::vector<Scenario>& scenarios, const RunOptions& run, SuiteOptions& options) {
  RunOptions estimate = run;
  estimate.fault_free = FaultFreeExtent::kUntilRecovered;
  const std::string key = key_of(estimate);
  // A side output must be that of the whole job.
  if (key.empty()) return;
  std::vector<RunRequest> requests;
  for (size_t i = 0; i < options.seed_plans.size(); ++i) {
    const Scenario& scenario = scenarios[i];
    SeedPlan& plan = options.seed_plans[i];
    const bool in_shard = i % options.shards == options.shard - 1;
    if (!plan.automatic || plan.seeds.size() > kFirstSeeds || !in_shard || !is_worth_folding(scenario)) continue;
    for (uint64_t seed = 1; seed <= kFirstSeeds; ++seed)
      requests.push_back({.scenario = &scenario,
                          .seed = seed,
                          .key = "folded " + key,
                          .simulate = [&, seed] { return encode(run_folded(scenario, seed, estimate)); },
                          .finished =
                              [&plan](const ChildEnding& ending) {
                                auto result = decode<std::optional<RunResult>>(ending.answer).value_or(std::nullopt);
                                if (ending.answered && result) plan.folded.push_back(std::move(*result));
                              }});
  }
  if (requests.empty()) return;
  WhatIfRunner(runner_options_of(options)).run(std::move(requests), {.title = "folded job"});
  for (size_t i = 0; i < options.seed_plans.size(); ++i) {
    SeedPlan& plan = options.seed_plans[i];
    ranges::stable_sort(plan.folded, {}, &RunResult::seed);
    std::set<uint64_t> seeds;
    if (plan.folded.size() == kFirstSeeds) seeds = slowest_seeds(scenarios[i], plan.folded);
    if (seeds.empty()) {
      plan.folded.clear();
      continue;
    }
    // Fewer seeds than the first three are those of a baseline, which the gate compares in pairs.
    if (plan.seeds.size() < kFirstSeeds) seeds.insert(plan.seeds.begin(), plan.seeds.end());
    plan.seeds.assign(seeds.begin(), seeds.end());
  }
}

bool proposal_decides(const Scenario& scenario, const std::vector<const RunResult*>& runs,
                      const std::vector<RunResult>& folded) {
  const ScenarioResult asked = asked_of(scenario);
  const ScenarioResult whole = judge(asked, runs, true);
  const ScenarioResult estimate = judge(asked, addresses_of(folded), true);
  const auto is_known = [&](const ReachedDifference& reached) {
    return ranges::count(whole.differences, reached.name, &ReachedDifference::name) != 0;
  };
  // A caveat that only another seed reaches could make the verdict inconclusive.
  if (whole.conclusion != ScenarioResult::Conclusion::kPassed || estimate.conclusion != whole.conclusion ||
      !ranges::all_of(estimate.differences, is_known) || any_limit_within_reach(scenario, whole, runs))
    return false;
  double largest_error = 0;
  std::vector<const RunResult*> spared = addresses_of(folded);
  for (const RunResult* run : runs) {
    const auto other = ranges::find(folded, run->seed, &RunResult::seed);
    if (other == folded.end() || !are_alike(quoted_times(scenario, whole, *run), quoted_times(scenario, whole, *other)))
      return false;
    largest_error = std::max(largest_error, fold_error(all_limited_times(scenario, whole, *run),
                                                       all_limited_times(scenario, whole, *other)));
    std::erase(spared, &*other);
  }
  return !any_limit_within_reach(scenario, estimate, spared, largest_error);
}

}  // namespace wavetank::harness
