// These runs are made only after a failure, because most searches need none.
#include "real/search/control_runs.h"

#include "real/application/learning.h"
#include "real/judge/judge.h"
#include "real/search/adapter.h"
#include "real/search/confirmation.h"

namespace wavetank::real {

bool passes_without_faults(const scenarios::Scenario& scenario, const SearchSettings& settings, uint64_t seed) {
  return shows_no_damage(scenario, run_real(*settings.experiment_of(scenario), seed, settings.options).result);
}

void add_control_runs(const scenarios::Scenario& scenario, const SearchSettings& settings, RealOutcome& run) {
  for (const FaultAdapter* adapter : fault_adapters()) adapter->control(scenario, settings, run);
}

void control_long_outage(const SearchSubject& subject, const scenarios::Scenario& scenario,
                         const SearchSettings& settings, RealOutcome& run) {
  if (!has_failed(run.result) || !run.record || subject.costly) return;
  // An input that keeps its rate has failed the burst, which is all that is known of the backlog after an outage.
  const bool stalled = run.result.outcome == scenarios::Outcome::kNotConverged;
  if (subject.keeps_rate && !stalled && !run.record->header.controls.empty()) return;
  ControlRun control{ControlRun::Kind::kBurst, false};
  if (!subject.keeps_rate) {
    scenarios::Scenario fault_free = scenario;
    fault_free.faults = {};
    control = {ControlRun::Kind::kSlowInput, passes_without_faults(fault_free, settings, run.result.seed)};
  }
  add_control(*settings.experiment_of(scenario), control, run.result, *run.record);
}

}  // namespace wavetank::real
