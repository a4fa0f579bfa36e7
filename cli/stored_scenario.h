// The scenarios of stored results, read again, so that this build can simulate them.
#pragma once

#include <string>
#include <vector>

#include "scenarios/suite/suite.h"
#include "wavetank/result.h"

namespace wavetank::cli {

/// A result holds its scenario's text with all linked settings. Event files are looked for beside `path`.
Result<scenarios::Scenario> scenario_in_result(const scenarios::ScenarioResult& result, const std::string& path,
                                               const std::vector<std::string>& settings);

/// Releases up to 0.4 had another model of Flink's failure detection, so their times differ from today's although the
/// job is the same. This returns `baseline` with such runs simulated again, for the scenarios that `now` has too. Runs
/// that cannot be repeated stay as they are.
scenarios::SuiteResult with_current_model(scenarios::SuiteResult baseline, const scenarios::SuiteResult& now,
                                          const scenarios::SuiteOptions& options);

}  // namespace wavetank::cli
