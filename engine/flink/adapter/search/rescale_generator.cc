// Rescale steps or an adaptive scheduler for a generated job.
// Steps that the job and the cluster allow, and a scheduler that is quick enough for a short run.
#include <algorithm>
#include <utility>

#include "engine/common/adapter/spec/plan_variants.h"
#include "engine/common/model/job/variants.h"
#include "engine/flink/adapter/search/job_features.h"
#include "engine/flink/adapter/spec/copies.h"

namespace wavetank::flink {
namespace {

/// For the whole job, or for one vertex.
adapter::RescaleStep some_rescale_step(const engine::JobSpec& job, uint32_t most, Random& random) {
  const auto parallelism = static_cast<uint32_t>(1 + random.below(most));
  const std::vector<uint32_t> possible = engine::parallelism_of_vertices(engine::scaled_to(job, parallelism));
  if (random.below(3) != 0) return {.at = {}, .parallelism = std::ranges::max(possible)};
  const size_t vertex = random.below(job.vertices.size());
  const bool source = job.vertices[vertex].kind == engine::VertexKind::kSource;
  return {.at = {}, .vertices = {{job.vertices[vertex].name, source ? possible[vertex] : parallelism}}};
}

void add_rescale_steps(harness::Scenario& scenario, Random& random) {
  const adapter::WorkersSpec& workers = adapter::machines_of(scenario).workers;
  engine::JobSpec job = adapter::job_of(scenario);
  const uint32_t slots = (workers.count - adapter::engine_of(scenario).standby_workers) * workers.slots;
  const uint32_t most = std::min({slots, engine::key_groups(job), 8u});
  const auto steps = static_cast<int64_t>(1 + random.below(3));
  const int64_t share_ms = std::max<int64_t>(adapter::workload_of(scenario).duration / 1_ms / steps, 1);
  for (int64_t i = 0; i < steps; ++i) {
    adapter::RescaleStep step = some_rescale_step(job, most, random);
    step.at = 1_ms * (i * share_ms + static_cast<int64_t>(random.below(static_cast<uint64_t>(share_ms))));
    step.retry_after = 1_s;
    if (i == 1) step.restart_after = 500_ms;
    job = adapter::after_step(std::move(job), step, adapter::engine_of(scenario));
    adapter::pipeline_of(scenario).rescale.push_back(std::move(step));
  }
}

}  // namespace

void add_rescaling(harness::Scenario& scenario, Random random) {
  engine::EngineConfig& config = adapter::engine_of(scenario);
  if (copy_count(scenario) > 1 || (config.unaligned() && config.checkpoint.retained > 1)) return;
  const uint64_t choice = random.below(12);
  // A bounded input may end before a step.
  if (choice < 2 && !adapter::has_bounded_input(scenario)) add_rescale_steps(scenario, random);
  if (choice != 2 || config.unaligned() || config.standby_workers != 0 || config.restart.scope != "job") return;
  const adapter::WorkersSpec& workers = adapter::machines_of(scenario).workers;
  config.scheduler = {.mode = workers.count * workers.slots <= 8 && random.below(2) == 0 ? "reactive" : "adaptive",
                      .stabilization_timeout = 500_ms,
                      .cooldown = 1_s,
                      .scale_up_delay = 1_s,
                      .wait_for_checkpoint = random.below(2) == 0};
}

}  // namespace wavetank::flink
