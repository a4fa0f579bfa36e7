// Probes: the worlds from which a tuning learns: a steady one, a saturated one, one that fails and comes back.
#pragma once

#include <cstdint>
#include <vector>

#include "scenarios/suite/failure_model.h"
#include "systems/barrier/spec.h"
#include "tuning/observation.h"

namespace wavetank::tuning {

/// Nothing fails; the job has the scenario's own load, for some checkpoint cycles. `window_phase` is as in endless().
SteadyObservation observe_steady(const scenarios::Scenario& scenario, uint64_t seed, double window_phase);

/// Nothing fails; `load` times the scenario's rate comes in, for whole checkpoint cycles.
CapacityObservation observe_capacity(const scenarios::Scenario& scenario, uint64_t seed, double load,
                                     double window_phase);
/// The same without checkpoints, until `until`.
BaselineObservation observe_baseline(const scenarios::Scenario& scenario, uint64_t seed, double load,
                                     double window_phase, Time until);
/// When observe_capacity() will be over, if checkpoints keep to their interval.
Time capacity_ends(const scenarios::Scenario& scenario);
/// The share of its time that a job with checkpoints needed for them: how much sooner the same job without them had
/// handed on the very same records. `weight` is how many of the baseline's records each of its own stands for.
double overhead(const BaselineObservation& baseline, const CapacityObservation& with, double weight);

struct CycleQuestion {
  std::vector<scenarios::PlannedFailure> failures;
  double window_phase = 0;  ///< as in endless()
  double phase = 0;         ///< share of the checkpoint cycle that is over when the first one strikes
  Duration cycle;           ///< between two triggers
  uint64_t first_warm = 1;  ///< the number, from 1, of the first trigger that finds the state filled
  Time first_trigger;       ///< as early_checkpoint()
  Duration checkpoint;      ///< how long one takes
  int64_t usual_lag = 0;    ///< records; a job that is no further behind is level
  int64_t mean_lag = 0;
  bool saturated = false;  ///< the job cannot catch up; its cycle ends when lost progress is regained
  Duration patience;       ///< so long after the first failure observation ends
  Duration lasting;        ///< until a failed node is back
  /// Nodes that may be hit instead of the planned one, where that is the only failure. The victim is the one at the
  /// share `victim` of those among them that are not idle workers.
  std::vector<std::string> eligible;
  double victim = 0;
};
/// The failures as faults. The first one is anchored at a trigger, so that its phase is right for any interval.
std::vector<faults::Fault> faults_of(const CycleQuestion& question);
CycleObservation observe_cycle(const scenarios::Scenario& scenario, uint64_t seed, const CycleQuestion& question);

}  // namespace wavetank::tuning
