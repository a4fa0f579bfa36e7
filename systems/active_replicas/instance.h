// One run of a job with active replicas.
#pragma once

#include <memory>

#include "engine/active_replicas/config.h"
#include "wavetank/instance.h"

namespace wavetank::active_replicas {

std::unique_ptr<Instance> make_instance(Run& run, const ReplicasConfig& config);

}  // namespace wavetank::active_replicas
