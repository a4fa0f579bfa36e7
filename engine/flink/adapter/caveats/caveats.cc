// The caveats that apply under every profile.
#include "engine/flink/adapter/caveats/caveats.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/ranges.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/adapter/workload/event_table.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/common/oracle/reference/ways.h"
#include "engine/flink/adapter/caveats/caveat_topics.h"
#include "engine/flink/adapter/caveats/flink_caveats.h"
#include "engine/flink/adapter/evidence/plan_history.h"
#include "engine/flink/adapter/reader/planned_load.h"
#include "engine/flink/adapter/reader/utilisation.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/model/roles/state_memory.h"

namespace wavetank::flink {
namespace {

/// Only if checkpoints failed the job, because operators before the lookup may drop most of the input.
void add_lookup_overloads(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  const engine::JobSpec& job = adapter::job_of(scenario);
  if (ranges::none_of(job.vertices, engine::is_lookup)) return;
  bool aborted = false;
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i)
    aborted |= engine::fails_for(engine::FailureReason::kCheckpoints, outline[i]);
  for (const engine::ChainPlan& chain : run.plan.chains) {
    const engine::VertexSpec& lookup = job.vertices[chain.vertices.front()];
    if (!aborted || !engine::is_lookup(lookup)) continue;
    uint64_t input = 0;  // records a second
    for (const auto& [name, ways] : oracle::ways_to(job, lookup.name))
      if (job.vertex(name).inputs.empty() && adapter::workload_of(scenario, name).file.empty())
        input += adapter::workload_of(scenario, name).rate.per_hour / 3600;
    const engine::LookupSettings settings = engine::lookup_settings(lookup);
    const int64_t most =
        1_s * settings.capacity * chain.parallelism / std::max(settings.latency.quantile(UINT64_MAX / 2), 1_us);
    if (static_cast<uint64_t>(most) < input)
      details.notes.push_back(
          {"lookup-overloaded",
           fmt::format("Lookup '{}' handles about {} records a second (capacity x parallelism / latency), and its "
                       "sources produce {}. If most of these reach it, raise its capacity.",
                       lookup.name, most, input)});
  }
}

void add_spill_caveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  const ByteSize memory = adapter::machines_of(scenario).workers.memory;
  if (memory.bytes == 0) return;
  bool spilled = false;
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i) spilled |= engine::flink::kStateSpilled.matches(outline[i]);
  if (!spilled) return;
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  adapter::add_timing_caveat(
      kRocksDbCache,
      fmt::format(
          "State exceeded cluster.workers.memory ({}), so tasks waited for the disk. The share of accesses that missed "
          "was "
          "the share of state beyond memory; a real cache does better with hot keys. Compaction takes no disk time.",
          format_option(memory)),
      {.faster = config.models_flink() ? adapter::kUnbounded : 0_s}, details);
  if (ranges::any_of(run.ledger, [](const auto& fault) { return fault.kind == "fail_disk" && fault.touched > 0; }))
    adapter::add_timing_caveat(
        adapter::kRocksDbDiskError,
        "A disk error on a worker does not fail its reads of state. With RocksDB, it fails the task.",
        {.slower = config.models_flink() ? restart_cost(config) : 0_s}, details);
}

/// Of a job that can rescale, the last plan counts.
void add_overload_caveat(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  std::optional<PlanSpan> last;
  for (size_t i = 0; i < run.history.outline().size(); ++i)
    if (const std::optional<PlanSpan> plan = planned_by(run.history.outline()[i])) last = plan;
  const std::optional<Utilisation> load =
      last ? overload_of(under_plan(scenario, adapter::plan_variants(scenario).at(static_cast<size_t>(last->plan))))
           : overload_of(scenario);
  if (!load) return;
  details.notes.push_back(
      {"overloaded",
       fmt::format("The job is overloaded{}: {}. With continuing input, its backlog grows without limit.",
                   last ? fmt::format(" at its final parallelism {}", last->parallelism) : "", describe(*load))});
}

}  // namespace

void add_caveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).vertices) {
    const adapter::WorkloadSpec& workload = adapter::workload_of(scenario, vertex.name);
    if (vertex.kind != engine::VertexKind::kSource || workload.file.empty()) continue;
    if (const uint64_t lines = adapter::event_table_of(workload)->skipped_lines; lines != 0)
      details.notes.push_back(
          {"skipped-lines",
           fmt::format("Source '{}' skipped {} unreadable line{} of its file (workload.bad_lines: skip).", vertex.name,
                       lines, lines == 1 ? "" : "s")});
  }
  add_overload_caveat(scenario, run, details);
  add_spill_caveats(scenario, run, details);
  add_lookup_overloads(scenario, run, details);
  add_change_caveats(scenario, details);
  if (!adapter::engine_of(scenario).models_flink()) return;
  add_flink_caveats(scenario, run, details);
  add_operator_caveats(scenario, run, details);
  add_exceeded_limits(scenario, run, details);
  add_restore_caveats(scenario, run, details);
  add_backend_caveats(scenario, run, details);
  add_autoscaler_caveat(scenario, run, details);
  add_external_caveats(scenario, run.history.outline(), details);
}

}  // namespace wavetank::flink
