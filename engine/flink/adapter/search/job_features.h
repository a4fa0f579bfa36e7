// The optional features that the generator adds to a job.
#pragma once

#include "harness/scenario.h"
#include "wavetank/random.h"

namespace wavetank::flink {

/// The job must be valid, and the rest of the scenario complete. Every addition keeps the guarantee that the job then
/// claims under all faults, and leaves the columns of existing streams as they are.
void add_external_features(harness::Scenario& scenario, Random random);

/// Changes about one job in four. `scenario` must be valid and otherwise complete.
void add_rescaling(harness::Scenario& scenario, Random random);

}  // namespace wavetank::flink
