// Wire: the connections of simulated Kafka clients, on which faults act as the proxy of a real run does.
#pragma once

#include "faults/link_rule.h"

namespace wavetank::faults {

class Wire {
 public:
  virtual ~Wire() = default;

  /// Starts to follow the connections. Call it before installing a rule that uses the other functions.
  virtual void open() = 0;
  /// Whether the message is a client's request to a broker, or the reply to one.
  virtual bool carries(const MessageInFlight& flight) const = 0;

  // These take the message that is being judged, which it must carry, and return the rule's verdict.

  /// Also loses everything that follows in this direction of the connection, until the client closes it or release().
  virtual RuleAction lose(const MessageInFlight& flight, const void* cause) = 0;
  /// Nothing that follows in this direction of the connection overtakes the message.
  virtual RuleAction delay(const MessageInFlight& flight, Duration added) = 0;
  /// Answers a request with an error.
  virtual RuleAction reject(const MessageInFlight& flight, const Rejection& rejection) = 0;

  /// Resets the connections that lose messages because of `cause`.
  virtual void release(const void* cause) = 0;
};

/// An Instance derives from this class too, if it may have Kafka clients.
class WireOwner {
 public:
  virtual ~WireOwner() = default;
  /// Null if it has none.
  virtual Wire* wire() = 0;
};

}  // namespace wavetank::faults
