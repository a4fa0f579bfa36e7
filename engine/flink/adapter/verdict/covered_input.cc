// From events to offsets, and from offsets to what output is due.
#include "engine/flink/adapter/verdict/covered_input.h"

#include <algorithm>
#include <utility>

#include "base/ranges.h"
#include "engine/common/adapter/spec/spec.h"
#include "engine/common/adapter/verdict/gathering.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/common/model/operators/registry.h"
#include "engine/common/oracle/reference/ways.h"
#include "engine/flink/model/roles/unaligned_events.h"

namespace wavetank::flink {
namespace {

using engine::EventKind;
using engine::PartitionId;

class CoveredInputs {
 public:
  void observe(const Event& event) {
    if (engine::flink::kSnapshotUnaligned.matches(event)) return in_flight(event.values[0], event.values[3]);
    const int64_t checkpoint = engine::checkpoint_of(event);
    switch (engine::kind_of(event)) {
      case EventKind::kSourceProgress: {
        const auto read = engine::read<engine::events::SourceProgress>(event);
        const PartitionId partition{static_cast<uint32_t>(read.topic), static_cast<uint32_t>(read.partition)};
        positions_[{event.attempt, read.task}][partition] = static_cast<uint64_t>(read.offset);
        break;
      }
      case EventKind::kSnapshotTaken:
        if (const auto task = positions_.find({event.attempt, engine::task_of(event)}); task != positions_.end())
          for (const auto& [partition, offset] : task->second) {
            taken_[checkpoint][partition] = offset;
            readers_[checkpoint][partition.topic].insert(engine::task_of(event));
          }
        break;
      case EventKind::kLookupsCheckpointed:
        in_flight(checkpoint, engine::read<engine::events::LookupsCheckpointed>(event).emitted);
        break;
      case EventKind::kCheckpointCompleted:
        if (event.phase == 0) complete(checkpoint, event.at);
        break;
      case EventKind::kJobDeploying:
        std::erase_if(covered_, [&](const CoveredInput& covered) { return covered.checkpoint > checkpoint; });
        // Its coordinator may have died before it could say that it was complete.
        if (checkpoint != 0) complete(checkpoint, event.at);
        break;
      case EventKind::kJobTakenOver:
        if (checkpoint != 0) complete(checkpoint, event.at);
        break;
      default:
        break;
    }
  }
  std::vector<CoveredInput> take() { return std::move(covered_); }

 private:
  /// A task's part of `checkpoint` holds records in flight, none of which came before the barriers of `passed`.
  void in_flight(int64_t checkpoint, int64_t passed) {
    emitted_[checkpoint] = std::min(emitted_[checkpoint].value_or(passed), passed);
  }

  void complete(int64_t checkpoint, Time at) {
    if (covered_.empty() || covered_.back().checkpoint < checkpoint)
      covered_.push_back({checkpoint, at, taken_[checkpoint], emitted_[checkpoint], readers_[checkpoint]});
  }

  using Offsets = std::map<PartitionId, uint64_t>;
  std::map<std::pair<uint32_t, int64_t>, Offsets> positions_;         // by attempt and task
  std::map<int64_t, Offsets> taken_;                                  // by checkpoint
  std::map<int64_t, std::optional<int64_t>> emitted_;                 // by checkpoint
  std::map<int64_t, std::map<uint32_t, std::set<int64_t>>> readers_;  // by checkpoint
  std::vector<CoveredInput> covered_;
};

/// Goes through the records of a source partition as far as one checkpoint after the other covers them.
class Prefix {
 public:
  explicit Prefix(const adapter::ReadPartition& partition) : runs_(partition.runs) {}

  void advance(uint64_t end) {
    for (; run_ < runs_.size() && runs_[run_].run.offset + place_ < end; ++run_, place_ = 0) {
      const adapter::ReadRun& read = runs_[run_];
      const size_t covered = std::min<uint64_t>(read.run.count, end - read.run.offset) - place_;
      for (const engine::Record& record : read.view(buffer_, place_, covered))
        latest_ns_ = std::max(latest_ns_, record.time_ns);
      place_ += covered;
      count_ += covered;
      if (place_ < read.run.count) return;
    }
  }
  uint64_t count() const { return count_; }
  /// The largest event time; INT64_MIN before the first record.
  int64_t latest_ns() const { return latest_ns_; }

