// Failures that a scenario accepts. They are matched after the verdict, and change no finding.
#pragma once

#include <string>
#include <vector>

#include "harness/result.h"
#include "tester/spec/application.h"

namespace wavetank::tester {

struct NamedFault {
  std::string kind;
  std::string name = {};  ///< "": only the description of all faults names it
  Time start = {};
  Time end = Time::never();
};

/// The faults of a run, as a known failure can name them.
struct NamedFaults {
  std::vector<NamedFault> faults;
  std::string description;  ///< from a search, or the summary of its reproducer
};

/// Those of the scenario's plan that had an effect in `run`.
NamedFaults faults_of_plan(const harness::Scenario& scenario, const harness::RunResult& run);
bool applies_to(const KnownFailureSpec& known, const NamedFaults& faults);

/// Sets RealRun::known if the scenario's entries explain every violated check and every damaged result, and otherwise
/// RealRun::acceptance. Only an application has known failures.
void accept_known_failures(const harness::Scenario& scenario, const NamedFaults& faults, harness::RunResult& run);
/// The same for the scenario's own plan.
void accept_known_failures(const harness::Scenario& scenario, harness::RunResult& run);
/// One sentence for each entry that has accepted none of the runs of the scenario's own plan.
std::string unused_known_failures(const harness::Scenario& scenario, const std::vector<harness::RunResult>& runs);

std::vector<SpecMistake> known_failure_mistakes(const KnownFailureSpec& known);

}  // namespace wavetank::tester
