// Young's form needs the cost of a checkpoint before anything is simulated: a rough one will do, since the optimum goes
// with its root.
#include "tuning/usual_intervals.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <iterator>

#include "engine/job/plan.h"
#include "engine/operators/registry.h"
#include "scenarios/suite/failure_model.h"
#include "systems/barrier/spec.h"
#include "systems/barrier/text/expense.h"
#include "tuning/closed_forms.h"
#include "tuning/trial.h"
#include "wavetank/option.h"

namespace wavetank::tuning {
namespace {

/// As people write them, each about twice the one before.
constexpr Duration kUsual[] = {1_s,   2_s,   4_s,    8_s,    15_s,   30_s,       1_min,      2_min,
                               4_min, 8_min, 15_min, 30_min, 60_min, 2 * 60_min, 4 * 60_min, 8 * 60_min};
/// Shorter ones cost capacity and save recovery time, for which people ask too; longer ones are dear to simulate.
constexpr size_t kShorter = 4;
constexpr size_t kLonger = 1;

/// A task's snapshot without any key: positions, transactions.
constexpr double kBytesOfTask = 50;
constexpr double kBytesOfKey = 40;
/// Barriers pass, and channels fill and drain around them, also where there is no state.
constexpr double kLeastCost = 0.01;

/// Keys that a window of the job can hold at once.
double keys_in_a_window(const scenarios::Scenario& scenario) {
  uint64_t keys = 1;
  for (const engine::VertexSpec& vertex : pipeline::job_of(scenario).vertices)
    if (vertex.kind == engine::VertexKind::kSource)
      keys = std::max(keys, pipeline::workload_of(scenario, vertex.name).keys.count);
  const double records = barrier::offered_rate(scenario) * static_cast<double>(longest_window(scenario).ns) / 1e9;
  return std::min(static_cast<double>(keys), std::max(records, 1.0));
}

}  // namespace

double estimated_checkpoint_cost(const scenarios::Scenario& scenario, const Measured& measured) {
  double tasks = 0;  // that hold windows
  double windows = 0;
  for (const engine::ChainPlan& chain : engine::make_plan(pipeline::job_of(scenario)).chains) {
    const auto held = std::count_if(chain.vertices.begin(), chain.vertices.end(), [&](uint32_t vertex) {
      return engine::window_length(pipeline::job_of(scenario).vertices[vertex]) > 0_s;
    });
    windows += static_cast<double>(held);
    if (held > 0) tasks += chain.parallelism;
  }
  const double weight = std::max<double>(pipeline::engine_of(scenario).weight.state, 1);
  const double state = measured.state_bytes.value_or(windows * keys_in_a_window(scenario) * kBytesOfKey * weight);
  const double of_task = kBytesOfTask * weight + state / std::max(tasks, 1.0);
  return std::max(of_task * static_cast<double>(pipeline::engine_of(scenario).costs.per_snapshot_byte.ps) / 1e12,
                  kLeastCost);
}

std::string usual_intervals(const scenarios::Scenario& scenario, const Measured& measured) {
  const scenarios::FailureModel model(scenario);
  const double own = static_cast<double>(pipeline::engine_of(scenario).checkpoint.interval.ns) / 1e9;
  const double optimum =
      model.never() ? own : young_interval({estimated_checkpoint_cost(scenario, measured), model.mtbf(), 0});
  const auto distance = [optimum](Duration interval) {
    return std::abs(std::log(static_cast<double>(interval.ns) / 1e9 / std::max(optimum, 1e-3)));
  };
  const auto nearest = std::min_element(std::begin(kUsual), std::end(kUsual),
                                        [&](Duration a, Duration b) { return distance(a) < distance(b); });
  const auto place = static_cast<size_t>(nearest - std::begin(kUsual));
  std::vector<Duration> intervals(kUsual + place - std::min(place, kShorter),
                                  kUsual + std::min(place + kLonger + 1, std::size(kUsual)));
  // What is set today is tried, too, in place of what is nearly the same: people ask what a change would bring.
  if (const Duration today = pipeline::engine_of(scenario).checkpoint.interval;
      today != engine::CheckpointConfig{}.interval) {
    std::erase_if(intervals, [&](Duration usual) { return usual * 3 < today * 4 && today * 3 < usual * 4; });
    intervals.insert(std::ranges::upper_bound(intervals, today), today);
  }
  std::vector<std::string> texts;
  for (const Duration interval : intervals) texts.push_back(format_option(interval));
  return fmt::format("engine.checkpoint.interval={}", fmt::join(texts, ","));
}

}  // namespace wavetank::tuning
