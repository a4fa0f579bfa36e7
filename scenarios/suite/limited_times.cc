// Pairs each limit of a scenario with the figure of one run.
#include "scenarios/suite/limited_times.h"

#include <algorithm>
#include <optional>

#include "scenarios/remedies.h"

namespace wavetank::scenarios {

std::vector<LimitedTime> limited_times(const ScenarioResult& scenario, const RunResult& run) {
  std::vector<LimitedTime> times;
  const auto add = [&](std::string_view key, std::string_view figure, std::optional<Duration> limit, Duration time) {
    if (limit &&
        !std::ranges::count(scenario.expected_violations, key.starts_with("latency") ? "latency" : "output-gap"))
      times.push_back({key, figure, *limit, time});
  };
  if (scenario.recovery_limit)
    times.push_back({"recovery_time.max", "recovery time", *scenario.recovery_limit,
                     figure_of(run, Remedy::Figure::kRecoveryTime)});
  if (!run.consumer) return times;
  const Subject& limits = scenario.subject;
  add("output_gap", "output gap", limits.output_gap_limit, run.consumer->longest_gap.length);
  add("latency.max", "longest latency", limits.latency_max_limit, run.consumer->latency.max);
  add("latency.p99", "p99 latency", limits.latency_p99_limit, run.consumer->latency.p99);
  add("latency.p50", "median latency", limits.latency_p50_limit, run.consumer->latency.p50);
  return times;
}

}  // namespace wavetank::scenarios
