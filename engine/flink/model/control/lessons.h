// Lessons: what failed attempts have taught. The journal keeps it for whoever leads next.
#pragma once

#include <cstdint>

#include "engine/flink/model/control/blocklist.h"
#include "engine/flink/model/control/restart.h"

namespace wavetank::engine::flink {

/// A job may need more time than the first attempt gets, or some attempts to find the workers that are cut off. Where
/// leadership moves, it would never come to run if each leader began anew.
struct Lessons {
  uint32_t late_orders = 0;          ///< how often the time in which workers must get their orders is doubled
  uint32_t late_deployments = 0;     ///< the same of the time in which tasks must be up
  uint32_t expired_checkpoints = 0;  ///< as Checkpoints::expired()
  uint64_t unread_checkpoint = 0;    ///< the newest one, if attempts could not read it and none has run since
  Duration silent_for;               ///< for how long they have tried where a store did not answer
  Duration unread_for;               ///< the same where all did
  Duration damaged_for;              ///< of that, while their disks read other objects
  RestartHistory restarts;
  Blocklist blocklist;
  friend bool operator==(const Lessons&, const Lessons&) = default;
};
BOOST_DESCRIBE_STRUCT(Lessons, (),
                      (late_orders, late_deployments, expired_checkpoints, unread_checkpoint, silent_for, unread_for,
                       damaged_for, restarts, blocklist))

}  // namespace wavetank::engine::flink
