// A scenario in its user's words.
#pragma once

#include "harness/scenario.h"

namespace wavetank::harness {

/// Empty for a scenario without a system.
Subject subject_of(const Scenario& scenario);

}  // namespace wavetank::harness
