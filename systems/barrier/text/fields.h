// Defaults that depend on the barrier engine's settings.
#pragma once

#include "systems/barrier/spec.h"

namespace wavetank::barrier {

/// The default of `expect.converge_within`. Convergence needs two checkpoints, so it grows with long intervals.
Duration default_converge_within(const engine::CheckpointConfig& checkpoint);

}  // namespace wavetank::barrier
