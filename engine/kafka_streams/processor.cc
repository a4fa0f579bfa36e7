// Depth-first processing, stream time, and the end of the input.
#include "engine/kafka_streams/processor.h"

#include <algorithm>

#include "env/check.h"

namespace wavetank::kafka_streams {
namespace {

int64_t before_grace(int64_t stream_time_ns, Duration grace) {
  return stream_time_ns < engine::kNoWatermark + grace.ns ? engine::kNoWatermark : stream_time_ns - grace.ns;
}

}  // namespace

Processor::Processor(const Application& application, TaskId task, LocalStore* store, Send send)
    : application_(application),
      subtopology_(application.topology.subtopology_of(task)),
      task_(task),
      send_(std::move(send)),
      progress_(subtopology_.inputs.size()),
      sealed_(subtopology_.inputs.size()),
      least_grace_{INT64_MAX} {
  const engine::JobSpec& job = application.topology.job;
  for (const OperatorNode& spec : subtopology_.operators) {
    nodes_.push_back({&spec, engine::Chain({job.vertices[spec.vertex]}, {spec.vertex}, job.decimals)});
    if (!spec.entry_widths.empty()) least_grace_ = std::min(least_grace_, spec.grace);
  }
  if (store != nullptr) restore(*store);
}

void Processor::restore(LocalStore& store) {
  const RestoredOperators restored = store_.emplace(subtopology_, store).restore();
  progress_ = restored.inputs;
  restored_whole_ = restored.whole;
  const auto vertices = static_cast<uint32_t>(application_.topology.job.vertices.size());
  for (size_t index = 0; index < nodes_.size(); ++index) {
    Node& node = nodes_[index];
    if (node.spec->entry_widths.empty()) continue;
    node.watermark_ns = watermark_of(node);
    CHECK(node.chain.restore({restored.snapshot(index, node.watermark_ns)}, {0, 1, 1}).has_value());
    node.chain.track_changes();
    node.attempt = &application_.witness->begin(task_ * vertices + node.spec->vertex, restored.flush, node.chain);
  }
}

void Processor::start() {
  for (uint32_t input = 0; input < progress_.size(); ++input)
    if (subtopology_.inputs[input].is_source() && ended(input)) seal(input);
  advance();
}

bool Processor::ended(uint32_t input) const {
  const TopicInput& spec = subtopology_.inputs[input];
  if (task_ - subtopology_.first_task >= spec.partitions) return true;
  return spec.is_source() ? sealed_[input] : progress_[input].ended_writers.size() == spec.writers;
}

int64_t Processor::watermark_of(const Node& node) const {
  int64_t stream_time_ns = engine::kNoWatermark;
  bool all_ended = true;
  for (const uint32_t input : node.spec->inputs) {
    stream_time_ns = std::max(stream_time_ns, progress_[input].stream_time_ns);
    all_ended = all_ended && ended(input);
  }
  return all_ended ? engine::kFinalWatermark : before_grace(stream_time_ns, node.spec->grace);
}

CpuTime Processor::record_cost() const {
  CpuTime cost = application_.costs.per_record;
  for (const Node& node : nodes_)
    cost += node.chain.own_cost() + application_.costs.per_record * static_cast<int64_t>(node.chain.length());
  return cost * application_.weight.record;
}

void Processor::process(uint32_t input, engine::Lane lane, Batch rows) {
  const TopicInput& spec = subtopology_.inputs[input];
  spent_ += (application_.costs.per_record * static_cast<int64_t>(rows.size()) +
             application_.costs.per_byte_serialised * static_cast<int64_t>(rows.size_bytes())) *
            application_.weight.record;
  if (lane == kEndLane) {
    for (const Record& marker : rows) progress_[input].ended_writers.insert(marker.key);
  } else if (spec.is_source()) {
    forward(spec.edges, rows);
  } else {
    // Any of these rows may be a duplicate. The adapter removes those that the reference expects.
    nodes_[spec.edges.front().target].attempt->note_reprocessed(spec.vertex, spec.side, rows);
    process_in_time_order(input, rows);
  }
  if (lane == kEndLane || !spec.is_source()) advance();
}

/// Stream time advances with each record, but only a record behind the watermark can notice that within a batch.
void Processor::process_in_time_order(uint32_t input, Batch rows) {
  const std::vector<Edge>& edges = subtopology_.inputs[input].edges;
  int64_t& stream_time_ns = progress_[input].stream_time_ns;
  int64_t advanced_to_ns = stream_time_ns;
  size_t first = 0;
  for (size_t i = 0; i < rows.size(); ++i) {
    const int64_t time_ns = rows[i].time_ns;
    if (stream_time_ns > advanced_to_ns && time_ns <= before_grace(stream_time_ns, least_grace_)) {
      forward(edges, rows.subspan(first, i - first));
      advance();
      advanced_to_ns = stream_time_ns;
      first = i;
    }
    stream_time_ns = std::max(stream_time_ns, time_ns);
  }
  forward(edges, rows.subspan(first));
}

void Processor::seal(uint32_t input) {
  sealed_[input] = true;
  announce_end(subtopology_.inputs[input].edges);
  advance();
}

void Processor::advance() {
  for (Node& node : nodes_) {
    const int64_t watermark_ns = watermark_of(node);
    if (node.attempt != nullptr && watermark_ns > node.watermark_ns) {
      node.watermark_ns = watermark_ns;
      for (bool all = false; !all; forward_results(node)) all = node.chain.advance(watermark_ns);
    }
    if (watermark_ns == engine::kFinalWatermark && !std::exchange(node.announced_end, true))
      announce_end(node.spec->edges);
  }
}

void Processor::forward(const std::vector<Edge>& edges, Batch rows) {
  if (rows.empty()) return;
  for (const Edge& edge : edges) {
    if (edge.kind != Edge::kOperator) {
      partition_by_key(edge, rows);
      continue;
    }
    Node& node = nodes_[edge.target];
    node.chain.process(engine::Lane::kResults, rows, edge.side);
    const auto at_default_cost = static_cast<int64_t>(rows.size() * node.chain.length());
    spent_ += (node.chain.take_spent() + application_.costs.per_record * at_default_cost) * application_.weight.record;
    forward_results(node);
  }
}

void Processor::forward_results(Node& node) {
  const engine::ChainOutput& out = node.chain.out();
  for (const engine::ChainOutput::Late& late : out.late) {
    if (dropped_.empty() || dropped_.back().vertex != node.spec->vertex) dropped_.push_back({node.spec->vertex});
    Dropped& dropped = dropped_.back();
    dropped.records += late.records.size();
    dropped.watermark_ns = node.watermark_ns;
    for (const Record& row : late.records) dropped.newest_ns = std::max(dropped.newest_ns, row.time_ns);
  }
  if (!out.late.empty()) node.attempt->note_late(out);
  forward(node.spec->edges, out.results);
  node.chain.clear();
}

void Processor::partition_by_key(const Edge& edge, Batch rows) {
  if (by_partition_.size() < edge.partitions) by_partition_.resize(edge.partitions);
  for (uint32_t partition = 0; partition < edge.partitions; ++partition) by_partition_[partition].reset(rows.width());
  for (const Record& row : rows) by_partition_[engine::key_group(row.key, edge.partitions)].push_row(row);
  for (uint32_t partition = 0; partition < edge.partitions; ++partition)
    if (!by_partition_[partition].empty())
      send_({edge.target, partition}, engine::Lane::kResults, by_partition_[partition]);
  if (edge.kind == Edge::kSink) output_rows_ += rows.size();
  spent_ +=
      application_.costs.per_byte_serialised * static_cast<int64_t>(rows.size_bytes()) * application_.weight.record;
}

void Processor::announce_end(const std::vector<Edge>& edges) {
  for (const Edge& edge : edges) {
    if (edge.kind != Edge::kRepartition) continue;
    const Record marker{.key = uint64_t{edge.side} << 32 | task_};
    for (uint32_t partition = 0; partition < edge.partitions; ++partition)
      send_({edge.target, partition}, kEndLane, Batch(&marker, 1, 0));
  }
}

Batch Processor::flush(uint64_t id) {
  for (size_t index = 0; index < nodes_.size(); ++index) {
    if (nodes_[index].attempt == nullptr) continue;
    store_->add_changes(index, nodes_[index].chain.take_changes().front());
    nodes_[index].attempt->save(id);
  }
  last_flush_ = id;
  const Batch rows = store_->flush(progress_, id);
  spent_ += application_.costs.per_snapshot_byte * static_cast<int64_t>(rows.size_bytes()) * application_.weight.state;
  return rows;
}

void Processor::committed() {
  for (Node& node : nodes_)
    if (node.attempt != nullptr) node.attempt->commit(last_flush_);
}

}  // namespace wavetank::kafka_streams
