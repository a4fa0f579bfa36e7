// What must be true of the faults that add partitions, and the time that a job gets to discover them.
#pragma once

#include <string>

#include "scenarios/scenario.h"

namespace wavetank::pipeline {

/// Why the job cannot have this fault of the scenario; "" if it can, or if the fault adds no partitions.
std::string wrong_with_added_partitions(const scenarios::Scenario& scenario, const faults::Fault& fault);

/// The longest time after which the job discovers an added partition; 0s if none is added.
Duration discovery_wait(const scenarios::Scenario& scenario);

}  // namespace wavetank::pipeline
