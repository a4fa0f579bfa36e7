// Deriving a job's guarantee from its sinks and its state.
#include "systems/pipeline/guarantee.h"

#include <algorithm>

#include "engine/operators/log_sink.h"
#include "systems/pipeline/system.h"

namespace wavetank::pipeline {

std::string claimed_guarantee(const engine::JobSpec& job, bool exact_state) {
  const auto has_sink = [&](std::string_view mode) {
    return std::ranges::any_of(job.vertices, [&](const engine::VertexSpec& vertex) {
      return vertex.kind == engine::VertexKind::kSink && engine::sink_settings(vertex).mode == mode;
    });
  };
  if (has_sink("plain")) return "at_least_once";
  if (exact_state) return has_sink("upsert") ? "upsert" : "exactly_once";
  // A duplicate is harmless only if no operator remembers it and every sink overwrites it.
  const bool stateful = std::ranges::any_of(
      job.vertices, [](const engine::VertexSpec& vertex) { return engine::type_of_vertex(vertex).keyed; });
  return stateful || has_sink("transactional") ? "at_least_once" : "upsert";
}

std::string claimed_guarantee(const scenarios::Scenario& scenario) {
  return dynamic_cast<const PipelineSystem&>(*scenario.system.get()).guarantee();
}

std::string judged_guarantee(const scenarios::Scenario& scenario) {
  const std::string& asked = expected_output(scenario).guarantee;
  return asked == "auto" || asked == "none" ? claimed_guarantee(scenario) : asked;
}

}  // namespace wavetank::pipeline
