// The parts of a real Flink job that the model lacks: the state backend's own way to restore, and the autoscaler.
// The model restores as RocksDB does from an incremental checkpoint, by downloading it, and keeps its parallelism.
#include <fmt/format.h>

#include <algorithm>

#include "base/ranges.h"
#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/model/events/events.h"
#include "engine/flink/adapter/caveats/caveat_topics.h"
#include "engine/flink/adapter/reader/utilisation.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/adapter/spec/state_spread.h"
#include "faults/load_faults.h"

namespace wavetank::flink {
namespace {

int64_t largest_restored_snapshot(const faults::History& outline) {
  int64_t bytes = 0;
  for (size_t i = 0; i < outline.size(); ++i)
    if (engine::kind_of(outline[i]) == engine::EventKind::kTaskRestored)
      bytes = std::max(bytes, engine::read<engine::events::TaskRestored>(outline[i]).bytes);
  return bytes;
}

/// An entry with a long as its key and its value has 17 bytes in a checkpoint. On the heap, it has about 80: two boxed
/// numbers, the entry of the hash table, and its slot. Larger values have less overhead.
constexpr double kMostHeapPerStateByte = 5;
/// The heap of a TaskManager with Flink's own configuration file.
constexpr double kSampleHeapBytes = 512 << 20;

/// State that exceeds the heap even in its serialised form is the hazard `flink-heap-state`.
void add_heap_caveat(const harness::Scenario& scenario, Details& details) {
  const adapter::PipelineSpec& spec = adapter::pipeline_of(scenario);
  const bool is_certain = spec.flink_state_backend == "hashmap";
  const auto heap = static_cast<double>(spec.flink_heap.bytes);
  if (!may_use_heap_backend(scenario) || (heap == 0 && !is_certain)) return;
  const SpreadState state = spread_state_of(scenario);
  const double share = state.bytes / state.workers;
  if (share * kMostHeapPerStateByte <= (heap == 0 ? kSampleHeapBytes : heap) || (heap != 0 && share > heap)) return;
  adapter::add_caveat(
      kFlinkHeapObjects,
      fmt::format("The state may not fit in memory: each TaskManager has {} of it, and as objects on the heap it can "
                  "take up to {}. {}{}",
                  adapter::rounded_bytes(share), adapter::rounded_bytes(share * kMostHeapPerStateByte),
                  heap == 0 ? "Set `flink_heap`." : fmt::format("The heap is {}.", adapter::rounded_bytes(heap)),
                  is_certain ? "" : " If the job selects RocksDB, set `flink_state_backend: rocksdb`."),
      true, details);
}

/// By default, the autoscaler scales up when the mean load over its window exceeds the job's capacity.
bool provokes_autoscaler(const faults::Fault& fault, const harness::Scenario& scenario, double steady_load) {
  const std::optional<faults::LoadFault> load = faults::load_fault_of(fault);
  if (!load) return false;
  const Duration window = adapter::pipeline_of(scenario).flink_autoscaler_window;
  const Duration length = fault.lasting.value_or(adapter::workload_of(scenario).duration);
  const double factor = fault.kind == "surge" ? static_cast<double>(saturated_to(load->factor, 3)) / 1000 : 1;
  const double share = adapter::seconds_in(length) / adapter::seconds_in(window);
  return share >= 1 || steady_load * (1 + (factor - 1) * share) > 1;
}

}  // namespace

void add_backend_caveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  add_heap_caveat(scenario, details);
  const std::string& backend = adapter::pipeline_of(scenario).flink_state_backend;
  if (backend == "forst")
    return adapter::add_timing_caveat(
        kFlinkStateBackend,
        "ForSt was simulated like RocksDB. It keeps its files in the checkpoint storage, so a restore can skip the "
        "download, and its cold cache slows the catch-up.",
        {.slower = adapter::kUnbounded, .faster = adapter::kUnbounded}, details);
  const engine::CheckpointConfig& checkpoint = adapter::engine_of(scenario).checkpoint;
  if (backend == "unknown" || checkpoint.incremental) return;
  const Duration rebuild = adapter::of_seconds(static_cast<double>(checkpoint.async_cost.ps) / 1e12 *
                                               static_cast<double>(largest_restored_snapshot(run.history.outline())));
  if (rebuild > 1_s)
    adapter::add_timing_caveat(kFlinkStateBackend,
                               "A full checkpoint was restored by downloading it. The backend also rebuilds its state "
                               "entry by entry, which is assumed to take as long as serialising it.",
                               {.slower = rebuild}, details);
}

void add_autoscaler_caveat(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  const Duration window = adapter::pipeline_of(scenario).flink_autoscaler_window;
  if (window == 0_s) return;
  const double steady_load = utilisation_of(scenario).share();
  const auto provokes = [&](const faults::Fault& fault) { return provokes_autoscaler(fault, scenario, steady_load); };
  const auto is_long = [&](const faults::Recovery& episode) {
    return episode.phases.replay + episode.phases.catch_up >= window;
  };
  const bool reacts =
      steady_load >= 1 || ranges::any_of(scenario.faults.faults, provokes) || ranges::any_of(run.episodes, is_long);
  adapter::add_caveat(kFlinkAutoscaler,
                      reacts
                          ? fmt::format("The autoscaler is not simulated. It would rescale the job, because the load "
                                        "stays high over its window of {}.",
                                        for_people(window))
                          : "The autoscaler is not simulated. No load of this run outlasted its window.",
                      reacts, details);
}

}  // namespace wavetank::flink
