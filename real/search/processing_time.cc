// A replay is a burst. A Flink job has none among its runs without faults, because few failures need one.
#include "real/search/processing_time.h"

#include "faults/waiver.h"
#include "real/application/spec.h"
#include "real/judge/judge.h"
#include "scenarios/run/assessment.h"

namespace wavetank::real {

void doubt_processing_time(scenarios::Scenario scenario, SearchSettings settings, scenarios::RunResult& run) {
  const ApplicationSpec* const spec = application_of(scenario);
  if (spec == nullptr || !spec->flink.given() || scenario.faults.faults.empty() || !run.real || !run.real->cause)
    return;
  const std::string pattern = run.real->cause->pattern;
  if (run.outcome != scenarios::Outcome::kViolated || (pattern != "state-outside-checkpoint" && pattern != "unknown"))
    return;
  settings.tell("A fault has changed the results. Checking whether a burst of input alone does that.");
  scenario = without_faults_and_limits(std::move(scenario));
  settings.options.burst = true;
  const scenarios::RunResult burst = run_real(*settings.experiment_of(scenario), run.seed, settings.options).result;
  if (judge_real(scenario, {&burst}, true).conclusion == scenarios::ScenarioResult::Conclusion::kPassed) return;
  for (Finding& finding : run.findings)
    if (finding.verdict == Verdict::kViolated && finding.invariant.ends_with("-once"))
      faults::waive_finding(finding, finding.summary +
                                         "; but a burst of input without a fault does not pass either, so the "
                                         "results may depend on processing time");
  run.outcome = scenarios::outcome_of(run.findings);
  if (run.outcome == scenarios::Outcome::kHeld) run.real->cause.reset();
}

}  // namespace wavetank::real
