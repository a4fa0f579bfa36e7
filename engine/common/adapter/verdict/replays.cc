// Following the traces of tasks back from the last attempt.
#include "engine/common/adapter/verdict/replays.h"

#include <algorithm>
#include <functional>

#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/plain_sink.h"
#include "engine/common/oracle/reference/ways.h"

namespace wavetank::adapter {
namespace {

/// Nothing unless the task has a sink without transactions.
std::optional<uint64_t> plain_producer_of(const Deployment& deployment, const engine::ReplayTrace& trace) {
  const engine::TaskPlan& task = deployment.plan.task(trace.task());
  const engine::VertexSpec& last = deployment.job.vertices[deployment.plan.chains[task.chain].vertices.back()];
  if (last.kind != engine::VertexKind::kSink || engine::is_transactional(last)) return std::nullopt;
  return engine::plain_producer(engine::sink_producer(last.name, task.subtask), trace.attempt());
}

}  // namespace

Replays::Replays(const Deployment& deployment, uint64_t checkpoint) : deployment_(deployment) {
  std::map<uint32_t, std::vector<const engine::ReplayTrace*>, std::greater<>> attempts;
  for (const engine::ReplayTrace& trace : deployment.arrivals.replays) attempts[trace.attempt()].push_back(&trace);
  std::optional<uint64_t> until;
  if (checkpoint != 0) until = checkpoint;
  std::map<uint32_t, uint64_t> task_until;  // in its place, for tasks that a surviving region attempt restored
  for (const auto& [attempt, traces] : attempts) {
    bool survives = false;
    for (const engine::ReplayTrace* trace : traces) {
      const auto own = task_until.find(trace->task());
      if (!take_until(*trace, own == task_until.end() ? until : own->second)) continue;
      survives = true;
      task_until[trace->task()] = trace->restored();
    }
    // A job attempt also counts if region attempts have replaced all its tasks before it took a checkpoint.
    if (traces.front()->regional() || (!survives && task_until.empty())) continue;
    until = traces.front()->restored();
    task_until.clear();
  }
}

/// False if nothing of the trace survives. Without a checkpoint, all of it does.
bool Replays::take_until(const engine::ReplayTrace& trace, std::optional<uint64_t> checkpoint) {
  uint64_t written = checkpoint ? 0 : UINT64_MAX;
  const auto snapshot = trace.snapshots().find(checkpoint.value_or(0));
  if (snapshot != trace.snapshots().end()) {
    written = snapshot->second.written;
    add(trace, snapshot->second);
  }
  if (const std::optional<uint64_t> producer = plain_producer_of(deployment_, trace))
    surviving_records_[*producer] = std::max(surviving_records_[*producer], written);
  return !checkpoint || snapshot != trace.snapshots().end();
}

void Replays::add(const engine::ReplayTrace& trace, const engine::ReplayTrace::Snapshot& snapshot) {
  const uint32_t vertex = deployment_.plan.chains[deployment_.plan.task(trace.task()).chain].vertices.front();
  for (const engine::ReplayTrace::Overtaking& overtaking : snapshot.overtaking)
    if (overtaking.lane == engine::Lane::kResults)
      extra_.push_back({vertex, overtaking.input, overtaking.rows});
    else
      side_rows_.push_back({vertex, &overtaking});
}

uint64_t Replays::ways(uint32_t vertex, const std::string& sink) const {
  const std::string& name = deployment_.job.vertices[vertex].name;
  return name == sink ? 1 : oracle::ways_to(deployment_.job, sink)[name];
}

uint64_t Replays::reprocessed_before(const std::string& sink) const {
  std::map<uint32_t, uint64_t> by_vertex;
  for (const oracle::ExtraInput& extra : extra_) by_vertex[extra.vertex] += extra.rows.size();
  uint64_t records = 0;
  for (const auto& [vertex, count] : by_vertex) records += ways(vertex, sink) == 0 ? 0 : count;
  return records;
}

oracle::Records Replays::overtaking_side_output(const std::string& sink, engine::Lane lane) const {
  oracle::Records copies;
  for (const auto& [vertex, overtaking] : side_rows_)
    if (overtaking->lane == lane)
      for (uint64_t way = ways(vertex, sink); way > 0; --way) engine::append_folded(overtaking->rows, copies);
  return copies;
}

/// A sink flushes at each barrier, so no run crosses the end of what survives.
std::vector<ReadRun> Replays::surviving_runs(const ReadPartition& partition) const {
  std::map<uint64_t, uint64_t> left = surviving_records_;
  std::vector<ReadRun> runs;
  for (const ReadRun& read : partition.runs) {
    const auto records = left.find(read.run.producer);
    if (records != left.end() && records->second == 0) continue;
    if (records != left.end()) records->second -= std::min<uint64_t>(records->second, read.run.count);
    runs.push_back(read);
  }
  return runs;
}

}  // namespace wavetank::adapter
