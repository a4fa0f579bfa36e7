// These runs are made only after a failure, because most searches need none.
#include "real/search/control_runs.h"

#include <algorithm>

#include "real/judge/judge.h"
#include "real/search/confirmation.h"
#include "real/search/flink_set.h"
#include "real/spec/application.h"

namespace wavetank::real {
namespace {

bool passes_without_faults(const scenarios::Scenario& scenario, const SearchSettings& settings, uint64_t seed) {
  const scenarios::RunResult run = run_real(*settings.experiment_of(scenario), seed, settings.options).result;
  return judge_real(scenario, {&run}, true).conclusion == scenarios::ScenarioResult::Conclusion::kPassed;
}

}  // namespace

void control_processing_time(const scenarios::Scenario& scenario, const SearchSettings& settings, RealOutcome& run) {
  const ApplicationSpec* const spec = application_of(scenario);
  const auto has_more_than_duplicates = [](const Finding& finding) {
    return finding.invariant.ends_with("-once") && finding.violations > finding.doubled;
  };
  if (spec == nullptr || !spec->flink.given() || scenario.faults.faults.empty() || !run.record ||
      std::ranges::none_of(run.result.findings, has_more_than_duplicates))
    return;
  settings.tell("A fault has changed the results. Checking whether a burst of input alone does that.");
  SearchSettings burst = settings;
  burst.options.burst = true;
  const bool passed = passes_without_faults(without_faults_and_limits(scenario), burst, run.result.seed);
  add_control(*settings.experiment_of(scenario), {ControlRun::Kind::kBurst, passed}, run.result, *run.record);
}

void control_long_outage(const SearchSubject& subject, const scenarios::Scenario& scenario,
                         const SearchSettings& settings, RealOutcome& run) {
  if (!has_failed(run.result) || !run.record || is_flink_job(subject)) return;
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
