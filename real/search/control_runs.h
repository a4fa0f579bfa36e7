// Runs without the fault that a failure needs before it counts. Their outcome goes into the failure's record.
#pragma once

#include "real/search/search.h"

namespace wavetank::real {

/// If a fault has lost or changed results of a Flink job, runs the job again with a burst of input and no fault. An
/// application has had such a run among its fault-free ones.
void control_processing_time(const scenarios::Scenario& scenario, const SearchSettings& settings, RealOutcome& run);

/// The input of a long outage is far slower than that of the reference, which alone can change windows or let state
/// expire. If such a run has failed, the same input must pass without the fault.
void control_long_outage(const SearchSubject& subject, const scenarios::Scenario& scenario,
                         const SearchSettings& settings, RealOutcome& run);

}  // namespace wavetank::real
