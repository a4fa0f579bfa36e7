// A scenario's statistics cover its own runs, even those that a large suite does not keep.
#include "harness/worst_times.h"

#include <utility>

#include "base/ranges.h"

namespace wavetank::harness {

void add_consumer(const ConsumerView& run, ConsumerView& all) {
  if (run.longest_gap.length > all.longest_gap.length) all.longest_gap = run.longest_gap;
  all.usual_gap = std::max(all.usual_gap, run.usual_gap);
  OutputLatency& latency = all.latency;
  if (std::pair(run.latency.censored > 0, run.latency.max) > std::pair(latency.censored > 0, latency.max))
    latency.cause = run.latency.cause;
  latency.results += run.latency.results;
  latency.censored += run.latency.censored;
  latency.p50 = std::max(latency.p50, run.latency.p50);
  latency.p99 = std::max(latency.p99, run.latency.p99);
  latency.max = std::max(latency.max, run.latency.max);
  latency.p50_censored |= run.latency.p50_censored;
  latency.p99_censored |= run.latency.p99_censored;
}

WorstTimes worst_times(const ScenarioResult& scenario) {
  WorstTimes worst{scenario.recovery.max, scenario.recovery.censored > 0, scenario.consumer};
  for (const RunResult& run : scenario.phase_runs) {
    worst.recovery = std::max(worst.recovery, longest_recovery(run));
    worst.censored |= ranges::any_of(run.episodes, &faults::Recovery::censored);
    if (run.consumer) add_consumer(*run.consumer, worst.consumer ? *worst.consumer : worst.consumer.emplace());
  }
  return worst;
}

WorstTimes worst_times(const RunResult& run) {
  return {longest_recovery(run), ranges::any_of(run.episodes, &faults::Recovery::censored), run.consumer};
}

std::vector<LimitUse> limit_uses(const ScenarioResult& scenario) {
  const WorstTimes worst = worst_times(scenario);
  std::vector<LimitUse> uses;
  if (const std::optional<Duration> limit = scenario.recovery_limit)
    uses.push_back({"recovery_time", "recovery", worst.recovery, *limit});
  if (const std::optional<Duration> limit = scenario.subject.output_gap_limit; limit && worst.consumer)
    uses.push_back({"output_gap", "output gap", worst.consumer->longest_gap.length, *limit});
  if (const std::optional<Duration> limit = scenario.subject.latency_max_limit; limit && worst.consumer)
    uses.push_back({"latency", "latency", worst.consumer->latency.max, *limit});
  ranges::stable_sort(uses, std::greater(), &LimitUse::share);
  return uses;
}

double limit_usage(const ScenarioResult& scenario) {
  const std::vector<LimitUse> uses = limit_uses(scenario);
  return uses.empty() ? 0 : uses.front().share();
}

}  // namespace wavetank::harness
