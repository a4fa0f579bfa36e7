// Steps of a checkpoint, from its trigger to the last commit.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>

#include "engine/events/kind.h"

namespace wavetank::engine {

/// Why a checkpoint was given up. All but kJobRestarted count against tolerable_failures, as in Flink.
enum class AbortReason : uint8_t { kExpired, kDeclined, kStoreFailed, kJobRestarted };

namespace events {

struct CheckpointTriggered {
  static constexpr EventKind kKind = EventKind::kCheckpointTriggered;
  static constexpr std::string_view kName = "checkpoint.triggered";
  static constexpr std::string_view kSummary = "The coordinator asks the sources for a barrier.";
  int64_t checkpoint = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointTriggered, (), (checkpoint))

struct BarrierReceived {
  static constexpr EventKind kKind = EventKind::kBarrierReceived;
  static constexpr std::string_view kName = "barrier.received";
  static constexpr std::string_view kSummary = "A task has seen a barrier on one channel.";
  int64_t checkpoint = 0;
  int64_t task = 0;
  int64_t channel = 0;
};
BOOST_DESCRIBE_STRUCT(BarrierReceived, (), (checkpoint, task, channel))

struct BarrierAligned {
  static constexpr EventKind kKind = EventKind::kBarrierAligned;
  static constexpr std::string_view kName = "barrier.aligned";
  static constexpr std::string_view kSummary = "A task has the barrier from all its channels.";
  int64_t checkpoint = 0;
  int64_t task = 0;
  int64_t alignment_ns = 0;
};
BOOST_DESCRIBE_STRUCT(BarrierAligned, (), (checkpoint, task, alignment_ns))

struct SnapshotTaken {
  static constexpr EventKind kKind = EventKind::kSnapshotTaken;
  static constexpr std::string_view kName = "snapshot.taken";
  static constexpr std::string_view kSummary =
      "A task has serialised its state, which stands for records of this fingerprint; the barrier is passed on.";
  int64_t checkpoint = 0;
  int64_t task = 0;
  int64_t bytes = 0;
  int64_t fingerprint = 0;
};
BOOST_DESCRIBE_STRUCT(SnapshotTaken, (), (checkpoint, task, bytes, fingerprint))

struct SnapshotStored {
  static constexpr EventKind kKind = EventKind::kSnapshotStored;
  static constexpr std::string_view kName = "snapshot.stored";
  static constexpr std::string_view kSummary = "The snapshot store has a task's state durably.";
  enum Phase : uint16_t { kStored, kBeforeAcknowledge };
  static constexpr std::array<std::string_view, 2> kPhases{"stored", "before-acknowledge"};
  int64_t checkpoint = 0;
  int64_t task = 0;
  int64_t bytes = 0;
  int64_t object = 0;  ///< as in StoreHolds
};
BOOST_DESCRIBE_STRUCT(SnapshotStored, (), (checkpoint, task, bytes, object))

struct CheckpointAcknowledged {
  static constexpr EventKind kKind = EventKind::kCheckpointAcknowledged;
  static constexpr std::string_view kName = "checkpoint.acknowledged";
  static constexpr std::string_view kSummary = "The coordinator has a task's acknowledgement.";
  int64_t checkpoint = 0;
  int64_t task = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointAcknowledged, (), (checkpoint, task))

struct CheckpointCompleted {
  static constexpr EventKind kKind = EventKind::kCheckpointCompleted;
  static constexpr std::string_view kName = "checkpoint.completed";
  static constexpr std::string_view kSummary = "The manifest and its pointer are durable.";
  enum Phase : uint16_t { kBeforeNotify, kAfterNotify };
  static constexpr std::array<std::string_view, 2> kPhases{"before-notify", "after-notify"};
  int64_t checkpoint = 0;
  int64_t duration_ns = 0;
  int64_t bytes = 0;
  int64_t final = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointCompleted, (), (checkpoint, duration_ns, bytes, final))

struct CheckpointUses {
  static constexpr EventKind kKind = EventKind::kCheckpointUses;
  static constexpr std::string_view kName = "checkpoint.uses";
  static constexpr std::string_view kSummary = "A complete checkpoint needs what a task has stored for an older one.";
  int64_t checkpoint = 0;
  int64_t older = 0;
  int64_t task = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointUses, (), (checkpoint, older, task))

struct CheckpointAborted {
  static constexpr EventKind kKind = EventKind::kCheckpointAborted;
  static constexpr std::string_view kName = "checkpoint.aborted";
  static constexpr std::string_view kSummary = "A checkpoint was given up.";
  int64_t checkpoint = 0;
  int64_t reason = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointAborted, (), (checkpoint, reason))

struct CheckpointSubsumed {
  static constexpr EventKind kKind = EventKind::kCheckpointSubsumed;
  static constexpr std::string_view kName = "checkpoint.subsumed";
  static constexpr std::string_view kSummary = "An older retained checkpoint is dropped.";
  int64_t checkpoint = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointSubsumed, (), (checkpoint))

struct SinkPreCommitted {
  static constexpr EventKind kKind = EventKind::kSinkPreCommitted;
  static constexpr std::string_view kName = "sink.pre-committed";
  static constexpr std::string_view kSummary =
      "Everything of a sink's transactions up to this one is durable at the broker.";
  enum Phase : uint16_t { kFlushed, kAcknowledged };
  static constexpr std::array<std::string_view, 2> kPhases{"flushed", "acknowledged"};
  int64_t checkpoint = 0;
  int64_t task = 0;
  int64_t topic = 0;
  int64_t partition = 0;
  int64_t transaction = 0;
};
BOOST_DESCRIBE_STRUCT(SinkPreCommitted, (), (checkpoint, task, topic, partition, transaction))

struct SinkCommitted {
  static constexpr EventKind kKind = EventKind::kSinkCommitted;
  static constexpr std::string_view kName = "sink.committed";
  static constexpr std::string_view kSummary = "A sink knows that its transaction is committed.";
  int64_t checkpoint = 0;
  int64_t task = 0;
  int64_t topic = 0;
  int64_t partition = 0;
};
BOOST_DESCRIBE_STRUCT(SinkCommitted, (), (checkpoint, task, topic, partition))

struct CheckpointUnreadable {
  static constexpr EventKind kKind = EventKind::kCheckpointUnreadable;
  static constexpr std::string_view kName = "checkpoint.unreadable";
  static constexpr std::string_view kSummary =
      "A completed checkpoint could not be read back, or this task's part of it.";
  int64_t checkpoint = 0;
  int64_t reason = 0;
  int64_t task = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointUnreadable, (), (checkpoint, reason, task))

struct SnapshotFlow {
  static constexpr EventKind kKind = EventKind::kSnapshotFlow;
  static constexpr std::string_view kName = "snapshot.flow";
  static constexpr std::string_view kSummary =
      "Fingerprints of all that went in and out of a task in this attempt before the barrier; open: an operator keeps "
      "no account of it.";
  enum Phase : uint16_t { kAccounted, kOpen };
  static constexpr std::array<std::string_view, 2> kPhases{"accounted", "open"};
  int64_t checkpoint = 0;
  int64_t task = 0;
  int64_t received = 0;
  int64_t emitted = 0;
  int64_t dropped = 0;
};
BOOST_DESCRIBE_STRUCT(SnapshotFlow, (), (checkpoint, task, received, emitted, dropped))

struct BarrierAbandoned {
  static constexpr EventKind kKind = EventKind::kBarrierAbandoned;
  static constexpr std::string_view kName = "barrier.abandoned";
  static constexpr std::string_view kSummary =
      "A task that had the barrier from some of its channels waits for the others no more.";
  int64_t checkpoint = 0;
  int64_t task = 0;
};
BOOST_DESCRIBE_STRUCT(BarrierAbandoned, (), (checkpoint, task))

struct CheckpointRolledBack {
  static constexpr EventKind kKind = EventKind::kCheckpointRolledBack;
  static constexpr std::string_view kName = "checkpoint.rolled-back";
  static constexpr std::string_view kSummary =
      "A completed checkpoint was given up for the one before: this task's output had expired before anybody committed "
      "any.";
  int64_t checkpoint = 0;
  int64_t task = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointRolledBack, (), (checkpoint, task))

}  // namespace events
}  // namespace wavetank::engine
