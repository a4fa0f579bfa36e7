// UsualIntervals: the checkpoint intervals that are tried where nobody says which, around Young's optimum.
#pragma once

#include <string>

#include "tuning/tune.h"

namespace wavetank::tuning {

/// "engine.checkpoint.interval=15s,30s,1min,2min,4min": the current interval, and from an eighth of Young's optimum to
/// twice it. Where that formula does not apply, the current interval takes the optimum's place.
std::string usual_intervals(const harness::Scenario& scenario, const Measured& measured);

}  // namespace wavetank::tuning
