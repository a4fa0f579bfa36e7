// UsualIntervals: the checkpoint intervals that are tried where nobody says which, around Young's optimum.
#pragma once

#include <string>

#include "systems/barrier/spec.h"
#include "tuning/tune.h"

namespace wavetank::tuning {

/// Seconds for which a checkpoint keeps the busiest task from its records, by the scenario's table of costs; the size
/// of the state as it was measured, where that is known. What tuning measures is within a factor of two or three.
double estimated_checkpoint_cost(const scenarios::Scenario& scenario, const Measured& measured);

/// "engine.checkpoint.interval=8s,15s,30s,1min,2min,4min": from a sixteenth of Young's optimum for that cost to
/// twice as long; around the scenario's own interval if nothing fails.
std::string usual_intervals(const scenarios::Scenario& scenario, const Measured& measured);

}  // namespace wavetank::tuning
