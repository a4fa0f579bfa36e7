// From the counts of runs, and what their scenarios say.
#include "reports/late_records.h"

#include <algorithm>

#include "reports/ink.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

double share_of_input(const scenarios::RunResult& run) {
  return static_cast<double>(run.counts.late_inputs) /
         static_cast<double>(std::max<uint64_t>(run.counts.input_records, 1));
}

}  // namespace

bool lacks_late(const scenarios::SuiteResult& suite, const scenarios::RunResult& run) {
  const scenarios::ScenarioResult* scenario = scenario_of(suite, run);
  const bool unexpected = std::ranges::any_of(run.findings, [](const faults::Finding& finding) {
    return finding.invariant == "output-size" && finding.verdict == faults::Verdict::kViolated;
  });
  return run.counts.late_inputs > 0 && (unexpected || !(scenario && scenario->late_expected));
}

const scenarios::RunResult* most_late(const scenarios::SuiteResult& suite, const scenarios::ScenarioResult* scenario) {
  const scenarios::RunResult* most = nullptr;
  for (const scenarios::RunResult& run : suite.runs)
    if (lacks_late(suite, run) && (!scenario || scenario_of(suite, run) == scenario) &&
        (!most || share_of_input(run) > share_of_input(*most)))
      most = &run;
  return most;
}

std::string late_share(const scenarios::RunResult& run) {
  return fmt::format("{} of {} arrived too late for their windows", grouped(run.counts.late_inputs),
                     counted(run.counts.input_records, "record"));
}

std::string late_advice(const scenarios::RunResult& run) {
  const Duration late_by = run.counts.late_by;
  return fmt::format(
      "In scenario `{}`, seed {}, {} of {} arrived after their windows had closed and are missing from the results. "
      "Raise "
      "`job.sources.NAME.out_of_order`{} to include them, or accept them with `expect: {{late: ..{}}}`.",
      run.scenario, run.seed, grouped(run.counts.late_inputs), counted(run.counts.input_records, "record"),
      late_by > Duration{} ? " by " + for_people(late_by) : "", run.counts.late_records);
}

}  // namespace wavetank::reports
