// The one table of vertex types.
#include "engine/common/model/operators/registry.h"

#include "engine/common/model/operators/filter.h"
#include "engine/common/model/operators/flat_map.h"
#include "engine/common/model/operators/function.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/log_source.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/common/model/operators/map.h"
#include "engine/common/model/operators/projection.h"
#include "engine/common/model/operators/union.h"
#include "engine/common/model/operators/window.h"

namespace wavetank::engine {

std::span<const VertexType> vertex_types() {
  static const VertexType types[] = {log_source_type(),     map_type(),
                                     filter_type(),         window_type(),
                                     compute_type(),        select_type(),
                                     key_by_type(),         flat_map_type(),
                                     union_type(),          sliding_window_type(),
                                     session_window_type(), running_aggregate_type(),
                                     deduplicate_type(),    top_n_type(),
                                     timeout_type(),        regular_join_type(),
                                     interval_join_type(),  window_join_type(),
                                     temporal_join_type(),  function_type(),
                                     lookup_type(),         log_sink_type()};
  return types;
}

const VertexType* find_vertex_type(VertexKind kind, std::string_view name) {
  for (const VertexType& type : vertex_types())
    if (type.kind == kind && type.name == name) return &type;
  return nullptr;
}

const VertexType& type_of_vertex(const VertexSpec& vertex) {
  const VertexType* type = find_vertex_type(vertex.kind, vertex.type);
  CHECK(type != nullptr, "vertex type {}", vertex.type);
  return *type;
}

Duration window_length(const VertexSpec& vertex) {
  const VertexType& type = type_of_vertex(vertex);
  return type.window == nullptr ? 0_s : type.window(vertex.settings);
}

CpuTime own_cost(const VertexSpec& vertex) {
  CpuTime cost;
  for (const Setting& setting : vertex.settings)
    if (setting.key == "cost" && !parse_option(setting.values.front(), cost)) return {};
  return cost;
}

bool makes_counts(const VertexSpec& vertex) {
  const VertexType& type = type_of_vertex(vertex);
  return type.counts != nullptr && type.counts(vertex.settings);
}

}  // namespace wavetank::engine
