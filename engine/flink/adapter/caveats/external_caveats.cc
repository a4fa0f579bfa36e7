// The differences from Flink in at-least-once checkpoints, lookups, functions and change data capture.
// Each difference, with the events that show that a run depended on it.
#include <fmt/format.h>

#include <set>

#include "base/ranges.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/fallible_operator.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/log_source.h"
#include "engine/common/model/operators/registry.h"
#include "engine/flink/adapter/caveats/caveat_topics.h"
#include "engine/flink/adapter/spec/difference_names.h"

namespace wavetank::flink {
namespace {

/// The change data capture source whose changes reach `vertex` as rows, or null. The search ends at keyed operators.
const engine::VertexSpec* changes_into(const engine::JobSpec& job, const engine::VertexSpec& vertex,
                                       std::set<std::string>& seen) {
  if (!seen.insert(vertex.name).second) return nullptr;
  if (vertex.kind == engine::VertexKind::kSource) {
    const auto settings = engine::source_settings(vertex);
    return settings.captures_changes() ? &vertex : nullptr;
  }
  for (const std::string& name : vertex.inputs) {
    const engine::VertexSpec& input = job.vertex(name);
    if (!engine::type_of_vertex(input).keyed)
      if (const engine::VertexSpec* source = changes_into(job, input, seen)) return source;
    if (vertex.type == "temporal_join") break;  // applies the changes of its right input
  }
  return nullptr;
}

}  // namespace

void add_change_caveats(const harness::Scenario& scenario, Details& details) {
  const engine::JobSpec& job = adapter::job_of(scenario);
  const bool decides = adapter::engine_of(scenario).models_flink() && adapter::expects_results(scenario);
  for (const engine::VertexSpec& vertex : job.vertices) {
    if (vertex.kind != engine::VertexKind::kOperator || !engine::type_of_vertex(vertex).keyed) continue;
    std::set<std::string> seen;
    if (const engine::VertexSpec* source = changes_into(job, vertex, seen))
      adapter::add_caveat(
          kFlinkRetractions,
          fmt::format("Operator '{}' treats the updates and deletes of source '{}' as inserts. Flink SQL would retract "
                      "the old rows.",
                      vertex.name, source->name),
          decides, details);
  }
}

void add_external_caveats(const harness::Scenario& scenario, const faults::History& outline, Details& details) {
  const engine::JobSpec& job = adapter::job_of(scenario);
  using engine::EventKind;
  std::set<int64_t> overtaken;  // checkpoints
  std::set<int64_t> readers;    // tasks that have started a table read
  bool restored_overtaken = false;
  bool table_read_again = false;
  bool handled_errors = false;
  for (size_t i = 0; i < outline.size(); ++i) {
    const Event& event = outline[i];
    const EventKind kind = engine::kind_of(event);
    if (kind == EventKind::kBarrierOvertaken) overtaken.insert(engine::checkpoint_of(event));
    if (kind == EventKind::kJobDeploying) restored_overtaken |= overtaken.contains(engine::checkpoint_of(event));
    if (kind == EventKind::kTableRead && event.phase == engine::events::TableRead::kStarted)
      table_read_again |= !readers.insert(engine::task_of(event)).second;
    handled_errors |= kind == EventKind::kRecordsRetried || kind == EventKind::kCircuitChanged ||
                      (kind == EventKind::kRecordFailed && event.phase == engine::events::RecordFailed::kDeadLetter);
  }
  const auto keyed = [](const engine::VertexSpec& vertex) { return engine::type_of_vertex(vertex).keyed; };
  const auto windowed = [](const engine::VertexSpec& vertex) { return engine::window_length(vertex) > 0_s; };
  const auto upserts = [](const engine::VertexSpec& vertex) {
    return vertex.kind == engine::VertexKind::kSink && engine::sink_settings(vertex).mode == engine::SinkMode::kUpsert;
  };
  const bool counted = adapter::expects_results(scenario);
  if (restored_overtaken && ranges::any_of(job.vertices, keyed))
    adapter::add_caveat(
        kFlinkOvertakingWatermarks,
        "An at-least-once checkpoint was restored. Watermarks did not overtake its barriers; in Flink they do, so a "
        "window can fire a second time with only the replayed records.",
        ranges::any_of(job.vertices, windowed) && (counted || ranges::any_of(job.vertices, upserts)), details);
  if (ranges::any_of(job.vertices, engine::is_fallible))
    details.notes.push_back({"unchained-lookups",
                             "Each lookup and function ran at the head of its own task. Flink chains it to its input "
                             "where it can, which saves a network hop and its buffers."});
  if (handled_errors)
    details.notes.push_back(
        {"handled-errors",
         "Records were retried or became dead letters. In Flink, dead letters, circuit breakers and the retries of a "
         "synchronous function are user code, and an asynchronous lookup stops retrying at the end of its input."});
  if (table_read_again)
    adapter::add_caveat(kFlinkTableRead,
                        "A table read was restarted, and saw the table as it was when the job was submitted. Flink "
                        "CDC reads the current "
                        "rows and skips the changes that they already include, so it can emit fewer changes.",
                        counted, details);
}

}  // namespace wavetank::flink
