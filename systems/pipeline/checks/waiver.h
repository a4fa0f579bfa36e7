// Waivers: the circumstances in which an invariant, or a part of it, is switched off for a run.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "faults/finding.h"
#include "faults/waiver.h"

namespace wavetank::pipeline {

enum class WaiverReason : uint8_t {
  kLossyNetwork,
  kShortHeartbeatTimeout,
  kStoreFault,
  kDiskDamaged,
  kSecondInstance,
  kCoordinatorFailover,
  kSlowCheckpoints,
  kSlowChannels,
  kSlowRetries,
  kFewRetries,
  kHeartbeatsLost,
  kNoCalmLimit,
  kNoFsync,
  kNoConvergenceExpected,
  kTransactionAborted,
  kNoAccounting,
  kUnfinished,
  kNothingCommitted,
  kLogUnreadable,
  kAmbiguousResults,
  kRetentionIgnoresJob,
  kUnavailable,
  kExpiredTooSoon,
  kStoreThrottled,
  kExpiryNotDue,
  kAtLeastOnceMode,
  kUserCodeThrows,
  kUnorderedKeys,
  kIdlePartition,
  kFanOut,
};

/// One circumstance that an invariant cannot be judged in, and what is skipped then.
struct Waiver {
  WaiverReason reason;
  std::string_view part;  ///< a noun phrase such as "source offsets"; "" for the whole invariant
};

/// A clause such as "the network loses messages".
std::string_view to_string(WaiverReason reason);
/// "source offsets not checked: the log could not be read back", or "not checked: …" for the whole invariant.
std::string to_string(const Waiver& waiver);

/// Records `waiver` in `finding`. A violation stays a violation, and an invariant that held becomes waived. One that
/// was not exercised becomes waived only if the waiver covers all of it. `count` is the number of cases that
/// were skipped, or 0 if the waiver is about the run as a whole.
void apply(const Waiver& waiver, faults::Finding& finding, uint64_t count = 0);

}  // namespace wavetank::pipeline
