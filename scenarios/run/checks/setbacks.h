// Setbacks: what failed though no fault struck, and the scenario's own world does not excuse.
#pragma once

#include <vector>

#include "faults/evidence.h"
#include "faults/history.h"
#include "scenarios/scenario.h"

namespace wavetank::scenarios {

/// What failed in a run without faults. Nothing, if its settings leave checkpoints too little time.
std::vector<faults::Setback> setbacks_in(const Scenario& scenario, const faults::History& undisturbed);

}  // namespace wavetank::scenarios
