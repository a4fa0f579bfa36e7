// The stateful operator types: their settings and output layouts, which the reference evaluators read too.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/common/model/operators/registry.h"

namespace wavetank::engine {

VertexType sliding_window_type();
VertexType session_window_type();
VertexType running_aggregate_type();
VertexType deduplicate_type();
VertexType top_n_type();
VertexType timeout_type();
VertexType regular_join_type();
VertexType interval_join_type();
VertexType window_join_type();
VertexType temporal_join_type();

/// Whether the results of a vertex have times or fingerprints of their own.
inline bool combines_records(const VertexSpec& vertex) {
  return type_of_vertex(vertex).combines || window_length(vertex) > 0_s;
}
/// Whether the results of a vertex wait for the watermark.
inline bool waits_for_watermark(const VertexSpec& vertex) {
  return window_length(vertex) > 0_s || vertex.type == "temporal_join";
}
/// Whether a vertex is a tumbling window without columns, allowed lateness and entry size: a WindowOperator.
bool is_plain_window(const VertexSpec& vertex);

/// The settings of a checked vertex.
template <class Settings>
Settings settings_from(const VertexSpec& vertex) {
  return settings_as<Settings>(*type_of_vertex(vertex).options, vertex.settings);
}
/// VertexType::make of an operator that is made from its vertex and the decimals of values.
template <class Made>
std::unique_ptr<Operator> make_from_vertex(const VertexSpec& vertex, int decimals) {
  return std::make_unique<Made>(vertex, decimals);
}

template <class Settings>
Option entry_size_option(ByteSize Settings::*member) {
  return option("entry_size", member, "Minimum size of one state entry in a snapshot. 0B: the size of its columns.");
}
/// VertexType::mistakes of these types: required durations other than bounds must be positive, and all settings small
/// enough for 64-bit arithmetic.
std::vector<std::string> keyed_mistakes(const VertexSpec& vertex);

// Aggregates.

/// Of all windows and of the running aggregate; each type's options fill the members that it has.
struct AggregateSettings {
  Duration size;
  Duration slide;  ///< 0s: tumbling
  Duration gap;
  Duration allowed_lateness;
  std::string aggregate = "sum";  ///< of Record::value
  std::vector<std::string> aggregates;
  CpuTime cost;
  ByteSize entry_size;
};
/// The options of an aggregating type: its `own`, followed by those that all have.
std::vector<Option> aggregate_options(std::vector<Option> own, bool windowed);

/// One slot of a result. Null arguments are skipped; over no argument all functions but a count give null.
struct AggregateCall {
  enum class Function : uint8_t { kCount, kSum, kMin, kMax, kAverage };
  Function function = Function::kCount;
  std::optional<uint32_t> argument;  ///< a slot of the input; none counts rows
  uint32_t result = 0;               ///< a slot of the output
  int64_t factor = 1;                ///< scales a count or an average to the result's decimals
};

/// Results have no columns if neither the input nor `aggregates` has any. Otherwise they have the key columns, the
/// bounds of the window if there is one, and the aggregates.
struct AggregateLayout {
  Schema schema;
  std::vector<AggregateCall> calls;  ///< for the value, the key columns (their minimum) and the aggregates
  uint32_t bounds = 0;               ///< the slot of window_start, which window_end follows; 0: there are none
};
std::expected<AggregateLayout, SettingError> aggregate_layout(const Schema& input, const AggregateSettings& settings,
                                                              bool windowed);
/// VertexType::bind of an aggregating type.
BoundSchema bind_aggregates(const VertexSpec& vertex, const AggregateSettings& settings, bool windowed);

/// Tumbling and sliding windows in general; `window` has a faster operator for its plainest use.
std::unique_ptr<Operator> make_fixed_window(const AggregateSettings& settings, const Schema& input);

/// Adds window_start and window_end unless the schema has a window_end, as the result of a window has.
Result<void> add_window_bounds(Schema& schema);

// Operators that emit input rows.

struct DeduplicateSettings {
  Duration within;  ///< 0s: forever
  CpuTime cost;
  ByteSize entry_size;
};

struct TopNSettings {
  uint32_t n = 1;
  std::string by = "value";
  std::string order = "descending";
  Duration window;  ///< 0s: continuous
  bool ties = false;
  CpuTime cost;
  ByteSize entry_size;
};

struct TimeoutSettings {
  Duration after;
  CpuTime cost;
  ByteSize entry_size;
};

// Joins.

/// Of all joins; each type's options fill the members that it has.
struct JoinSettings {
  Duration lower;
  Duration upper;
  Duration tumbling;
  Duration ttl;  ///< 0s: forever
  std::string type = "inner";
  CpuTime cost;
  ByteSize entry_size;
};
Option join_type_option();

/// A result has the left row's value and columns, followed by `right_slots` of the right row.
struct JoinLayout {
  Schema schema;
  uint32_t left_width = 0;
  uint32_t right_width = 0;
  std::vector<uint32_t> right_slots;
  std::vector<uint32_t> right_key_slots;   ///< a right row with null in one of them matches nothing
  std::vector<uint32_t> merged_key_slots;  ///< for each of these: its slot in a result
};
std::expected<JoinLayout, SettingError> join_layout(const VertexSpec& vertex, int decimals);
/// VertexType::bind of a join that adds no columns.
BoundSchema bind_join(const VertexSpec& vertex);

/// The slot of the column `op` if the rows are changes from change data capture.
std::optional<uint32_t> change_kind_slot(const Schema& schema);
/// The text in that column that marks a deleted row.
constexpr const char* kDeleteChange = "delete";

}  // namespace wavetank::engine