 private:
  const std::vector<adapter::ReadRun>& runs_;
  engine::Rows buffer_;
  size_t run_ = 0;
  size_t place_ = 0;
  uint64_t count_ = 0;
  int64_t latest_ns_ = INT64_MIN;
};

/// The windows whose results come to a vertex without another window between them.
void add_last_windows(const engine::JobSpec& job, const std::string& name, std::set<std::string>& seen,
                      std::set<std::string>& windows) {
  if (!seen.insert(name).second) return;
  const auto vertex = ranges::find(job.vertices, name, &engine::VertexSpec::name);
  if (engine::window_length(*vertex) > 0_s)
    windows.insert(name);
  else
    for (const std::string& input : vertex->inputs) add_last_windows(job, input, seen, windows);
}

/// The largest number of channels that a record passes.
int64_t longest_path(const engine::Plan& plan) {
  std::vector<int64_t> depth(plan.chains.size());
  for (size_t round = 1; round < plan.chains.size(); ++round)
    for (const engine::EdgePlan& edge : plan.edges)
      depth[edge.to_chain] = std::max(depth[edge.to_chain], depth[edge.from_chain] + 1);
  return std::ranges::max(depth);
}

std::set<std::string> sources_before(const engine::JobSpec& job, const std::string& name) {
  std::set<std::string> sources;
  const std::map<std::string, uint64_t> before = oracle::ways_to(job, name);
  for (const engine::VertexSpec& vertex : job.sources())
    if (before.contains(vertex.name)) sources.insert(vertex.name);
  return sources;
}

}  // namespace

std::vector<CoveredInput> covered_inputs(const faults::History& history) {
  CoveredInputs inputs;
  for (size_t i = 0; i < history.size(); ++i) inputs.observe(history[i]);
  return inputs.take();
}

DueOutput::DueOutput(const adapter::Deployment& deployment, const std::string& sink,
                     const std::vector<CoveredInput>& covered, const oracle::WindowResults& windows)
    : deployment_(deployment), causes_(windows.causes), covered_(covered) {
  add_gates(sink, windows);
  for (const adapter::SourceInput& source : deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p) read(source, p);
}

void DueOutput::add_gates(const std::string& sink, const oracle::WindowResults& windows) {
  const engine::JobSpec& job = adapter::job_of(*deployment_.scenario);
  // A partition of which nothing is read yet holds a watermark back for good.
  const std::vector<std::optional<int64_t>> all_read(covered_.size(), INT64_MAX);
  if (!causes_.empty()) {
    windowed_ = true;
    for (const engine::VertexSpec& vertex : job.vertices) {
      if (vertex.name == sink) sink_ = static_cast<uint32_t>(gates_.size());
      gates_.push_back({sources_before(job, vertex.name), {}, all_read});
    }
    return;
  }
  std::set<std::string> seen;
  std::set<std::string> last;
  add_last_windows(job, sink, seen, last);
  windowed_ = !last.empty();
  gates_.push_back({sources_before(job, sink), {}, all_read});
  for (const std::string& window : last) {
    std::set<std::string> sources = sources_before(job, window);
    if (last.size() == 1 && sources == gates_.front().sources) return;
    gates_.push_back({std::move(sources), windows.rows.at(window), all_read});
    std::sort(gates_.back().results.begin(), gates_.back().results.end(), oracle::by_content);
  }
}

/// A record that had left one lookup or channel by an earlier checkpoint may still be in the next.
const CoveredInput* DueOutput::past_lookups(const CoveredInput& covered) const {
  const CoveredInput* passed = &covered;
  if (!passed->emitted) return passed;
  auto stages = ranges::count_if(deployment_.job.vertices, engine::is_lookup);
  if (adapter::engine_of(*deployment_.scenario).unaligned()) stages += longest_path(deployment_.plan);
  for (; stages > 0 && passed->emitted; --stages) {
    const auto later = std::ranges::upper_bound(covered_, *passed->emitted, {}, &CoveredInput::checkpoint);
    if (later == covered_.begin()) return nullptr;
    passed = &later[-1];
  }
  return passed;
}

bool DueOutput::lacks_partitions(const CoveredInput& covered, uint32_t topic) const {
  const auto readers = covered.readers.find(topic);
  if (readers == covered.readers.end() || adapter::engine_of(*deployment_.scenario).profile != "flink-2") return false;
  const engine::TaskPlan& task = deployment_.plan.task(static_cast<uint32_t>(*readers->second.begin()));
  return readers->second.size() < deployment_.plan.chains[task.chain].parallelism;
}

void DueOutput::read(const adapter::SourceInput& source, uint32_t partition) {
  const PartitionId id{source.topic, partition};
  Prefix prefix(deployment_.whole.partitions.at(id));
  std::vector<uint64_t>& records = records_.emplace_back();
  int64_t latest_ns = INT64_MIN;  // of the records that have counted for the watermark
  for (size_t i = 0; i < covered_.size(); ++i) {
    if (const CoveredInput* passed = past_lookups(covered_[i]); passed != nullptr && passed->ends.contains(id))
      prefix.advance(passed->ends.at(id));
    records.push_back(prefix.count());
    if (!lacks_partitions(covered_[i], source.topic)) latest_ns = prefix.latest_ns();
    for (Gate& gate : gates_) {
      std::optional<int64_t>& watermark = gate.watermarks_ns[i];
      if (!watermark || !gate.sources.contains(source.source)) continue;
      if (latest_ns == INT64_MIN)
        watermark.reset();
      else
        watermark = std::min(*watermark, latest_ns - source.out_of_order.ns);
    }
  }
}

bool DueOutput::Gate::made(const oracle::OutputRow& result) const {
  // Later vertices may have changed the value.
  const engine::Record least{result.key, result.time_ns, INT64_MIN, 0};
  const auto own = std::lower_bound(results.begin(), results.end(), least, oracle::by_content);
  return own != results.end() && own->key == result.key && own->time_ns == result.time_ns &&
         own->fingerprint == result.fingerprint;
}

size_t DueOutput::first_open(const Gate& gate, const oracle::OutputRow& result,
                             const std::optional<oracle::RecordPlace>& place) const {
  const auto closed = [&](size_t i) {
    if (windowed_ && (!gate.watermarks_ns[i] || *gate.watermarks_ns[i] < result.time_ns)) return true;
    return place ? place->index >= records_[place->source][i] : !windowed_;
  };
  // Checkpoints cover more and more: those that leave it open come first.
  size_t first = 0;
  for (size_t last = covered_.size(); first < last;) {
    const size_t middle = first + (last - first) / 2;
    if (closed(middle))
      first = middle + 1;
    else
      last = middle;
  }
  return first;
}

std::optional<size_t> DueOutput::first_released(const oracle::RowOrigin& origin) const {
  if (origin.timer) return first_open(gates_[origin.vertex], {.time_ns = origin.time_ns}, std::nullopt);
  const std::optional<oracle::RecordPlace> place = adapter::place_of(deployment_, origin.fingerprint);
  if (!place) return {};
  const std::vector<uint64_t>& covered = records_[place->source];
  return static_cast<size_t>(std::ranges::upper_bound(covered, place->index) - covered.begin());
}

const CoveredInput* DueOutput::first_due(const oracle::OutputRow& result) const {
  std::optional<size_t> first;
  if (!causes_.empty()) {
    origins_.clear();
    causes_.trace(sink_, result.time_ns, result.fingerprint, origins_);
    // Of rows that cannot be told apart, the last one counts.
    for (const oracle::RowOrigin& origin : origins_) first = std::max(first, first_released(origin));
    return !first || *first == covered_.size() ? nullptr : &covered_[*first];
  }
  const std::optional<oracle::RecordPlace> place = adapter::place_of(deployment_, result.fingerprint);
  // Windows of different lengths may have made the same of the same records: the last one counts.
  for (const Gate& gate : gates_)
    if (gate.made(result)) first = std::max(first.value_or(0), first_open(gate, result, place));
  if (!first) first = first_open(gates_.front(), result, place);
  return *first == covered_.size() ? nullptr : &covered_[*first];
}

}  // namespace wavetank::flink
