// TaskSink: how one attempt of a task writes its rows to a sink.
#pragma once

#include <vector>

#include "engine/common/model/record/batch.h"
#include "engine/spark/model/links.h"

namespace wavetank::spark {

/// A plain sink is Spark's Kafka sink: each attempt is a new producer, and its rows are visible at once.
///
/// An idempotent sink stages the rows in a transaction, which the driver commits when all tasks have succeeded. A new
/// attempt fences and aborts the earlier ones, and writes nothing if the sink has already committed this batch.
class TaskSink {
 public:
  /// Both arguments outlive this.
  TaskSink(const Application& application, const LaunchTask& task);

  void write(engine::Batch rows);
  void poll(Links& links);
  void receive(const Message& message) { writer_.receive(message); }

  /// The sink has acknowledged, or ignored, all rows so far.
  bool flushed() const { return waiting_.empty() && writer_.unacknowledged() == 0; }
  bool failed() const { return writer_.failure().has_value(); }
  uint64_t rows() const { return rows_; }
  /// Once flushed: the sink already had this batch.
  bool skipped() const { return transaction_ != 0 && writer_.newest_committed() >= transaction_; }
  /// Once flushed: the driver must commit.
  bool staged() const { return transaction_ != 0 && rows_ != 0 && !skipped(); }

 private:
  engine::WeightConfig weight_;
  uint64_t transaction_;  ///< 0: a plain sink
  engine::PartitionWriter writer_;
  std::vector<std::pair<uint32_t, Bytes>> waiting_;  ///< counts and rows, until the writer is open
  uint64_t rows_ = 0;
};

}  // namespace wavetank::spark
