// FailureKinds: how long the recovery from each kind of failure takes, over all runs of a suite.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/result.h"

namespace wavetank::reports {

/// Recoveries from the same faults of one scenario.
struct FailureKind {
  const scenarios::ScenarioResult* scenario = nullptr;
  std::string faults;       ///< "broker-away: kill"; several that struck in one recovery with a plus between them
  uint64_t recoveries = 0;  ///< 0: the fault took effect and never needed a recovery
  uint64_t over = 0;        ///< of them, beyond the scenario's limit, or never ended
  uint64_t unfinished = 0;
  Duration typical;  ///< the median; an unfinished one counts with what was seen of it
  Duration longest;
};

/// The one that came nearest to its limit, or went furthest beyond it, first; those without a limit last. `suite` must
/// outlive them.
std::vector<FailureKind> failure_kinds(const scenarios::SuiteResult& suite);

}  // namespace wavetank::reports
