// Kafka Streams repartitions a stream only if its key has changed since it was last read from a topic.
#include "engine/kafka_streams/adapter/copartitioning.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/ranges.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/model/operators/log_source.h"
#include "engine/kafka_streams/adapter/caveats.h"

namespace wavetank::kafka_streams {
namespace {

/// The output of a vertex.
struct StreamPartitioning {
  uint32_t partitions = 0;
  bool scattered = false;  ///< the records of one key can be in several partitions
  bool new_key = false;
  bool adjustable = false;  ///< it comes from a repartition topic whose size Kafka Streams chooses

  bool is_fixed() const { return !new_key && !adjustable; }
};

/// The topic of a source, or a repartition topic that feeds the vertex; null if it has neither.
const TopicInput* topic_read_by(const Topology& topology, uint32_t vertex) {
  for (const Subtopology& subtopology : topology.subtopologies)
    for (const TopicInput& input : subtopology.inputs)
      if (input.vertex == vertex) return &input;
  return nullptr;
}

StreamPartitioning merge_streams(const std::vector<StreamPartitioning>& inputs) {
  StreamPartitioning all = inputs.front();
  for (const StreamPartitioning& input : inputs) {
    all.scattered |= input.scattered || input.partitions != all.partitions;
    all.partitions = std::max(all.partitions, input.partitions);
    all.new_key |= input.new_key;
    all.adjustable &= input.adjustable;
  }
  return all;
}

void review_keyed_operator(const engine::VertexSpec& vertex, const std::vector<StreamPartitioning>& sides,
                           Details& details) {
  if (ranges::all_of(sides, &StreamPartitioning::is_fixed) && sides.front().partitions != sides.back().partitions)
    adapter::add_caveat(kCopartitioning,
                        fmt::format("The inputs of the join '{}' have {} and {} partitions. Kafka Streams stops with "
                                    "\"Topics not co-partitioned\"; the model repartitions them. Give both the same "
                                    "number of partitions, or put a `key_by` before the join.",
                                    vertex.name, sides.front().partitions, sides.back().partitions),
                        true, details);
  if (ranges::any_of(sides, [](const StreamPartitioning& side) { return side.scattered && !side.new_key; }))
    details.notes.push_back(
        {"assumed-repartition",
         fmt::format("The input of '{}' is not partitioned by key. The run assumes that the application calls "
                     "groupBy() or repartition(); otherwise each task has only a part of a key's records.",
                     vertex.name)});
}

}  // namespace

void add_copartitioning_caveats(const Topology& topology, Details& details) {
  std::map<std::string, StreamPartitioning> streams;
  for (const uint32_t number : topology.order) {
    const engine::VertexSpec& vertex = topology.job.vertices[number];
    const TopicInput* topic = topic_read_by(topology, number);
    if (topic != nullptr && topic->is_source()) {
      const bool by_key = engine::source_settings(vertex).may_be_by_key();
      streams[vertex.name] = {.partitions = topic->counts.initial, .scattered = !by_key && topic->partitions > 1};
    }
    const OperatorNode* node = topology.node_of(number);
    if (node == nullptr) continue;
    std::vector<StreamPartitioning> inputs;
    inputs.reserve(vertex.inputs.size());
    for (const std::string& name : vertex.inputs) inputs.push_back(streams.at(name));
    StreamPartitioning& output = streams[vertex.name] = merge_streams(inputs);
    if (node->kind == OperatorNode::kStateless) {
      output.new_key |= changes_key(vertex, topology.job.decimals);
      continue;
    }
    review_keyed_operator(vertex, node->kind == OperatorNode::kAggregate ? std::vector{output} : inputs, details);
    output.scattered = output.new_key = false;
    if (topic != nullptr) output = {.partitions = topic->partitions, .adjustable = !topic->sized_by.empty()};
  }
}

}  // namespace wavetank::kafka_streams
