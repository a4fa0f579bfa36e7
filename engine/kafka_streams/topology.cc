// Where a job needs repartition topics, and the connected parts that remain between them.
#include "engine/kafka_streams/topology.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "engine/job/plan.h"
#include "engine/operators/accumulators.h"
#include "engine/operators/log_sink.h"
#include "engine/operators/projection.h"
#include "env/check.h"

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
                                                    "join",
                                                    "interval_join",
                                                    "window_join",
                                                    "temporal_join"};

bool is_keyed(const VertexSpec& vertex) { return engine::type_of_vertex(vertex).keyed; }
bool is_join(const VertexSpec& vertex) { return engine::type_of_vertex(vertex).two_inputs; }

bool changes_key(const VertexSpec& vertex, int decimals) {
  if (vertex.type != "key_by" && vertex.type != "compute" && vertex.type != "select") return false;
  return !engine::projection_of(vertex, vertex.input_schema(0, decimals)).value().key_slots.empty();
}

uint32_t columns_for(ByteSize row) {
  const uint64_t slots = (row.bytes + sizeof(int64_t) - 1) / sizeof(int64_t);
  return static_cast<uint32_t>(std::clamp<uint64_t>(slots, engine::row_slots(0), 60'000) - engine::row_slots(0));
}

class TopologyBuilder {
 public:
  TopologyBuilder(const engine::JobSpec& job, const StreamsConfig& config, uint32_t first_internal_topic)
      : job_(job),
        config_(config),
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
      topology_.tasks += subtopology.tasks;
      add_changelogs(subtopology);
    }
    topology_.job = with_keyed_state(job_);
    return std::move(topology_);
  }

 private:
  struct Vertex {
    std::vector<uint32_t> inputs;
    uint32_t parallelism = 0;
    uint32_t root = 0;  ///< union-find of the vertices that run in one task
    bool repartitions = false;
    bool by_key = false;  ///< its output is partitioned by key
    Duration out_of_order;
    uint32_t subtopology = 0;
    uint32_t node = 0;         ///< in Subtopology::operators; of a source: in Subtopology::inputs
    uint32_t first_input = 0;  ///< its first repartition topic, in Subtopology::inputs
  };

  uint32_t root_of(uint32_t vertex) const {
    while (vertices_[vertex].root != vertex) vertex = vertices_[vertex].root;
    return vertex;
  }

  const engine::TopicPlan& topic_of(uint32_t vertex) const {
    return *std::ranges::find(plan_.topics, job_.vertices[vertex].name, &engine::TopicPlan::vertex);
  }

  void classify(uint32_t number, uint32_t parallelism) {
    const VertexSpec& spec = job_.vertices[number];
    Vertex& vertex = vertices_[number];
    order_.push_back(number);
    vertex.root = number;
    vertex.parallelism = parallelism;
    if (spec.kind == VertexKind::kSource)
      vertex.out_of_order = engine::settings_from<engine::LogSourceSettings>(spec).out_of_order;
    for (const std::string& name : spec.inputs) {
      const auto input = std::ranges::find(job_.vertices, name, &VertexSpec::name) - job_.vertices.begin();
      vertex.inputs.push_back(static_cast<uint32_t>(input));
      vertex.out_of_order = std::max(vertex.out_of_order, vertices_[vertex.inputs.back()].out_of_order);
    }
    const bool arrives_by_key = vertex.inputs.size() == 1 && vertices_[vertex.inputs[0]].by_key &&
                                vertices_[vertex.inputs[0]].parallelism == parallelism;
    vertex.repartitions = is_keyed(spec) && !arrives_by_key;
    vertex.by_key = is_keyed(spec) || (arrives_by_key && !changes_key(spec, job_.decimals));
    if (vertex.repartitions || spec.kind == VertexKind::kSink) return;
    for (const uint32_t input : vertex.inputs) vertices_[root_of(input)].root = number;
  }

  uint32_t add_topic(std::string name, uint32_t partitions, bool compacted) {
    topology_.internal_topics.push_back({next_topic_, std::move(name), partitions, compacted});
    return next_topic_++;
  }

  static uint32_t add_input(Subtopology& subtopology, TopicInput input) {
    subtopology.tasks = std::max(subtopology.tasks, input.partitions);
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
      vertex.node = add_input(subtopology, {topic_of(number).topic, topic_of(number).partitions, number});
      return;
    }
    vertex.node = static_cast<uint32_t>(subtopology.operators.size());
    vertex.first_input = static_cast<uint32_t>(subtopology.inputs.size());
    OperatorNode node = operator_node(number);
    for (uint32_t side = 0; vertex.repartitions && side < (is_join(spec) ? 2 : 1); ++side) {
      const std::string name = spec.name + (!is_join(spec) ? "" : side == 0 ? "-left" : "-right") + "-repartition";
      node.inputs.push_back(add_input(subtopology, {.topic = add_topic(name, vertex.parallelism, false),
                                                    .partitions = vertex.parallelism,
                                                    .vertex = number,
                                                    .side = side,
                                                    .edges = {{Edge::kOperator, vertex.node, side}}}));
    }
    subtopology.has_join |= is_join(spec);
    subtopology.operators.push_back(std::move(node));
  }

  OperatorNode operator_node(uint32_t number) const {
    const VertexSpec& spec = job_.vertices[number];
    OperatorNode node{.vertex = number, .grace = vertices_[number].out_of_order + config_.grace};
    if (is_join(spec)) {
      const engine::JoinLayout layout = engine::join_layout(spec, job_.decimals).value();
      node.entry_widths = {layout.left_width, layout.right_width};
      node.sorted_by_time = spec.type != "join" || engine::settings_from<engine::JoinSettings>(spec).ttl != 0_s;
    } else if (is_keyed(spec)) {
      const engine::Accumulators accumulators(spec.input_schema(0, job_.decimals),
                                              engine::settings_from<engine::AggregateSettings>(spec),
                                              spec.type != "running_aggregate");
      node.entry_widths = {accumulators.entry_width()};
    }
    return node;
  }

  void connect(uint32_t number) {
    const VertexSpec& spec = job_.vertices[number];
    const Vertex& vertex = vertices_[number];
    for (uint32_t place = 0; place < vertex.inputs.size(); ++place) {
      const Vertex& from = vertices_[vertex.inputs[place]];
      Subtopology& upstream = topology_.subtopologies[from.subtopology];
      const bool source = from.inputs.empty();
      std::vector<Edge>& edges = source ? upstream.inputs[from.node].edges : upstream.operators[from.node].edges;
      if (spec.kind == VertexKind::kSink) {
        upstream.vertices.insert(upstream.vertices.begin(), number);
        edges.push_back({Edge::kSink, topic_of(number).topic, 0, topic_of(number).partitions});
      } else if (vertex.repartitions) {
        TopicInput& input =
            topology_.subtopologies[vertex.subtopology].inputs[vertex.first_input + (is_join(spec) ? place : 0)];
        edges.push_back({Edge::kRepartition, input.topic, place, input.partitions});
        input.writers += upstream.tasks;
      } else {
        edges.push_back({Edge::kOperator, vertex.node});
        std::vector<uint32_t>& reaching = upstream.operators[vertex.node].inputs;
        for (const uint32_t input : source ? std::vector{from.node} : upstream.operators[from.node].inputs)
          if (std::ranges::find(reaching, input) == reaching.end()) reaching.push_back(input);
      }
    }
  }

  void add_changelogs(Subtopology& subtopology) {
    uint32_t width = 0;
    std::string name;
    for (const OperatorNode& node : subtopology.operators) {
      if (node.entry_widths.empty()) continue;
      const VertexSpec& spec = job_.vertices[node.vertex];
      const ByteSize entry = is_join(spec) ? engine::settings_from<engine::JoinSettings>(spec).entry_size
                                           : engine::settings_from<engine::AggregateSettings>(spec).entry_size;
      const auto slots = static_cast<uint32_t>(engine::row_slots(std::ranges::max(node.entry_widths)));
      width = std::max({width, kEntryColumn + slots, columns_for(entry)});
      if (name.empty()) name = spec.name;
    }
    subtopology.has_operator_state = width != 0;
    if (subtopology.has_operator_state)
      subtopology.changelogs.push_back({add_topic(name + "-changelog", subtopology.tasks, true), width});
    const auto source = std::ranges::find_if(subtopology.inputs, &TopicInput::is_source);
    subtopology.has_preloaded_store = config_.preload.entries != 0 && source != subtopology.inputs.end();
    if (subtopology.has_preloaded_store)
      subtopology.changelogs.push_back(
          {add_topic(job_.vertices[source->vertex].name + "-changelog", subtopology.tasks, true),
           std::max(1u, columns_for(config_.preload.entry_size))});
  }

  engine::JobSpec job_;
  const StreamsConfig& config_;
  engine::Plan plan_;
  uint32_t next_topic_;
  std::vector<Vertex> vertices_;
  std::vector<uint32_t> order_;                 ///< topological
  std::map<uint32_t, uint32_t> subtopologies_;  ///< by root
  Topology topology_;
};

}  // namespace

