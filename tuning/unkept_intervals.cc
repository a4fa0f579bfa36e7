// A checkpoint is no quicker at a longer interval. A full one is also no quicker at a shorter interval.
#include "tuning/unkept_intervals.h"

#include <fmt/format.h>

#include "engine/common/adapter/spec/machines.h"
#include "reports/results/tuning/figure_text.h"
#include "tuning/measure/job.h"

namespace wavetank::tuning {
namespace {

double interval_seconds(const Sample& sample) {
  return to_seconds(adapter::engine_of(sample.scenario()).checkpoint.interval);
}

}  // namespace

bool falls_behind_schedule(const Sample& sample) {
  return sample.subject && sample.value("checkpoint_cycle") > kLateCycle * interval_seconds(sample);
}

void reject_unkept_intervals(std::span<Sample> samples, const Sample& measured) {
  if (!measured.subject || measured.fault_free.empty()) return;
  const engine::CheckpointConfig& config = adapter::engine_of(measured.scenario()).checkpoint;
  const bool behind = falls_behind_schedule(measured);
  if (!behind && (config.incremental || config.max_concurrent > 1)) return;
  const double duration = measured.value("checkpoint_duration.p50");
  const double needed = behind ? measured.value("checkpoint_cycle") : duration + to_seconds(config.min_pause);
  // Barriers that wait behind a backlog may do so only because the checkpoints themselves cause it.
  const bool bounds_longer = !measured.overloaded() && 2 * measured.value("checkpoint.store") > duration;
  const std::string reason =
      config.min_pause == 0_s
          ? fmt::format("cannot be kept: a checkpoint takes {}", figure_text(Unit::kSeconds, needed))
          : fmt::format("cannot be kept: a checkpoint and the minimum pause take {}",
                        figure_text(Unit::kSeconds, needed));
  for (Sample& sample : samples) {
    if (!sample.subject || !sample.trouble.empty() || !(needed > kLateCycle * interval_seconds(sample))) continue;
    if (!bounds_longer && interval_seconds(sample) > interval_seconds(measured)) continue;
    // A sample with runs of its own has shown what it can do. One that only the minimum pause holds up is a usual
    // configuration, whose figures stand.
    if (&sample == &measured ? duration < interval_seconds(sample) && config.min_pause != 0_s
                             : !sample.fault_free.empty())
      continue;
    sample.behind_schedule = true;
    sample.trouble = reason;
  }
}

}  // namespace wavetank::tuning
