// Failures that a scenario accepts. They are matched after the verdict, and change no finding.
#pragma once

#include <string>
#include <vector>

#include "real/application/spec.h"
#include "real/application/validation.h"
#include "scenarios/result.h"

namespace wavetank::real {

/// The faults of a run, as a known failure can name them.
struct NamedFaults {
  std::vector<std::string> kinds;  ///< the last is the one that a new entry gets
  std::vector<std::string> names;  ///< ids, or the description from a search; likewise
};

/// Those of the scenario's plan that had an effect in `run`.
NamedFaults faults_of_plan(const scenarios::Scenario& scenario, const scenarios::RunResult& run);
bool applies_to(const KnownFailureSpec& known, const NamedFaults& faults);

/// Sets RealRun::known if the scenario's entries explain every violated check and every damaged result, and otherwise
/// RealRun::acceptance. Only an application has known failures.
void accept_known_failures(const scenarios::Scenario& scenario, const NamedFaults& faults, scenarios::RunResult& run);
/// The same for the scenario's own plan. A run that passes gets a caveat for each entry that has not occurred.
void accept_known_failures(const scenarios::Scenario& scenario, scenarios::RunResult& run);

std::vector<SpecMistake> known_failure_mistakes(const KnownFailureSpec& known);

}  // namespace wavetank::real
