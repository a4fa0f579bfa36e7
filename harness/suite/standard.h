// A job's standard: its limits, under its own faults and the usual failures. The recovery report, `tune` and the gate
// all evaluate it through this file, so they get the same runs.
#pragma once

#include <string>
#include <vector>

#include "harness/scenario.h"
#include "harness/suite/what_if.h"

namespace wavetank::harness {

/// One scenario for each failure of the standard, with the limits of that failure: the usual ones that `job` does not
/// leave out, and then its own faults if it has any. `job` must be valid.
std::vector<Scenario> standard_of(const Scenario& job);

/// The seeds of a failure that has no time limit.
inline std::vector<uint64_t> unlimited_failure_seeds() { return {1, 2}; }

/// Above this CPU load, a job that a setting slows down may never catch up.
inline constexpr double kHighestBoundedLoad = 0.6;

/// How each failure is run. The input of a usual failure is far longer than its runs, which end it once they have
/// recovered.
RunOptions standard_run_options();

/// The runs that judge `failures`, which come from standard_of().
WhatIf standard_runs(std::string title, std::vector<Scenario> failures);

}  // namespace wavetank::harness
