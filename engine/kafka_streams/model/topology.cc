// Where a job needs repartition topics, and the connected parts that remain between them.
#include "engine/kafka_streams/model/topology.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "base/check.h"
#include "base/ranges.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/operators/accumulators.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/projection.h"

namespace wavetank::kafka_streams {
namespace {

using engine::VertexKind;
using engine::VertexSpec;

constexpr std::string_view kSupportedOperators[] = {"map",
                                                    "filter",
                                                    "compute",
                                                    "select",
                                                    "key_by",
                                                    "flat_map",
                                                    "union",
                                                    "window",
                                                    "sliding_window",
                                                    "session_window",
                                                    "running_aggregate",
                                                    "deduplicate",
                                                    "join",
                                                    "interval_join",
                                                    "window_join",
                                                    "temporal_join"};

bool is_keyed(const VertexSpec& vertex) { return engine::type_of_vertex(vertex).keyed; }
bool is_join(const VertexSpec& vertex) { return engine::type_of_vertex(vertex).two_inputs; }

uint32_t columns_for(ByteSize row) {
  const uint64_t slots = (row.bytes + sizeof(int64_t) - 1) / sizeof(int64_t);
  return static_cast<uint32_t>(std::clamp<uint64_t>(slots, engine::row_slots(0), 60'000) - engine::row_slots(0));
}

class TopologyBuilder {
 public:
  TopologyBuilder(const engine::JobSpec& job, const StreamsConfig& config, uint32_t first_internal_topic,
                  const engine::InputTopics& input_topics)
      : job_(job),
        config_(config),
        input_topics_(input_topics),
        plan_(engine::make_plan(job)),
        next_topic_(first_internal_topic),
        vertices_(job.vertices.size()) {
    CHECK(engine::bind_schemas(job_).empty());
  }

  Topology build() {
    for (const engine::ChainPlan& chain : plan_.chains)
      for (const uint32_t vertex : chain.vertices) classify(vertex, chain.parallelism);
    for (const uint32_t vertex : order_) place(vertex);
    for (const uint32_t vertex : order_) connect(vertex);
    for (Subtopology& subtopology : topology_.subtopologies) {
      subtopology.first_task = topology_.tasks + 1;
      topology_.tasks += subtopology.initial_tasks;
      add_changelogs(subtopology);
    }
    for (Subtopology& subtopology : topology_.subtopologies) {
      subtopology.first_added_task = topology_.tasks + 1;
      topology_.tasks += subtopology.tasks - subtopology.initial_tasks;
    }
    // The changelog rows have the padding.
    for (VertexSpec& vertex : job_.vertices)
      std::erase_if(vertex.settings, [](const Setting& setting) { return setting.key == "entry_size"; });
    topology_.job = std::move(job_);
    topology_.order = order_;
    return std::move(topology_);
  }

 private:
  struct Vertex {
    std::vector<uint32_t> inputs;
    uint32_t partitions = 0;         ///< of its output, before any are added
    uint32_t root = 0;               ///< union-find of the vertices that run in one task
    std::vector<bool> repartitions;  ///< by input
    bool by_key = false;             ///< its output is partitioned by key
    Duration out_of_order;
    uint32_t subtopology = 0;
    uint32_t node = 0;                 ///< in Subtopology::operators; of a source: in Subtopology::inputs
    std::array<uint32_t, 2> topics{};  ///< the repartition topic of each side, in Subtopology::inputs
  };

  uint32_t root_of(uint32_t vertex) const {
    while (vertices_[vertex].root != vertex) vertex = vertices_[vertex].root;
    return vertex;
  }

  const engine::TopicPlan& topic_of(uint32_t vertex) const {
    return *ranges::find(plan_.topics, job_.vertices[vertex].name, &engine::TopicPlan::vertex);
  }

  void classify(uint32_t number, uint32_t parallelism) {
    const VertexSpec& spec = job_.vertices[number];
    Vertex& vertex = vertices_[number];
    order_.push_back(number);
    vertex.root = number;
    if (spec.kind == VertexKind::kSource) {
      const auto settings = engine::source_settings(spec);
      vertex.out_of_order = settings.out_of_order;
      vertex.partitions = topic_of(number).partitions;
      vertex.by_key = settings.may_be_by_key() || counts_of(number).last() == 1;
      return;
    }
    for (const std::string& name : spec.inputs) {
      vertex.inputs.push_back(job_.index_of(name));
      const Vertex& from = vertices_[vertex.inputs.back()];
      vertex.out_of_order = std::max(vertex.out_of_order, from.out_of_order);
      if (from.by_key || !is_join(spec)) vertex.partitions = std::max(vertex.partitions, from.partitions);
    }
    const auto copartitioned = [&](uint32_t input) {
      return vertices_[input].by_key && vertices_[input].partitions == vertex.partitions;
    };
    const bool arrives_by_key = ranges::all_of(vertex.inputs, copartitioned);
    for (const uint32_t input : vertex.inputs) {
      vertex.repartitions.push_back(is_keyed(spec) && !(is_join(spec) ? copartitioned(input) : arrives_by_key));
      if (!vertex.repartitions.back() && spec.kind != VertexKind::kSink) vertices_[root_of(input)].root = number;
    }
    if (repartitions_all(vertex)) vertex.partitions = parallelism;
    vertex.by_key = is_keyed(spec) || (arrives_by_key && !changes_key(spec, job_.decimals));
  }

  static bool repartitions_all(const Vertex& vertex) { return ranges::count(vertex.repartitions, false) == 0; }

  engine::PartitionCounts counts_of(uint32_t source) const {
    const auto known = input_topics_.find(topic_of(source).topic);
    return known != input_topics_.end() ? known->second : engine::PartitionCounts{topic_of(source).partitions};
  }

  TopicInput source_input(uint32_t number) {
    const auto settings = engine::source_settings(job_.vertices[number]);
    const engine::PartitionCounts counts = counts_of(number);
    const Duration interval = settings.discovery_interval.value_or(engine::kDefaultDiscoveryInterval);
    Duration& shortest = topology_.metadata_max_age;
    if (counts.grows() && interval != 0_s) shortest = shortest == 0_s ? interval : std::min(shortest, interval);
    return {.topic = topic_of(number).topic,
            .partitions = counts.last(),
            .vertex = number,
            .counts = counts,
            .reset = engine::offset_reset_of(settings.offset_reset, engine::OffsetReset::kEarliest)};
  }

  bool feeds_state(uint32_t number) const {
    return ranges::any_of(order_, [&](uint32_t reader) {
      return ranges::count(vertices_[reader].inputs, number) != 0 &&
             (is_keyed(job_.vertices[reader]) || feeds_state(reader));
    });
  }

  uint32_t add_topic(std::string name, uint32_t partitions, bool compacted) {
    topology_.internal_topics.push_back({next_topic_, std::move(name), partitions, compacted});
    return next_topic_++;
  }

  static uint32_t add_input(Subtopology& subtopology, TopicInput input) {
    subtopology.tasks = std::max(subtopology.tasks, input.partitions);
    subtopology.initial_tasks = std::max(subtopology.initial_tasks, input.counts.initial);
    subtopology.inputs.push_back(std::move(input));
    return static_cast<uint32_t>(subtopology.inputs.size() - 1);
  }

  void place(uint32_t number) {
    const VertexSpec& spec = job_.vertices[number];
    if (spec.kind == VertexKind::kSink) return;
    Vertex& vertex = vertices_[number];
    const auto [known, added] = subtopologies_.emplace(root_of(number), subtopologies_.size());
    if (added) topology_.subtopologies.emplace_back();
    vertex.subtopology = known->second;
    Subtopology& subtopology = topology_.subtopologies[vertex.subtopology];
    subtopology.vertices.push_back(number);
    if (spec.kind == VertexKind::kSource) {
      vertex.node = add_input(subtopology, source_input(number));
      return;
    }
    vertex.node = static_cast<uint32_t>(subtopology.operators.size());
    OperatorNode node = operator_node(number);
    for (uint32_t side = 0; side < (is_join(spec) ? 2 : 1); ++side) {
      if (!vertex.repartitions[side]) continue;
      const std::string name = spec.name + (!is_join(spec) ? "" : side == 0 ? "-left" : "-right") + "-repartition";
      vertex.topics[side] = add_input(subtopology, {.topic = add_topic(name, vertex.partitions, false),
                                                    .partitions = vertex.partitions,
                                                    .vertex = number,
                                                    .edges = {{Edge::kOperator, vertex.node, side}}});
      node.inputs.push_back(vertex.topics[side]);
    }
    subtopology.has_cache |= node.cached;
    subtopology.has_uncached_state |= node.kind != OperatorNode::kStateless && !node.cached;
    subtopology.operators.push_back(std::move(node));
  }

  OperatorNode operator_node(uint32_t number) const {
    const VertexSpec& spec = job_.vertices[number];
    OperatorNode node{.vertex = number, .grace = vertices_[number].out_of_order + config_.grace};
    if (!is_keyed(spec)) return node;
    if (is_join(spec)) {
      const engine::JoinLayout layout = engine::join_layout(spec, job_.decimals).value();
      const auto settings = engine::settings_from<engine::JoinSettings>(spec);
      node.kind = spec.type == "interval_join" ? OperatorNode::kStreamJoin : OperatorNode::kShared;
      node.entry_widths = {layout.left_width, layout.right_width};
      node.entry_bytes = settings.entry_size.bytes;
      node.sorted_by_time = spec.type != "join" || settings.ttl != 0_s;
    } else if (spec.type == "deduplicate") {
      node.kind = OperatorNode::kShared;
      node.entry_widths = {0};
      node.entry_bytes = engine::settings_from<engine::DeduplicateSettings>(spec).entry_size.bytes;
    } else {
      const auto settings = engine::settings_from<engine::AggregateSettings>(spec);
      const bool windowed = engine::window_length(spec) != 0_s;
      node.kind = OperatorNode::kAggregate;
      node.entry_widths = {engine::Accumulators(spec.input_schema(0, job_.decimals), settings, windowed).entry_width()};
      node.entry_bytes = settings.entry_size.bytes;
      node.sorted_by_time = windowed;
      node.emits_updates = !windowed || (config_.emit == "updates" && !feeds_state(number));
      node.cached = config_.caches();
      node.grace = node.grace + settings.allowed_lateness;
    }
    node.entry_bytes = std::max<uint64_t>(node.entry_bytes, engine::row_bytes(std::ranges::max(node.entry_widths)));
    return node;
  }

  void connect(uint32_t number) {
    const VertexSpec& spec = job_.vertices[number];
    const Vertex& vertex = vertices_[number];
    for (uint32_t place = 0; place < vertex.inputs.size(); ++place) {
      const Vertex& from = vertices_[vertex.inputs[place]];
      Subtopology& upstream = topology_.subtopologies[from.subtopology];
      const bool source = from.inputs.empty();
      const uint32_t side = is_join(spec) ? place : 0;
      std::vector<Edge>& edges = source ? upstream.inputs[from.node].edges : upstream.operators[from.node].edges;
      if (spec.kind == VertexKind::kSink) {
        upstream.vertices.insert(upstream.vertices.begin(), number);
        edges.push_back({Edge::kSink, topic_of(number).topic, 0, topic_of(number).partitions});
      } else if (vertex.repartitions[place]) {
        TopicInput& input = topology_.subtopologies[vertex.subtopology].inputs[vertex.topics[side]];
        edges.push_back({Edge::kRepartition, input.topic, place, input.partitions});
        input.writers += upstream.tasks;
        if (spec.parallelism == 0 && repartitions_all(vertex)) input.sized_by.push_back(from.subtopology);
      } else {
        edges.push_back({Edge::kOperator, vertex.node, side});
        std::vector<uint32_t>& reaching = upstream.operators[vertex.node].inputs;
        for (const uint32_t input : source ? std::vector{from.node} : upstream.operators[from.node].inputs)
          if (ranges::find(reaching, input) == reaching.end())
            reaching.push_back(input);
          else
            upstream.branches_rejoin = true;
      }
    }
  }

  void add_changelogs(Subtopology& subtopology) {
    uint32_t width = 0;
    uint32_t used = 0;
    std::string name;
    for (const OperatorNode& node : subtopology.operators) {
      if (node.entry_widths.empty()) continue;
      const auto slots = static_cast<uint32_t>(engine::row_slots(std::ranges::max(node.entry_widths)));
      used = std::max(used, kEntryColumn + slots);
      width = std::max({width, used, columns_for({node.entry_bytes})});
      if (name.empty()) name = job_.vertices[node.vertex].name;
    }
    subtopology.has_operator_state = width != 0;
    if (subtopology.has_operator_state)
      subtopology.changelogs.push_back({add_topic(name + "-changelog", subtopology.tasks, true), width, used});
    const auto source = ranges::find_if(subtopology.inputs, &TopicInput::is_source);
    subtopology.has_preloaded_store = config_.preload.entries != 0 && source != subtopology.inputs.end();
    if (subtopology.has_preloaded_store)
      subtopology.changelogs.push_back(
          {add_topic(job_.vertices[source->vertex].name + "-changelog", subtopology.tasks, true),
           std::max(1u, columns_for(config_.preload.entry_size)), 1});
    for (Changelog& changelog : subtopology.changelogs) changelog.record_bytes = engine::row_bytes(changelog.width);
  }

  engine::JobSpec job_;
  const StreamsConfig& config_;
  const engine::InputTopics& input_topics_;
  engine::Plan plan_;
  uint32_t next_topic_;
  std::vector<Vertex> vertices_;
  std::vector<uint32_t> order_;                 ///< topological
  std::map<uint32_t, uint32_t> subtopologies_;  ///< by root
  Topology topology_;
};

}  // namespace

bool changes_key(const VertexSpec& vertex, int decimals) {
  if (vertex.type != "key_by" && vertex.type != "compute" && vertex.type != "select") return false;
  return !engine::projection_of(vertex, vertex.input_schema(0, decimals)).value().key_slots.empty();
}

uint32_t Subtopology::tasks_at(Time metadata) const {
  uint32_t most = 0;
  for (const TopicInput& input : inputs) most = std::max(most, input.counts.at(metadata));
  return most;
}

uint32_t Subtopology::partition_of(TaskId task) const {
  if (task >= first_added_task) return initial_tasks + (task - first_added_task);
  return task >= first_task && task < first_task + initial_tasks ? task - first_task : tasks;
}

const OperatorNode* Topology::node_of(uint32_t vertex) const {
  for (const Subtopology& subtopology : subtopologies)
    for (const OperatorNode& node : subtopology.operators)
      if (node.vertex == vertex) return &node;
  return nullptr;
}

bool Topology::has_cache() const { return ranges::any_of(subtopologies, &Subtopology::has_cache); }

bool Topology::repartitions() const { return !ranges::all_of(internal_topics, &engine::InternalTopic::compacted); }

std::vector<TaskId> Topology::unknown_tasks(Time metadata) const {
  std::vector<TaskId> unknown;
  for (const Subtopology& subtopology : subtopologies)
    for (uint32_t partition = subtopology.tasks_at(metadata); partition < subtopology.tasks; ++partition)
      unknown.push_back(subtopology.first_added_task + (partition - subtopology.initial_tasks));
  return unknown;
}

std::optional<uint32_t> Topology::outgrown_topic(Time metadata) const {
  for (const Subtopology& subtopology : subtopologies) {
    if (!subtopology.changelogs.empty() && subtopology.has_grown(metadata)) return subtopology.changelogs.front().topic;
    for (const TopicInput& input : subtopology.inputs)
      for (const uint32_t writer : input.sized_by)
        if (subtopologies[writer].has_grown(metadata)) return input.topic;
  }
  return {};
}

const Subtopology& Topology::subtopology_of(TaskId task) const {
  CHECK(task >= 1 && task <= tasks, "task {} of {}", task, tasks);
  return *ranges::find_if(subtopologies, [&](const Subtopology& each) { return each.partition_of(task) < each.tasks; });
}

std::vector<engine::PartitionId> Topology::changelogs_of(TaskId task) const {
  std::vector<engine::PartitionId> partitions;
  for (const Changelog& changelog : subtopology_of(task).changelogs)
    partitions.push_back({changelog.topic, partition_of(task)});
  return partitions;
}

std::vector<std::string> Topology::names_of(TaskId task) const {
  const Subtopology& subtopology = subtopology_of(task);
  std::vector<std::string> names;
  for (const uint32_t number : subtopology.vertices) {
    const VertexSpec& vertex = job.vertices[number];
    names.push_back(vertex.name);
    // Other systems have `parallelism` instances of an operator, and one scenario serves them all.
    for (uint32_t more = partition_of(task) + subtopology.tasks;
         vertex.kind == VertexKind::kOperator && more < vertex.parallelism; more += subtopology.tasks)
      names.push_back(fmt::format("{}/{}", vertex.name, more));
    names.push_back(fmt::format("{}/{}", vertex.name, partition_of(task)));
  }
  return names;
}

std::string Topology::name_of(TaskId task) const {
  return fmt::format("{}_{}", &subtopology_of(task) - subtopologies.data(), partition_of(task));
}

std::optional<std::string> refusal_of(const VertexSpec& vertex, const StreamsConfig& config) {
  if (vertex.kind == VertexKind::kSource) {
    if (!engine::source_settings(vertex).captures_changes()) return {};
    return "Kafka Streams reads only topics, so a source cannot have `cdc`";
  }
  if (vertex.kind == VertexKind::kSink) {
    const engine::SinkMode mode = engine::sink_settings(vertex).mode;
    if (mode == engine::SinkMode::kUpsert)
      return "Kafka Streams writes only topics, so a sink cannot have `mode: upsert`";
    if (mode == engine::SinkMode::kPlain && config.exactly_once())
      return "under exactly_once_v2 all sinks write in transactions, so a sink cannot have `mode: plain`";
    return {};
  }
  if (ranges::count(kSupportedOperators, std::string_view(vertex.type)) != 0) return {};
  return fmt::format("Kafka Streams has no operator `{}`; it runs {}", vertex.type,
                     fmt::join(kSupportedOperators, ", "));
}

Topology make_topology(const engine::JobSpec& job, const StreamsConfig& config, uint32_t first_internal_topic,
                       const engine::InputTopics& input_topics) {
  return TopologyBuilder(job, config, first_internal_topic, input_topics).build();
}

}  // namespace wavetank::kafka_streams
