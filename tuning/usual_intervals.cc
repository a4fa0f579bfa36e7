// Young's form needs the cost of a checkpoint before anything is simulated: a rough one will do, since the optimum goes
// with its root.
#include "tuning/usual_intervals.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <iterator>

#include "engine/common/model/job/plan.h"
#include "harness/suite/failure_model.h"
#include "tuning/closed_forms.h"
#include "tuning/measure/job.h"
#include "wavetank/option.h"

namespace wavetank::tuning {
namespace {

/// As people write them, each about twice the one before.
constexpr Duration kUsual[] = {1_s,   2_s,   4_s,    8_s,    15_s,   30_s,       1_min,      2_min,
                               4_min, 8_min, 15_min, 30_min, 60_min, 2 * 60_min, 4 * 60_min, 8 * 60_min};
/// Shorter ones cost capacity and save recovery time, for which people ask too; longer ones are dear to simulate.
constexpr size_t kShorter = 3;
constexpr size_t kLonger = 1;
/// Output is committed once per interval, so no longer one is proposed unless the current one is near it.
constexpr Duration kLongestProposed = 4_min;

/// A task's snapshot without any key: positions, transactions.
constexpr double kBytesOfTask = 50;
/// Barriers pass, and channels fill and drain around them, also where there is no state.
constexpr double kLeastCost = 0.01;

/// Seconds for which a checkpoint stops a task.
double estimated_checkpoint_cost(const harness::Scenario& scenario, const Measured& measured) {
  const engine::EngineConfig& engine = adapter::engine_of(scenario);
  const double state = measured.state_bytes.value_or(full_state_bytes(scenario));
  const double of_task =
      kBytesOfTask * engine.weight.state + state / engine::make_plan(adapter::job_of(scenario)).slots;
  return std::max(
      of_task * static_cast<double>(engine.costs.per_snapshot_byte.ps) / 1e12 + to_seconds(engine.checkpoint.sync_time),
      kLeastCost);
}

}  // namespace

std::string usual_intervals(const harness::Scenario& scenario, const Measured& measured) {
  const harness::FailureModel model(scenario);
  const engine::CheckpointConfig& current = adapter::engine_of(scenario).checkpoint;
  // The formula needs a failure rate, and a cost that does not depend on the interval.
  const double optimum =
      model.never() || current.incremental
          ? to_seconds(current.interval)
          : std::min(young_interval({estimated_checkpoint_cost(scenario, measured), model.mtbf(), 0}),
                     to_seconds(std::max(kLongestProposed / 2, current.interval)));
  const auto distance = [optimum](Duration interval) {
    return std::abs(std::log(static_cast<double>(interval.ns) / 1e9 / std::max(optimum, 1e-3)));
  };
  const auto nearest = std::ranges::min_element(kUsual, {}, distance);
  const auto place = static_cast<size_t>(nearest - std::begin(kUsual));
  std::vector<Duration> intervals(kUsual + place - std::min(place, kShorter),
                                  kUsual + std::min(place + kLonger + 1, std::size(kUsual)));
  std::erase_if(intervals, [&](Duration usual) {
    return usual < current.min_pause || (usual * 3 < current.interval * 4 && current.interval * 3 < usual * 4);
  });
  intervals.insert(std::ranges::upper_bound(intervals, current.interval), current.interval);
  std::vector<std::string> texts;
  for (const Duration interval : intervals) texts.push_back(format_option(interval));
  return fmt::format("engine.checkpoint.interval={}", fmt::join(texts, ","));
}

}  // namespace wavetank::tuning
