// These runs are made only after a failure, because most searches need none.
#include "tester/search/control_runs.h"

#include "base/ranges.h"
#include "faults/waiver.h"
#include "harness/run/assessment.h"
#include "tester/application/learning.h"
#include "tester/search/adapter.h"
#include "tester/search/confirmation.h"
#include "wavetank/system.h"

namespace wavetank::tester {

bool passes_without_faults(const harness::Scenario& scenario, const SearchSettings& settings, uint64_t seed) {
  return shows_no_damage(scenario, run_real(*settings.experiment_of(scenario), seed, settings.options).result);
}

void add_control_runs(const harness::Scenario& scenario, const SearchSettings& settings, RealOutcome& run) {
  for (const FaultAdapter* adapter : fault_adapters()) adapter->control(scenario, settings, run);
}

void control_long_outage(const SearchSubject& subject, const harness::Scenario& scenario,
                         const SearchSettings& settings, RealOutcome& run) {
  if (!has_failed(run.result) || !run.record || subject.costly) return;
  // An input that keeps its rate has failed the burst, which is all that is known of the backlog after an outage.
  const bool stalled = run.result.outcome == harness::Outcome::kNotConverged;
  if (subject.keeps_rate && !stalled && !run.record->header.controls.empty()) return;
  ControlRun control{ControlRun::Kind::kBurst, false};
  if (!subject.keeps_rate) {
    harness::Scenario fault_free = scenario;
    fault_free.faults = {};
    control = {ControlRun::Kind::kSlowInput, passes_without_faults(fault_free, settings, run.result.seed)};
  }
  add_control(*settings.experiment_of(scenario), control, run.result, *run.record);
}

void control_time_limits(const SearchSubject& subject, const harness::Scenario& scenario,
                         const SearchSettings& settings, RealOutcome& run) {
  const std::vector<std::string> violated = harness::violated_by(run.result);
  if (violated.empty() || !ranges::all_of(violated, is_time_check) ||
      scenario.system->duration() <= subject.scenario.system->duration())
    return;
  harness::Scenario fault_free = scenario;
  fault_free.faults = {};
  const std::vector<std::string> without_faults =
      harness::violated_by(run_real(*settings.experiment_of(fault_free), run.result.seed, settings.options).result);
  for (Finding& finding : run.result.findings)
    if (is_time_check(finding.invariant) && ranges::count(without_faults, finding.invariant) != 0)
      faults::waive_finding(finding,
                            "the limit is also broken without the fault, at the lower rate at which the input outlasts "
                            "it; send more `records`, so that the input keeps its rate");
  run.result.outcome = harness::outcome_of(run.result.findings);
}

}  // namespace wavetank::tester
