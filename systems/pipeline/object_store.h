// Checkpoint storage that scales with its clients: what `cluster.object_store` means for the workers' transfers.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/config.h"
#include "scenarios/scenario.h"

namespace wavetank::pipeline {

/// What one worker gets in each direction: `per_client`, within its link. Nothing if the stores are ordinary machines.
std::optional<Bandwidth> object_store_bandwidth(const scenarios::Scenario& scenario);

/// For a worker with up to `transfers` at once, whose parts cannot be smaller than `least_bytes` (weighted).
engine::MultipartConfig multipart_config(const scenarios::Scenario& scenario, uint64_t transfers, uint64_t least_bytes);

}  // namespace wavetank::pipeline
