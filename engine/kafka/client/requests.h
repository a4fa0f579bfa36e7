// What a network client must know about the requests that pass through it, and about their replies.
#pragma once

#include <optional>

#include "engine/kafka/protocol/metadata_messages.h"

namespace wavetank::kafka {

/// The client that sends `message` to the leader of its partition. Nothing if it is no such request.
std::optional<ClientKind> classify(const Message& message);

/// The fields with which every request and every reply begins.
struct RequestKey {
  uint64_t number = 0;
  engine::PartitionId partition;
};

struct ReplyHead {
  enum class Outcome : uint8_t {
    kAnswered,   ///< for the sender of the request
    kRetriable,  ///< too few replicas are in sync, or the coordinator is loading
    kNotLeader,
  };
  RequestKey key;
  Outcome outcome = Outcome::kAnswered;
};

/// Of a message that classify() knows.
RequestKey key_of(const Message& request);
/// Reads a broker's message as a reply. If it is none, the key matches no request.
std::optional<ReplyHead> read_reply(const Message& message);

}  // namespace wavetank::kafka
