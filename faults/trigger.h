// Trigger: when a fault starts. What chance has a say in is drawn before a run (expand.cc); the injector only waits.
#pragma once

#include <cstdint>
#include <string>

#include "wavetank/codec.h"
#include "wavetank/time.h"

namespace wavetank::faults {

/// Where in the system's cycle of checkpoints, commits or batches a fault starts.
struct CyclePhase {
  enum class Kind : uint8_t {
    kUnset,  ///< wherever its trigger falls
    kFixed,  ///< the same, and the scenario says that this moment is deliberate
    kAny,    ///< the seed chooses kWorst or kShare
    kWorst,  ///< at the last step at which it keeps the cycle from completing
    kShare,  ///< when `permille` of the cycle have passed
  };
  Kind kind = Kind::kUnset;
  uint32_t permille = 0;

  /// Whether the fault waits for the first cycle that begins after its trigger.
  bool waits() const { return kind != Kind::kUnset && kind != Kind::kFixed; }
  friend bool operator==(const CyclePhase&, const CyclePhase&) = default;
};
BOOST_DESCRIBE_STRUCT(CyclePhase, (), (kind, permille))

/// When a fault starts.
struct Trigger {
  enum class Kind : uint8_t {
    kTime,        ///< at `at`
    kPeriod,      ///< at `at` (0: at `period`), then every `period`, each ±`jitter`; expanded before a run
    kEvent,       ///< `at` after the nth matching event or milestone, or before the nth such effect
    kFaultStart,  ///< `at` after fault `fault` started
    kFaultEnd,    ///< `at` after fault `fault` ended
  };
  Kind kind = Kind::kTime;
  Duration at;
  Duration period;
  Duration jitter;
  // Of kEvent, one of these three, or `milestone`:
  std::string event;    ///< dotted name, as the system's vocabulary has it
  std::string message;  ///< the type of a message that is about to leave
  std::string disk;     ///< a disk operation that is about to begin
  std::string phase;    ///< of an event; "" is its first phase
  std::string by;       ///< only of these nodes, a selector; "" : of any
  uint32_t nth = 1;
  std::string fault;            ///< id
  std::string milestone = {};   ///< of kEvent, in place of `event`: one of milestone_names()
  std::string to = {};          ///< of a message: only to these nodes, a selector; "": to any
  CyclePhase cycle_phase = {};  ///< waited for once the rest has come
  Duration since = {};          ///< of kEvent: occurrences before this time of the run do not count

  bool follows_fault() const { return kind == Kind::kFaultStart || kind == Kind::kFaultEnd; }
  friend bool operator==(const Trigger&, const Trigger&) = default;
};
BOOST_DESCRIBE_STRUCT(Trigger, (),
                      (kind, at, period, jitter, event, message, disk, phase, by, nth, fault, milestone, to,
                       cycle_phase, since))

/// What a kEvent waits for: "checkpoint.completed", "message log.produce", "disk sync", "milestone leads".
std::string awaited(const Trigger& trigger);

}  // namespace wavetank::faults
