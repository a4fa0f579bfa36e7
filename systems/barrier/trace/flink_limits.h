// Limits at which Flink fails and the Flink profiles continue.
#pragma once

#include "systems/barrier/trace/caveats.h"

namespace wavetank::barrier {

/// Adds a difference for each limit that the run exceeded.
void add_exceeded_limits(const scenarios::Scenario& scenario, const FinishedRun& run, Details& details);

}  // namespace wavetank::barrier
