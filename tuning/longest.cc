// A bisection above the longest value that meets the limits, and single steps down until there is one.
#include "tuning/longest.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "systems/barrier/spec.h"
#include "systems/pipeline/stream_system.h"

namespace wavetank::tuning {

std::string interval_ladder(const scenarios::Scenario& scenario) {
  const auto* const other = dynamic_cast<const pipeline::StreamSystem*>(scenario.system.get());
  const engine::CheckpointConfig& checkpoint = pipeline::engine_of(scenario).checkpoint;
  const std::string_view key = other != nullptr ? other->commit_interval_key() : "engine.checkpoint.interval";
  if (key.empty()) return {};
  std::set<Duration> intervals{1_s,  2_s,   5_s,   10_s,  15_s,  20_s,  30_s,   45_s,   1_min,
                               90_s, 2_min, 3_min, 4_min, 5_min, 7_min, 10_min, 15_min, 30_min};
  if (other == nullptr) std::erase_if(intervals, [&](Duration usual) { return usual < checkpoint.min_pause; });
  intervals.insert(other != nullptr ? other->commit_interval() : checkpoint.interval);
  std::vector<std::string> texts;
  for (const Duration interval : intervals) texts.push_back(format_option(interval));
  return fmt::format("{}={}", key, fmt::join(texts, ","));
}

std::vector<std::string> expected_limits(const scenarios::Scenario& scenario) {
  const faults::RecoveryLimits& recovery = scenario.expect.recovery_time;
  const pipeline::ExpectedOutput& output = pipeline::expected_output(scenario);
  const std::pair<const char*, std::optional<Duration>> all[] = {{"recovery_time.max", recovery.max},
                                                                 {"recovery_time.p50", recovery.p50},
                                                                 {"recovery_time.p90", recovery.p90},
                                                                 {"recovery_time.p99", recovery.p99},
                                                                 {"output_gap", output.output_gap},
                                                                 {"latency_with_failures.p50", output.latency.p50},
                                                                 {"latency_with_failures.p99", output.latency.p99},
                                                                 {"latency_with_failures.max", output.latency.max}};
  std::vector<std::string> limits;
  for (const auto& [metric, limit] : all)
    if (limit) limits.push_back(fmt::format("{} < {}", metric, format_option(*limit)));
  return limits;
}

std::optional<size_t> next_longest_trial(std::span<const Trial> trials, size_t start) {
  if (trials[start] == Trial::kOpen) return start;
  size_t low = trials.size();  // the place after the longest value that meets the limits
  while (low > 0 && trials[low - 1] != Trial::kMeets) --low;
  if (low == 0) {
    // Short intervals are cheap to simulate. The current one can also be too short to keep up, so the longer ones
    // follow.
    for (size_t place = start; place-- > 0;)
      if (trials[place] == Trial::kOpen) return place;
    const auto open = std::ranges::find(trials, Trial::kOpen);
    return open == trials.end() || open - trials.begin() > static_cast<ptrdiff_t>(start) + 2
               ? std::nullopt
               : std::optional(static_cast<size_t>(open - trials.begin()));
  }
  size_t high = low;
  while (high < trials.size() && trials[high] == Trial::kOpen) ++high;
  if (high == low) return {};
  // Long intervals are expensive to simulate, so a step goes at most three values up.
  return low + std::min<size_t>((high - low) / 2, 2);
}

}  // namespace wavetank::tuning
