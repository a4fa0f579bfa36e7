// Topology: a job cut at its repartition topics into sub-topologies, and the tasks that run them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/model/job/graph.h"
#include "engine/common/model/log/input_reader.h"
#include "engine/common/model/log/input_topic.h"
#include "engine/common/model/log/layout.h"
#include "engine/common/model/record/watermarks.h"
#include "engine/kafka_streams/model/config.h"

namespace wavetank::kafka_streams {

/// Tasks are numbered from 1, by sub-topology and then by partition. Those of added partitions follow all others.
using TaskId = uint32_t;

/// Where the rows of an input or an operator go.
struct Edge {
  enum Kind : uint8_t { kOperator, kSink, kRepartition };
  Kind kind = kOperator;
  uint32_t target = 0;      ///< an index into Subtopology::operators, or a topic
  uint32_t side = 0;        ///< kOperator: its input; kRepartition: which of the topic's writing edges this is
  uint32_t partitions = 0;  ///< of the topic
};

/// A topic that a sub-topology reads.
struct TopicInput {
  uint32_t topic = 0;
  uint32_t partitions = 0;  ///< with all that will be added
  uint32_t vertex = 0;      ///< the source, or the operator that the repartition topic feeds
  uint32_t writers = 0;     ///< end markers that complete one partition of a repartition topic; 0: a source
  std::vector<Edge> edges = {};
  engine::PartitionCounts counts = {partitions};
  engine::OffsetReset reset = engine::OffsetReset::kEarliest;
  /// Of a repartition topic without a fixed size: the sub-topologies whose number of tasks decides it.
  std::vector<uint32_t> sized_by = {};
  /// In a warm-up: when all of the history is in the topic. Tasks then process it in the order of event time.
  Time held_until = {};

  bool is_source() const { return writers == 0; }
};

struct OperatorNode {
  enum Kind : uint8_t {
    kStateless,
    kAggregate,
    kStreamJoin,
    kShared,  ///< the DSL has no such operator, so the shared one runs, on a stream time that is stored
  };
  uint32_t vertex = 0;
  Kind kind = kStateless;
  std::vector<uint32_t> inputs = {};        ///< the sub-topology's inputs that reach it
  std::vector<uint32_t> entry_widths = {};  ///< of its keyed states
  uint64_t entry_bytes = 0;                 ///< of a real entry
  bool sorted_by_time = true;               ///< false: the entries of a key are only appended
  bool emits_updates = false;               ///< of an aggregate; false: final results
  bool cached = false;
  Duration grace = {};
  std::vector<Edge> edges = {};
};

inline int64_t before_grace(int64_t stream_time_ns, Duration grace) {
  return stream_time_ns < engine::kNoWatermark + grace.ns ? engine::kNoWatermark : stream_time_ns - grace.ns;
}

/// The changelog topic of a store. Task N writes partition N.
struct Changelog {
  uint32_t topic = 0;
  uint32_t width = 0;
  uint32_t used_width = 0;    ///< without padding
  uint64_t weight = 1;        ///< real entries for each entry of the store
  uint64_t record_bytes = 0;  ///< of a real record

  uint64_t real_entry_bytes() const { return weight * record_bytes; }
};

struct Subtopology {
  std::vector<uint32_t> vertices;  ///< its sinks, then its sources and operators
  std::vector<TopicInput> inputs;
  std::vector<OperatorNode> operators;  ///< in topological order
  /// The store of all stateful operators, if any, followed by the preloaded store, if any.
  std::vector<Changelog> changelogs;
  bool has_operator_state = false;
  bool has_preloaded_store = false;
  bool has_cache = false;
  bool has_uncached_state = false;
  bool branches_rejoin = false;  ///< the records of one input reach an operator on several ways
  TaskId first_task = 0;
  TaskId first_added_task = 0;
  uint32_t initial_tasks = 0;
  uint32_t tasks = 0;  ///< with those of all partitions that will be added

  /// The number of tasks by metadata of that time.
  uint32_t tasks_at(Time metadata) const;
  bool has_grown(Time metadata) const { return tasks_at(metadata) > initial_tasks; }
  /// At least `tasks` for a task of another sub-topology.
  uint32_t partition_of(TaskId task) const;
};

struct Topology {
  engine::JobSpec job;          ///< with bound schemas, and without entry sizes
  std::vector<uint32_t> order;  ///< of its vertices: topological
  std::vector<Subtopology> subtopologies;
  std::vector<engine::InternalTopic> internal_topics;
  uint32_t tasks = 0;
  Duration metadata_max_age = {};  ///< the shortest discovery interval of the topics that grow; 0s: none

  /// Null for a source or a sink.
  const OperatorNode* node_of(uint32_t vertex) const;
  bool has_cache() const;
  bool repartitions() const;
  /// The tasks whose partitions are not in the metadata of that time.
  std::vector<TaskId> unknown_tasks(Time metadata) const;
  /// An internal topic that has too few partitions for the metadata of that time.
  std::optional<uint32_t> outgrown_topic(Time metadata) const;
  const Subtopology& subtopology_of(TaskId task) const;
  uint32_t partition_of(TaskId task) const { return subtopology_of(task).partition_of(task); }
  bool stateful(TaskId task) const { return !subtopology_of(task).changelogs.empty(); }
  std::vector<engine::PartitionId> changelogs_of(TaskId task) const;
  /// For each source, operator and sink that the task runs, its name with and without the partition: "per_key/3".
  std::vector<std::string> names_of(TaskId task) const;
  /// As Kafka Streams names it: "1_3" is partition 3 of sub-topology 1.
  std::string name_of(TaskId task) const;
};

/// Columns of a changelog row before the operator's state entry: the state's number, the key and the key's timer.
constexpr uint32_t kEntryColumn = 3;

/// Whether a stateless vertex gives its rows a new key.
bool changes_key(const engine::VertexSpec& vertex, int decimals);

/// Why Kafka Streams cannot run this vertex; nothing if it can.
std::optional<std::string> refusal_of(const engine::VertexSpec& vertex, const StreamsConfig& config);

/// `job` must be valid and have no vertex that is refused. Internal topics are numbered from `first_internal_topic`.
/// A topic that `input_topics` lacks does not grow.
Topology make_topology(const engine::JobSpec& job, const StreamsConfig& config, uint32_t first_internal_topic,
                       const engine::InputTopics& input_topics = {});

}  // namespace wavetank::kafka_streams
