// The parts of add_caveats() that have a source file of their own.
#pragma once

#include "engine/flink/adapter/caveats/caveats.h"
#include "faults/history.h"
#include "harness/scenario.h"
#include "wavetank/details.h"

namespace wavetank::flink {

/// Adds a difference for each limit of Flink that the run exceeded.
void add_exceeded_limits(const harness::Scenario& scenario, const FinishedRun& run, Details& details);

/// Adds the differences that the run's restores reached.
void add_restore_caveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details);

/// Appends a sentence for each difference in checkpoints, lookups and functions that the run reached.
void add_external_caveats(const harness::Scenario& scenario, const faults::History& outline, Details& details);

/// Appends a sentence for each stateful operator that treats the updates and deletes of a table as inserts.
void add_change_caveats(const harness::Scenario& scenario, Details& details);

/// For a run in which Flink's Kubernetes operator deployed the job again.
void add_operator_caveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details);

void add_backend_caveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details);
void add_autoscaler_caveat(const harness::Scenario& scenario, const FinishedRun& run, Details& details);

}  // namespace wavetank::flink
