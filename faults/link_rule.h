// LinkRule: a message rule as a real network applies it, to packets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "wavetank/cluster.h"

namespace wavetank::faults {

struct LinkLimit {
  uint64_t bits_per_second = 0;  ///< 0: the link is cut
  Duration longest_queue = {};
  friend bool operator==(const LinkLimit&, const LinkLimit&) = default;
};

/// An error reply of Kafka, as in faults/kafka_errors.h.
struct Rejection {
  std::string error;
  bool acted = false;
};

/// What only a proxy can do to a message. Without a rejection, it holds the message until the rule is removed.
struct ProxyAction {
  std::optional<Rejection> rejection = {};
  bool disconnect = false;  ///< the sender's connection is reset while the message is held
};

class LinkRule : public MessageRule {
 public:
  /// What remains of each covered link; nothing if the rule decides message by message.
  virtual std::optional<LinkLimit> limit() const = 0;
  /// Takes the place of judge() for a rule with a limit: a covered link is in use.
  virtual void note_traffic() = 0;
  /// Null for a rule whose judge() says all. Otherwise the proxy of a real run asks selects() in place of judge().
  virtual const ProxyAction* proxy_action() const { return nullptr; }
  /// Whether the proxy's action applies to a message. Counts it as a hit.
  virtual bool selects(const MessageInFlight& /*flight*/) { return false; }
};

}  // namespace wavetank::faults
