// The part of a comparison that follows from the settings: what changed, what was tried for it, and what stays open.
#pragma once

#include <functional>
#include <string>

#include "reports/baseline.h"

namespace wavetank::reports {

/// Simulates the failure `id` with the settings of both sides.
using TryFailure = std::function<FailureTrial(const scenarios::ScenarioResult& before,
                                              const scenarios::ScenarioResult& now, const std::string& id)>;

/// As compare(), which leaves every changed setting untested.
Comparison compare_with_trials(const scenarios::SuiteResult& before, const scenarios::SuiteResult& now,
                               const NoiseFloor& floor, const TryFailure& try_failure);

/// Empty unless both sides record their settings.
std::vector<ChangedSetting> changed_settings(const scenarios::ScenarioResult& before,
                                             const scenarios::ScenarioResult& now);

/// Adds the regressions and the untested changes that follow from `compared.changed_settings`. A setting is tried only
/// until it shows a regression. `try_failure` may be empty.
void judge_settings(const std::function<FailureTrial(const std::string& id)>& try_failure,
                    ScenarioComparison& compared);

/// Each suite has one scenario, with the same seeds. Sets all but the names and the command.
FailureTrial judge_trial(const scenarios::SuiteResult& before, const scenarios::SuiteResult& now,
                         const NoiseFloor& floor);
/// Whether further seeds could turn the trial into a regression.
bool needs_more_seeds(const FailureTrial& trial);

/// Nothing regressed, but something is untested.
bool is_inconclusive(const Comparison& comparison);
/// "no regressions", "2 scenarios regressed", "inconclusive".
std::string comparison_outcome(const Comparison& comparison);

}  // namespace wavetank::reports
