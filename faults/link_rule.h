// LinkRule: a message rule as a real network applies it, to packets.
#pragma once

#include <cstdint>
#include <optional>

#include "wavetank/cluster.h"

namespace wavetank::faults {

struct LinkLimit {
  uint64_t bits_per_second = 0;  ///< 0: the link is cut
  Duration longest_queue = {};
  friend bool operator==(const LinkLimit&, const LinkLimit&) = default;
};

class LinkRule : public MessageRule {
 public:
  /// What remains of each covered link; nothing if the rule decides message by message.
  virtual std::optional<LinkLimit> limit() const = 0;
  /// Takes the place of judge() for a rule with a limit: a covered link is in use.
  virtual void note_traffic() = 0;
};

}  // namespace wavetank::faults
