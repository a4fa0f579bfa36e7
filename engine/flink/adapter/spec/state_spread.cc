// The sizes are those of a full checkpoint.
#include "engine/flink/adapter/spec/state_spread.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "engine/common/adapter/scale/scale.h"
#include "engine/common/adapter/spec/machines.h"

namespace wavetank::flink {

SpreadState spread_state_of(const harness::Scenario& scenario) {
  const std::vector<double> bytes = adapter::sketch_scale(scenario).real_state;
  SpreadState state;
  for (size_t i = 0; i < bytes.size(); ++i) {
    state.bytes += bytes[i];
    state.tasks = std::max(state.tasks, adapter::job_of(scenario).vertices[i].parallelism);
  }
  const adapter::WorkersSpec& workers = adapter::machines_of(scenario).workers;
  const bool packed = adapter::engine_of(scenario).load_balance == "none";
  state.workers = std::min(workers.count, packed ? (state.tasks + workers.slots - 1) / workers.slots : state.tasks);
  return state;
}

bool may_use_heap_backend(const harness::Scenario& scenario) {
  const adapter::PipelineSpec& spec = adapter::pipeline_of(scenario);
  return is_among(spec.flink_state_backend, "hashmap default") ||
         (spec.flink_state_backend == "unknown" && spec.flink_heap.bytes != 0);
}

}  // namespace wavetank::flink