const Subtopology& Topology::subtopology_of(TaskId task) const {
  CHECK(task >= 1 && task <= tasks, "task {} of {}", task, tasks);
  return *(std::ranges::upper_bound(subtopologies, task, {}, &Subtopology::first_task) - 1);
}

std::vector<engine::PartitionId> Topology::changelogs_of(TaskId task) const {
  std::vector<engine::PartitionId> partitions;
  for (const Changelog& changelog : subtopology_of(task).changelogs)
    partitions.push_back({changelog.topic, partition_of(task)});
  return partitions;
}

std::vector<std::string> Topology::names_of(TaskId task) const {
  std::vector<std::string> names;
  for (const uint32_t vertex : subtopology_of(task).vertices) {
    names.push_back(job.vertices[vertex].name);
    names.push_back(fmt::format("{}/{}", job.vertices[vertex].name, partition_of(task)));
  }
  return names;
}

std::string Topology::name_of(TaskId task) const {
  return fmt::format("{}_{}", &subtopology_of(task) - subtopologies.data(), partition_of(task));
}

std::optional<std::string> refusal_of(const VertexSpec& vertex, const StreamsConfig& config) {
  if (vertex.kind == VertexKind::kSource) {
    if (!engine::settings_from<engine::LogSourceSettings>(vertex).captures_changes()) return {};
    return "Kafka Streams reads only topics, so a source cannot have `cdc`";
  }
  if (vertex.kind == VertexKind::kSink) {
    const std::string mode = engine::sink_settings(vertex).mode;
    if (mode == "upsert") return "Kafka Streams writes only topics, so a sink cannot have `mode: upsert`";
    if (mode == "plain" && config.exactly_once())
      return "under exactly_once_v2 all sinks write in transactions, so a sink cannot have `mode: plain`";
    return {};
  }
  if (std::ranges::count(kSupportedOperators, std::string_view(vertex.type)) != 0) return {};
  return fmt::format("Kafka Streams has no operator `{}`; it runs {}", vertex.type,
                     fmt::join(kSupportedOperators, ", "));
}

engine::JobSpec with_keyed_state(engine::JobSpec job) {
  for (VertexSpec& vertex : job.vertices) {
    if (!is_keyed(vertex)) continue;
    // Any entry size selects the general implementation of tumbling windows.
    std::erase_if(vertex.settings, [](const Setting& setting) { return setting.key == "entry_size"; });
    vertex.settings.push_back({"entry_size", {"1B"}});
  }
  return job;
}

Topology make_topology(const engine::JobSpec& job, const StreamsConfig& config, uint32_t first_internal_topic) {
  return TopologyBuilder(job, config, first_internal_topic).build();
}

}  // namespace wavetank::kafka_streams
