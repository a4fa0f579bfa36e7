// OperatorStore: translates between the keyed state of a task's operators and the rows of its changelog.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "engine/kafka_streams/local_store.h"
#include "engine/kafka_streams/topology.h"
#include "engine/record/watermarks.h"

namespace wavetank::kafka_streams {

/// How far a task has come in one of its input partitions.
struct InputProgress {
  int64_t stream_time_ns = engine::kNoWatermark;  ///< the largest event time so far
  std::set<uint64_t> ended_writers;               ///< of a repartition topic
};

/// What a restored store holds.
struct RestoredOperators {
  std::vector<InputProgress> inputs;
  std::vector<std::vector<Bytes>> states;  ///< by operator and keyed state, as KeyedState::write_all() writes them
  uint64_t flush = 0;                      ///< the id of the last flush; 0: none
  bool whole = true;                       ///< the store is exactly as that flush left it

  /// For Operator::restore().
  Bytes snapshot(size_t node, int64_t watermark_ns) const;
};

/// One changelog row stands for one state entry, such as a window of a key or a buffered row of a join.
class OperatorStore {
 public:
  /// Both must outlive this.
  OperatorStore(const Subtopology& subtopology, LocalStore& store);

  RestoredOperators restore() const;

  /// Adds what Operator::take_changes() of operator `node` returned to the next flush.
  void add_changes(size_t node, const Bytes& changes);
  /// Applies the flush to the store and returns its rows, which are valid until the next call. Deletions follow the
  /// other changes and the stream time comes last, so a prefix of the rows loses nothing that a replay needs.
  Batch flush(const std::vector<InputProgress>& inputs, uint64_t id);

 private:
  void add_cell(int64_t state, const StoredCell& cell, Batch entries, bool sorted_by_time);
  void add_progress(const std::vector<InputProgress>& inputs);

  const Subtopology& subtopology_;
  LocalStore& store_;
  Rows group_;
  Rows puts_;
  Rows tombstones_;
  bool flushed_ = false;  ///< `puts_` holds the previous flush
};

}  // namespace wavetank::kafka_streams
