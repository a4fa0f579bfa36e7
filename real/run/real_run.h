// One run of a scenario on real processes: recorded in a sandbox, and then judged.
#pragma once

#include <string>

#include "real/run/driver.h"
#include "scenarios/result.h"

namespace wavetank::real {

struct RealOutcome {
  scenarios::RunResult result;
  /// None if the run could not start, failed before any fault, or was stopped; the result then says so.
  std::optional<Record> record = {};
  supervisor::Trace trace = {};  ///< of a run in virtual time
};

/// The experiment must have no problems(). With RealOptions::keep, the run's folder gets the record too.
RealOutcome run_real(const Experiment& experiment, uint64_t seed, const RealOptions& options);

/// Repeats a run that was made in virtual time, and notes in its result whether it is exact. A run that had passed and
/// does not repeat becomes nondeterministic.
void check_exactness(const Experiment& experiment, RealOptions options, const supervisor::Trace& trace,
                     scenarios::RunResult& run);

}  // namespace wavetank::real
