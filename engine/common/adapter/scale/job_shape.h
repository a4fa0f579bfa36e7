// The sources of a job, the origins of its keys, and how much input its state depends on.
#pragma once

#include <string>
#include <vector>

#include "engine/common/adapter/spec/spec.h"

namespace wavetank::adapter {

/// The values from which a keyed operator's keys are drawn.
struct KeyOrigin {
  std::string source;  ///< or the key_by that computes the column as `EXPRESSION % COUNT`
  std::string column;  ///< "": the source's own keys
  KeysSpec keys;
  /// Those that receive records at one time.
  uint64_t active() const { return keys.active != 0 ? keys.active : keys.count; }
};

/// Empty unless the operator is keyed and all its inputs have generated keys, or a key column that is `uniform` or
/// `zipf` of constants, `key` or `key_of`. Of several key columns, the one with the most values counts.
std::vector<KeyOrigin> key_origins(const harness::Scenario& scenario, const engine::VertexSpec& vertex);

/// Whether a key column of all the operator's inputs is `sequence()`. The number of such keys follows the rate.
bool is_keyed_by_id(const harness::Scenario& scenario, const engine::VertexSpec& vertex);

/// Whether the operator's results depend on how often each key occurs, as the matches of a join do.
bool depends_on_key_frequency(const engine::VertexSpec& vertex);

/// Whether the operator keeps state for each key permanently. A temporal join does so for its table.
bool keeps_every_key(const engine::VertexSpec& vertex);

/// Keys from one source that an operator keeps permanently.
struct KeptKeys {
  size_t vertex = 0;  ///< the operator's place in JobSpec::vertices
  uint64_t count = 0;
  bool own = false;  ///< they are the source's own keys, and not those of a column
};

struct SourceShape {
  const engine::VertexSpec* vertex = nullptr;
  double rate = 0;  ///< real records a second; 0 for a file
  double record_bytes = 0;
  uint32_t partitions = 1;
  Duration horizon = {};        ///< the longest that an operator keeps one of its records
  Duration shortest_wait = {};  ///< of the windows that wait for its watermark; 0s: there are none
  bool is_table = false;        ///< it feeds the table of a temporal join
  std::vector<KeptKeys> kept_keys = {};
};
/// The results point into `scenario`.
std::vector<SourceShape> source_shapes(const harness::Scenario& scenario);

/// The places of a vertex and of all those whose records can reach it.
std::vector<size_t> upstream_of(const engine::JobSpec& job, size_t vertex);
/// The places of all vertices, each after its inputs.
std::vector<size_t> topological_order(const engine::JobSpec& job);
/// Whether some source's records are more out of order than its watermark allows.
bool has_disorder_beyond_watermark(const harness::Scenario& scenario);
/// The event time of a generated record that arrives in order at time 0, in nanoseconds.
int64_t event_time_at_start(const harness::Scenario& derived);
/// Sets or replaces one setting of the vertex.
void set_setting(engine::VertexSpec& vertex, const std::string& key, std::string value);

/// The tasks of each vertex.
std::vector<uint32_t> tasks_by_vertex(const engine::JobSpec& job);
/// 1 unless the operator has sliding windows.
double windows_per_record(const engine::VertexSpec& vertex);
/// 0s unless the operator has tumbling windows.
Duration tumbling_size(const engine::VertexSpec& vertex);
/// The workload of that source, which is first made its own.
WorkloadSpec& own_workload(harness::Scenario& scenario, const std::string& source);

inline double seconds_in(Duration duration) { return static_cast<double>(duration.ns) / 1e9; }
/// At most ten years.
inline Duration of_seconds(double seconds) { return {static_cast<int64_t>(std::min(seconds, 3e8) * 1e9)}; }
/// The largest of 1, 2, 5, 10, 20, … up to 500,000,000 that is not above `value`; 1 for a smaller value.
uint32_t round_number_below(double value);
/// "200 GB", with three digits.
std::string rounded_bytes(double bytes);

}  // namespace wavetank::adapter
