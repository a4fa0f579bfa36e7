// The mean of a run's checkpoints beside the observed one, and the phase that explains a difference.
#include "engine/flink/adapter/spec/observed_checkpoints.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/scale/scale.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/model/checkpoint/compaction.h"
#include "engine/common/model/operators/registry.h"

namespace wavetank::flink {
namespace {

constexpr double kReproducedFactor = 1.25;
/// Messages and the journal take about this long, so a smaller difference means nothing.
constexpr Duration kDurationResolution = 20_ms;

struct MeanCheckpoint {
  Duration duration;
  Duration sync;
  Duration async;
  uint64_t uploaded = 0;
};

MeanCheckpoint mean_checkpoint(std::span<const harness::CheckpointRow> rows) {
  MeanCheckpoint mean;
  for (const harness::CheckpointRow& row : rows) {
    mean.duration += row.duration / std::ssize(rows);
    mean.sync += row.sync.value_or(0_s) / std::ssize(rows);
    mean.async += row.async.value_or(0_s) / std::ssize(rows);
    mean.uploaded += row.uploaded_bytes / rows.size();
  }
  return mean;
}

template <class Number>
bool misses_observation(Number simulated, Number observed) {
  return observed != 0 && static_cast<double>(std::max(simulated, observed)) >
                              kReproducedFactor * static_cast<double>(std::min(simulated, observed));
}

constexpr const char* kOtherSettings = "The scenario states costs that differ, or --set has changed the job";

std::string why_slower(const harness::Scenario& scenario, const MeanCheckpoint& mean, Duration observed) {
  const Duration waiting = mean.duration - mean.sync - mean.async;
  if (2 * waiting > mean.duration - observed + observed / 4)
    return fmt::format("The barriers wait {} for records{}", for_people(waiting),
                       adapter::engine_of(scenario).weight.record > 1 || adapter::pipeline_of(scenario).scale == "auto"
                           ? ", each of which stands for many real ones in a scaled run"
                           : "; check job.busy");
  if (mean.sync > mean.async) return kOtherSettings;
  return fmt::format(
      "Uploading {} takes {}; if that is the observed size, raise {}, cluster.network.bandwidth or "
      "cluster.workers.cores",
      adapter::rounded_bytes(static_cast<double>(mean.uploaded)), for_people(mean.async),
      adapter::machines_of(scenario).object_store.per_client ? "cluster.object_store.per_client"
                                                             : "cluster.store_disk.write");
}

std::string why_other_size(const harness::Scenario& scenario, const MeanCheckpoint& mean) {
  const engine::CheckpointConfig& config = adapter::engine_of(scenario).checkpoint;
  if (!config.incremental) return "A full checkpoint is as large as job.state";
  if (!adapter::starts_warm(scenario)) return "The run starts without state; set `scale: auto`";
  if (config.observed.size > adapter::job_of(scenario).state) return "No checkpoint can be larger than job.state";
  if (mean.uploaded < config.observed.size.bytes && config.level_size.bytes != 0)
    return "Compaction may fall behind for lack of cores (cluster.workers.cores), or --set has changed the job";
  return kOtherSettings;
}

}  // namespace

uint32_t checkpoints_per_cycle(const harness::Scenario& scenario) {
  // Subtasks compact in pairs, so eight of them fill the cycle evenly, and many nearly so.
  constexpr uint32_t kEvenTasks = 2 * engine::kFlushesPerCompaction;
  constexpr uint32_t kManyTasks = 4 * kEvenTasks;
  const engine::CheckpointConfig& config = adapter::engine_of(scenario).checkpoint;
  if (!config.incremental || config.level_size.bytes == 0) return 1;
  const engine::JobSpec& job = adapter::job_of(scenario);
  const std::vector<uint32_t> tasks = adapter::tasks_by_vertex(job);
  for (size_t vertex = 0; vertex < tasks.size(); ++vertex)
    if (engine::type_of_vertex(job.vertices[vertex]).keyed && tasks[vertex] % kEvenTasks != 0 &&
        tasks[vertex] < kManyTasks)
      return engine::kFlushesPerCompaction;
  return 1;
}

std::vector<harness::CheckpointRow> steady_checkpoints(const harness::Scenario& scenario,
                                                       std::span<const harness::CheckpointRow> rows, Time from,
                                                       Time until) {
  std::vector<harness::CheckpointRow> steady;
  // The first checkpoint is a full one, and waits for the start of its process.
  for (const harness::CheckpointRow& row : rows)
    if (row.status == harness::CheckpointStatus::kCompleted && row.checkpoint > 1 && !row.final && row.copy <= 1 &&
        row.triggered > from && row.triggered < until)
      steady.push_back(row);
  if (const uint32_t cycle = checkpoints_per_cycle(scenario); steady.size() > cycle)
    steady.resize(steady.size() / cycle * cycle);
  return steady;
}

std::string unreproduced_checkpoints(const harness::Scenario& scenario,
                                     std::span<const harness::CheckpointRow> steady) {
  const engine::CheckpointConfig& config = adapter::engine_of(scenario).checkpoint;
  const engine::ObservedCheckpoints& observed = config.observed;
  if (!observed.given() || observed.interval != config.interval || steady.size() < checkpoints_per_cycle(scenario))
    return {};
  const MeanCheckpoint mean = mean_checkpoint(steady);
  if (misses_observation(mean.uploaded, observed.size.bytes))
    return fmt::format("Simulated checkpoints upload {}, and the observed ones {}. {}.",
                       adapter::rounded_bytes(static_cast<double>(mean.uploaded)),
                       adapter::rounded_bytes(static_cast<double>(observed.size.bytes)),
                       why_other_size(scenario, mean));
  const Duration apart = std::max(mean.duration, observed.duration) - std::min(mean.duration, observed.duration);
  if (!misses_observation(mean.duration.ns, observed.duration.ns) || apart < kDurationResolution) return {};
  return fmt::format(
      "Simulated checkpoints take {}, and the observed ones {}. {}.", for_people(mean.duration),
      for_people(observed.duration),
      mean.duration > observed.duration ? why_slower(scenario, mean, observed.duration) : kOtherSettings);
}

}  // namespace wavetank::flink
