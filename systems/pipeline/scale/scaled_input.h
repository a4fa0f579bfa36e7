// The keys, rates and history of a derived scenario's input.
#pragma once

#include "systems/pipeline/scale/scale.h"

namespace wavetank::pipeline {

/// Real keys for each simulated one, by vertex. That is `weight`, unless too few keys would remain to load an
/// operator's tasks evenly; `rates` tell how much that matters, and may be empty.
std::vector<uint32_t> choose_key_weights(const scenarios::Scenario& real, uint32_t weight,
                                         std::span<const double> rates);

/// Applies the weights of `scale` to the workloads, and gives them a history if it is warm. `derived` is a copy of
/// `real` whose warm-up is set. Completes `scale`.
void scale_input(const scenarios::Scenario& real, Scale& scale, scenarios::Scenario& derived);

}  // namespace wavetank::pipeline
