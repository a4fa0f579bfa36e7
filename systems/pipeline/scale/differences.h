// What a scaled run cannot decide, although the real job's verdict depends on it.
#pragma once

#include "systems/pipeline/scale/scale.h"

namespace wavetank::pipeline {

/// Adds conditions that read scaled keys, and limits on events that are too rare for the weight.
void add_scaling_differences(const scenarios::Scenario& real, Scale& scale);

}  // namespace wavetank::pipeline
