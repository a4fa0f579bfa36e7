// From the observations of a real run to the result that a simulation would have.
#pragma once

#include <map>
#include <string>

#include "faults/injector.h"
#include "real/judge/timing.h"
#include "scenarios/result.h"
#include "scenarios/run/world/run_driver.h"
#include "scenarios/scenario.h"
#include "verify/result/verification.h"

namespace wavetank::real {

struct Observations {
  const TimedRun& timing;
  const faults::History& history;
  const faults::Injector& injector;
  const scenarios::Convergence& convergence;
  const verify::Verification& verification;             ///< without outputs if they could not be read
  const std::map<std::string, uint64_t>& acknowledged;  ///< input records, by topic
  uint64_t sent = 0;
};

/// Fills in the counts, figures, findings and outcome.
void assess(const scenarios::Scenario& scenario, const Observations& seen, scenarios::RunResult& run);

}  // namespace wavetank::real
