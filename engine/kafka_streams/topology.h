// Topology: a job cut at its repartition topics into sub-topologies, and the tasks that run them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/job/graph.h"
#include "engine/kafka_streams/config.h"
#include "engine/log/layout.h"

namespace wavetank::kafka_streams {

/// Tasks are numbered from 1, by sub-topology and then by partition.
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
  uint32_t partitions = 0;
  uint32_t vertex = 0;   ///< the source, or the operator that the repartition topic feeds
  uint32_t side = 0;     ///< of that operator
  uint32_t writers = 0;  ///< end markers that complete one partition of a repartition topic; 0: a source
  std::vector<Edge> edges = {};

  bool is_source() const { return writers == 0; }
};

struct OperatorNode {
  uint32_t vertex = 0;
  std::vector<uint32_t> inputs = {};        ///< the sub-topology's inputs that reach it
  std::vector<uint32_t> entry_widths = {};  ///< of its keyed states; empty: it is stateless
  bool sorted_by_time = true;               ///< false: the entries of a key are only appended
  Duration grace = {};
  std::vector<Edge> edges = {};
};

/// The changelog topic of a store. Task N writes partition N.
struct Changelog {
  uint32_t topic = 0;
  uint32_t width = 0;
};

struct Subtopology {
  std::vector<uint32_t> vertices;  ///< its sinks, then its sources and operators
  std::vector<TopicInput> inputs;
  std::vector<OperatorNode> operators;  ///< in topological order
  /// The store of all stateful operators, if any, followed by the preloaded store, if any.
  std::vector<Changelog> changelogs;
  bool has_operator_state = false;
  bool has_preloaded_store = false;
  bool has_join = false;
  TaskId first_task = 0;
  uint32_t tasks = 0;
};

struct Topology {
  engine::JobSpec job;  ///< with bound schemas, as with_keyed_state() returns it
  std::vector<Subtopology> subtopologies;
  std::vector<engine::InternalTopic> internal_topics;
  uint32_t tasks = 0;

  const Subtopology& subtopology_of(TaskId task) const;
  uint32_t partition_of(TaskId task) const { return task - subtopology_of(task).first_task; }
  bool stateful(TaskId task) const { return !subtopology_of(task).changelogs.empty(); }
  std::vector<engine::PartitionId> changelogs_of(TaskId task) const;
  /// For each source, operator and sink that the task runs, its name with and without the partition: "per_key/3".
  std::vector<std::string> names_of(TaskId task) const;
  /// As Kafka Streams names it: "1_3" is partition 3 of sub-topology 1.
  std::string name_of(TaskId task) const;
};

/// Columns of a changelog row before the operator's state entry: the state's number, the key and the key's timer.
constexpr uint32_t kEntryColumn = 3;

/// Why Kafka Streams cannot run this vertex; nothing if it can.
std::optional<std::string> refusal_of(const engine::VertexSpec& vertex, const StreamsConfig& config);

/// The same job, in which every stateful operator keeps its state by key and without padding.
engine::JobSpec with_keyed_state(engine::JobSpec job);

/// `job` must be valid and have no vertex that is refused. Internal topics are numbered from `first_internal_topic`.
Topology make_topology(const engine::JobSpec& job, const StreamsConfig& config, uint32_t first_internal_topic);

}  // namespace wavetank::kafka_streams
