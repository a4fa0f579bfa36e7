// Intervals as people write them, and the limits of a scenario as those of a tuning.
#include "tuning/longest.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <optional>
#include <set>

#include "engine/common/adapter/run/stream_system.h"
#include "tuning/measure/job.h"
#include "tuning/measure/metrics.h"

namespace wavetank::tuning {
namespace {

/// A key of `expect`, the metric that it limits, and its value in a scenario.
struct TimeLimit {
  const char* key;
  const char* metric;
  std::optional<Duration> value;
};

std::vector<TimeLimit> time_limits(const harness::Scenario& scenario) {
  const faults::RecoveryLimits& recovery = scenario.expect.recovery_time;
  const adapter::ExpectedOutput& output = adapter::expected_output(scenario);
  return {{"expect.recovery_time.max", "recovery_time.max", recovery.max},
          {"expect.recovery_time.p50", "recovery_time.p50", recovery.p50},
          {"expect.recovery_time.p90", "recovery_time.p90", recovery.p90},
          {"expect.recovery_time.p99", "recovery_time.p99", recovery.p99},
          {"expect.output_gap", "output_gap", output.output_gap},
          {"expect.latency.p50", "latency_with_failures.p50", output.latency.p50},
          {"expect.latency.p99", "latency_with_failures.p99", output.latency.p99},
          {"expect.latency.max", "latency_with_failures.max", output.latency.max}};
}

}  // namespace

std::string_view interval_key(const harness::Scenario& scenario) {
  const auto* const other = dynamic_cast<const adapter::StreamSystem*>(scenario.system.get());
  return other != nullptr ? other->commit_interval_key() : "engine.checkpoint.interval";
}

bool tunes_interval(const TunePlan& plan) {
  return plan.parameters.size() == 1 && plan.parameters.front().parameter.key == interval_key(plan.base);
}

std::vector<Duration> usual_ladder(const harness::Scenario& scenario) {
  const auto* const other = dynamic_cast<const adapter::StreamSystem*>(scenario.system.get());
  const engine::CheckpointConfig& checkpoint = adapter::engine_of(scenario).checkpoint;
  std::set<Duration> intervals{1_s,  2_s,   5_s,   10_s,  15_s,  20_s,  30_s,   45_s,   1_min,
                               90_s, 2_min, 3_min, 4_min, 5_min, 7_min, 10_min, 15_min, 30_min};
  if (other == nullptr) std::erase_if(intervals, [&](Duration usual) { return usual < checkpoint.min_pause; });
  intervals.insert(other != nullptr ? other->commit_interval() : checkpoint.interval);
  return {intervals.begin(), intervals.end()};
}

std::string interval_ladder(const harness::Scenario& scenario) {
  if (interval_key(scenario).empty()) return {};
  std::vector<std::string> texts;
  for (const Duration interval : usual_ladder(scenario)) texts.push_back(format_option(interval));
  return fmt::format("{}={}", interval_key(scenario), fmt::join(texts, ","));
}

std::vector<ExpectedLimit> expected_limits(const harness::Scenario& scenario) {
  std::vector<ExpectedLimit> limits;
  for (const auto& [key, metric, limit] : time_limits(scenario))
    if (limit) limits.push_back({key, fmt::format("{} < {}", metric, format_option(*limit))});
  return limits;
}

std::vector<std::string> limit_settings(const TunePlan& plan) {
  std::vector<std::string> settings;
  for (const TimeLimit& expected : time_limits(plan.base)) {
    std::optional<Duration> strictest = expected.value;
    for (const Limit& limit : plan.limits) {
      const std::optional<double> seconds = limit.larger().constant();
      if (!seconds || limit.smaller().metric() != metric_place(expected.metric)) continue;
      if (!strictest || from_seconds(*seconds) < *strictest) strictest = from_seconds(*seconds);
    }
    if (strictest != expected.value) settings.push_back(fmt::format("{}={}", expected.key, format_option(*strictest)));
  }
  return settings;
}

}  // namespace wavetank::tuning
