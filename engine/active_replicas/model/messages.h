// The messages between coordinators, workers and the copies of tasks.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "engine/common/model/log/messages.h"

namespace wavetank::active_replicas {

/// Identifies one copy of a slot. A slot holds one task of each chain, and a rebuilt copy gets a new id.
using CopyId = uint64_t;

/// Orders all views, also those of coordinators that do not know of each other.
struct Version {
  uint32_t term = 0;  ///< 0: there is no view yet
  NodeId coordinator = 0;
  uint32_t incarnation = 0;
  uint64_t number = 0;
  friend auto operator<=>(const Version&, const Version&) = default;
};

struct Member {
  CopyId id = 0;
  uint32_t slot = 0;
  NodeId node = kNoNode;
  uint32_t incarnation = 0;  ///< of the worker
  bool fresh = false;        ///< starts with empty state at round 1, and not from another copy
  bool running = false;      ///< has its state, so another copy can be rebuilt from it
};

/// Coordinator to worker to tasks: which copies exist. Views decide where work is done, never what its result is.
struct View {
  static constexpr std::string_view kName = "replicas.view";
  Version version;
  std::vector<Member> members;  ///< ascending by slot

  std::span<const Member> copies_of(uint32_t slot) const {
    return {std::ranges::lower_bound(members, slot, {}, &Member::slot),
            std::ranges::upper_bound(members, slot, {}, &Member::slot)};
  }
};

enum class CopyState : uint8_t {
  kRestoring,
  kRunning,
  kStranded,  ///< cannot continue, and must be replaced
};

struct CopyStatus {
  CopyId id = 0;
  uint32_t slot = 0;
  CopyState state = CopyState::kRestoring;
};

/// Worker to all coordinators. It carries everything that a coordinator needs to take over.
struct Heartbeat {
  static constexpr std::string_view kName = "replicas.heartbeat";
  uint32_t incarnation = 0;
  uint64_t number = 0;
  Version version;
  bool orphaned = false;  ///< no leader has replied for a heartbeat timeout
  std::vector<CopyStatus> copies;
};

/// The leader's reply if the worker has the latest view.
struct HeartbeatReply {
  static constexpr std::string_view kName = "replicas.heartbeat-reply";
  Version version;
};

/// Task to its own worker.
struct TaskStateChanged {
  static constexpr std::string_view kName = "replicas.task-state";
  CopyId copy = 0;
  uint32_t task = 0;
  CopyState state = CopyState::kRestoring;
};

/// Comes first in a message that a worker forwards to one of its tasks.
struct Route {
  CopyId copy = 0;
  uint32_t task = 0;
  CopyId sender = 0;
  Address reply;
};

/// All copies of a task produce the same frames with the same sequence numbers.
struct FrameInfo {
  uint64_t round = 0;
  int64_t watermark_ns = 0;  ///< of the sender after the round; valid in the last frame
  bool last = false;         ///< of its round on this channel
  engine::Lane lane = engine::Lane::kResults;
  uint16_t width = 0;
};

/// Body: the rows.
struct FrameMessage {
  static constexpr std::string_view kName = "replicas.frame";
  uint32_t channel = 0;
  uint64_t sequence = 0;
  FrameInfo info;
};

/// How far one copy of a channel's consumer has come.
struct ChannelPosition {
  uint64_t received = 0;  ///< it has all frames below this
  uint64_t consumed = 0;  ///< its state includes all frames below this
  uint64_t round = 0;     ///< the last round that it has processed
};

/// Consumer to every copy of the producer. The first one subscribes to the channel.
struct FrameAck {
  static constexpr std::string_view kName = "replicas.ack";
  Route route;
  uint32_t channel = 0;
  ChannelPosition position;
  bool stalled = false;  ///< asks for a retransmission
};

/// The reply to a FrameAck that needs frames which this copy no longer has.
struct FramesTrimmed {
  static constexpr std::string_view kName = "replicas.trimmed";
  uint32_t channel = 0;
  CopyId sender = 0;
  uint64_t first = 0;
};

struct StateRequest {
  static constexpr std::string_view kName = "replicas.state-request";
  Route route;
  uint32_t chunk = 0;
};

/// Body: a part of a snapshot.
struct StateChunk {
  static constexpr std::string_view kName = "replicas.state-chunk";
  CopyId donor = 0;
  uint32_t snapshot = 0;  ///< counted by the donor
  uint32_t chunk = 0;
  uint32_t chunks = 0;
  uint32_t progress_chunks = 0;  ///< how many of them hold Snapshot::progress
};

/// What the cores want to have sent.
struct Outbox {
  std::vector<std::pair<Address, Message>> messages;
  std::vector<engine::BrokerMessage> to_brokers;
};

/// Whether to retransmit after `ticks` consecutive timer ticks without progress: after 1, 2, 4, 8, 12 and so on.
constexpr bool retransmits_after(uint32_t ticks) { return ticks == 1 || ticks == 2 || (ticks != 0 && ticks % 4 == 0); }

BOOST_DESCRIBE_STRUCT(Version, (), (term, coordinator, incarnation, number))
BOOST_DESCRIBE_STRUCT(Member, (), (id, slot, node, incarnation, fresh, running))
BOOST_DESCRIBE_STRUCT(View, (), (version, members))
BOOST_DESCRIBE_STRUCT(CopyStatus, (), (id, slot, state))
BOOST_DESCRIBE_STRUCT(Heartbeat, (), (incarnation, number, version, orphaned, copies))
BOOST_DESCRIBE_STRUCT(HeartbeatReply, (), (version))
BOOST_DESCRIBE_STRUCT(TaskStateChanged, (), (copy, task, state))
BOOST_DESCRIBE_STRUCT(Route, (), (copy, task, sender, reply))
BOOST_DESCRIBE_STRUCT(FrameInfo, (), (round, watermark_ns, last, lane, width))
BOOST_DESCRIBE_STRUCT(FrameMessage, (), (channel, sequence, info))
BOOST_DESCRIBE_STRUCT(ChannelPosition, (), (received, consumed, round))
BOOST_DESCRIBE_STRUCT(FrameAck, (), (route, channel, position, stalled))
BOOST_DESCRIBE_STRUCT(FramesTrimmed, (), (channel, sender, first))
BOOST_DESCRIBE_STRUCT(StateRequest, (), (route, chunk))
BOOST_DESCRIBE_STRUCT(StateChunk, (), (donor, snapshot, chunk, chunks, progress_chunks))

}  // namespace wavetank::active_replicas
