// Consumer: Kafka's KafkaConsumer. Rebalances and automatic commits happen inside poll().
#pragma once

#include <memory>

#include "engine/kafka/client/offset_client.h"
#include "engine/kafka_consumer/events.h"
#include "engine/kafka_consumer/fetcher.h"

namespace wavetank::kafka_consumer {

/// Its owner passes it every message, calls run_background() after each call and at next_wake(), and routes the outbox.
class Consumer {
 public:
  /// `instance` is the group.instance.id, or 0. The others outlive the consumer.
  Consumer(const Application& application, uint64_t instance, Env& env, kafka::Outbox& outbox);

  // The application's thread.

  /// Appends at most max.poll.records records to `out`, and returns their number. If there are none, the application
  /// stays in the poll: it calls this again after each message and at next_poll().
  size_t poll(std::deque<RecordRun>& out);
  Time next_poll() const { return next_poll_; }
  /// The application is still inside poll(), so max.poll.interval.ms does not run.
  void still_polling() { group_->polled(env_.now()); }
  /// What poll() has thrown.
  std::optional<Exception> exception() const { return exception_; }

  /// commitSync(): commits everything that poll() has returned. The application waits while committing().
  void commit();
  bool committing() const { return offsets_.committing(); }
  bool commit_succeeded() const { return commit_succeeded_; }
  /// For sendOffsetsToTransaction().
  kafka::Offsets consumed() const { return fetcher_.consumed(); }
  const kafka::Membership& membership() const { return group_->membership(); }
  /// Seeks all partitions to their committed offsets.
  void rewind();
  void report_finished() { fetcher_.report_finished(); }

  /// Commits if that is automatic, and leaves the group. Call it until it returns true. Unless `orderly`, the
  /// application's rebalance listener does not commit.
  bool close(bool orderly);

  // The heartbeat and network thread.

  void receive(const Message& message);
  /// True if something that the application may be waiting for has timed out.
  bool run_background();
  Time next_wake() const { return std::min(group_->next_wake(), offsets_.next_wake()); }

  size_t partitions() const { return fetcher_.owned().size(); }

 private:
  void refresh_metadata();
  /// False while a rebalance waits for a commit.
  bool rebalance();
  /// Starts one commit for a revocation, and is true when it has ended.
  bool committed_for_revocation();
  void end_commit(KafkaError error);
  void fetch_positions();

  const Application& application_;
  const ConsumerConfig& config_;
  const CommitMode mode_;
  Env& env_;
  kafka::Outbox& outbox_;
  std::unique_ptr<Group> group_;
  kafka::OffsetClient offsets_;
  Fetcher fetcher_;

  kafka::Membership committed_as_;  ///< of the last commit
  bool commit_succeeded_ = true;
  bool uncommitted_ = false;  ///< poll() has returned records since the last commit began, or that one failed
  bool revoking_ = false;
  bool leaving_ = false;
  std::optional<Exception> exception_;
  Time next_auto_commit_;
  Time next_metadata_;
  Time next_poll_;
};

}  // namespace wavetank::kafka_consumer
