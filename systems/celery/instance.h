// One run of a Celery deployment.
#pragma once

#include <memory>

#include "engine/celery/config.h"
#include "wavetank/system.h"

namespace wavetank::celery {

/// The invariants of every run.
const std::vector<InvariantName>& invariant_names();

/// `config` and `run` outlive the instance.
std::unique_ptr<Instance> make_instance(const Config& config, Run& run);

}  // namespace wavetank::celery
