// Continuing the fault-free run of a steady job by repeating its latest period.
#pragma once

#include <optional>
#include <vector>

#include "engine/common/adapter/verdict/step_times.h"
#include "harness/run/steady_run.h"

namespace wavetank::adapter {

/// The times after which the parts of a job repeat themselves.
struct JobCycles {
  Duration commits;
  Duration windows;      ///< as SteadyJob::window_period
  Duration maintenance;  ///< as StreamEngine::maintenance_cycle()
};

/// A multiple of the windows' period that shows every usual delay.
Duration sample_period(const harness::Scenario& derived, const JobCycles& cycles);

/// When a whole period may have been committed: the first time if all goes well, and a few later ones.
std::vector<Time> sample_times(const harness::Scenario& derived, const JobCycles& cycles);

/// `output` and `progress` are those of a fault-free run so far, which has all of `inputs`. Nothing unless every sink
/// has committed results over a whole `period`.
std::optional<harness::Extrapolation> repeat_period(OutputTimes output, const faults::ProgressCurve& progress,
                                                    const Inputs& inputs, Duration period);

}  // namespace wavetank::adapter
