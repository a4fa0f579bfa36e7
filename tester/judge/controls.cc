// A fault delays input and then releases it at once. What that alone changes is not the fault's damage.
#include "tester/judge/controls.h"

#include "faults/waiver.h"
#include "harness/run/assessment.h"

namespace wavetank::tester {
namespace {

void note_replay(const ControlRun& replay, harness::RunResult& run) {
  if (run.real) run.real->exact = replay.passed;
  if (replay.passed) return;
  const std::string text = "This run is not exact: " + replay.note +
                           ". A program may read something that the seed does not decide, such as a file that an "
                           "earlier run wrote.";
  if (run.outcome != harness::Outcome::kHeld) return run.caveats.push_back({.id = "not-exact", .text = text});
  run.outcome = harness::Outcome::kNondeterministic;
  run.trouble = text + "\n";
}

}  // namespace

std::string timing_doubt(std::span<const ControlRun> controls, const std::string& output) {
  for (const ControlRun& control : controls) {
    if (control.kind == ControlRun::Kind::kPrevious) continue;
    if (control.passed || control.kind == ControlRun::Kind::kReplay) continue;
    if (!control.note.empty() && control.note != output) continue;
    return control.kind == ControlRun::Kind::kBurst
               ? "but a burst of input without a fault does not pass either, so the results may depend on processing "
                 "time"
               : "but so slow an input does not pass without the fault either; --longest-outage 0s leaves such faults "
                 "out";
  }
  return {};
}

void conclude_with_controls(std::span<const ControlRun> controls, harness::RunResult& run) {
  const std::string doubt = timing_doubt(controls, "");
  for (Finding& finding : run.findings)
    if (!doubt.empty() && finding.verdict == Verdict::kViolated && finding.invariant == "convergence")
      faults::waive_finding(finding, finding.summary + ", " + doubt);
  run.outcome = harness::outcome_of(run.findings);
  for (const ControlRun& control : controls)
    if (control.kind == ControlRun::Kind::kReplay) note_replay(control, run);
}

}  // namespace wavetank::tester
