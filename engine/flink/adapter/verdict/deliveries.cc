// What the reader saw that followed the output, and then what only the last one did.
#include "engine/flink/adapter/verdict/deliveries.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/ranges.h"

namespace wavetank::flink {
namespace {

/// The checkpoint by which the first of these results was due; nullptr if none was.
const CoveredInput* first_due(const DueOutput& due, const adapter::ReadRun& run) {
  const CoveredInput* first = nullptr;
  for (const engine::Record& row : run.span()) {
    const engine::Record record = engine::folded(row, run.run.width);
    const CoveredInput* covered = due.first_due({record.key, record.time_ns, record.value, record.fingerprint, false});
    if (covered != nullptr && (first == nullptr || covered->checkpoint < first->checkpoint)) first = covered;
  }
  return first;
}

/// Readers of committed data stop at the first open transaction. In a partition that several sink tasks share, one
/// task's output can therefore lie behind another's that only a later checkpoint commits.
class SharedPartition {
 public:
  SharedPartition(const std::vector<engine::ControlRecord>& control, const std::vector<CoveredInput>& covered)
      : covered_(covered) {
    std::map<std::pair<uint64_t, uint64_t>, uint64_t> begins;  // offsets, by producer and transaction
    for (const engine::ControlRecord& record : control) {
      const std::pair<uint64_t, uint64_t> id(record.producer, record.transaction);
      if (record.kind == engine::BatchKind::kRecords) begins.try_emplace(id, record.offset);
      if (record.kind == engine::BatchKind::kAbort && begins.contains(id))
        aborted_.push_back({record.producer, record.transaction, begins.at(id), record.offset});
    }
  }

  /// To be called for each run, in the order of offsets. Late records and dead letters open a transaction too.
  void note_transaction(const engine::FetchedRun& run) { newest_by_producer_[run.producer] = run.transaction; }

  /// To be called in the order of offsets. `own` is the checkpoint by which `run` is due, or null.
  const CoveredInput* readable_after(const engine::FetchedRun& run, const CoveredInput* own) {
    if (own == nullptr || run.transaction == 0) return own;
    const CoveredInput* latest = own;
    for (const auto& [producer, due] : due_by_producer_)
      if (producer != run.producer && due->checkpoint > latest->checkpoint) latest = due;
    due_by_producer_[run.producer] = own;
    if (latest != own || !(is_behind_later_commit(run) || is_behind_later_abort(run))) return latest;
    const auto next = std::ranges::upper_bound(covered_, own->checkpoint, {}, &CoveredInput::checkpoint);
    return next == covered_.end() ? nullptr : &*next;
  }

 private:
  struct AbortedTransaction {
    uint64_t producer = 0;
    uint64_t number = 0;
    uint64_t begin = 0;  ///< offset
    uint64_t end = 0;
  };

  bool is_behind_later_commit(const engine::FetchedRun& run) const {
    return ranges::any_of(newest_by_producer_, [&](const auto& each) {
      return each.first != run.producer && each.second > run.transaction;
    });
  }

  /// The later transaction held readers back just the same if a failure aborted it. An earlier one was abandoned.
  bool is_behind_later_abort(const engine::FetchedRun& run) const {
    return ranges::any_of(aborted_, [&](const AbortedTransaction& each) {
      return each.producer != run.producer && each.number > run.transaction && each.begin < run.offset &&
             run.offset < each.end;
    });
  }

  const std::vector<CoveredInput>& covered_;
  std::vector<AbortedTransaction> aborted_;
  std::map<uint64_t, const CoveredInput*> due_by_producer_;
  std::map<uint64_t, uint64_t> newest_by_producer_;  ///< the number of its latest transaction so far
};

}  // namespace

std::vector<DeliveryEvidence> gather_deliveries(const adapter::Deployment& deployment,
                                                const std::vector<CoveredInput>& covered,
                                                const oracle::WindowResults& windows) {
  std::vector<DeliveryEvidence> deliveries;
  for (const engine::TopicPlan& topic : deployment.plan.topics) {
    if (topic.input) continue;
    const DueOutput due(deployment, topic.vertex, covered, windows);
    for (uint32_t p = 0; p < topic.partitions; ++p) {
      SharedPartition shared(deployment.whole.partitions.at({topic.topic, p}).control, covered);
      const auto add = [&](const adapter::ReadRun& run) {
        shared.note_transaction(run.run);
        if (run.run.lane != engine::Lane::kResults) return;
        const CoveredInput* first = shared.readable_after(run.run, first_due(due, run));
        if (first != nullptr && first->completed < run.readable)
          deliveries.push_back(
              {fmt::format("{}/{}", topic.vertex, p), first->checkpoint, first->completed, run.readable});
      };
      uint64_t followed = 0;  // what the console had seen before it read everything
      if (const auto tail = deployment.tail.partitions.find({topic.topic, p});
          tail != deployment.tail.partitions.end()) {
        for (const adapter::ReadRun& run : tail->second.runs) add(run);
        followed = tail->second.next_offset;
      }
      for (const adapter::ReadRun& run : deployment.whole.partitions.at({topic.topic, p}).runs)
        if (run.run.offset >= followed) add(run);
    }
  }
  return deliveries;
}

}  // namespace wavetank::flink
