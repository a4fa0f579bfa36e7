// Whether results of two releases have measured their recoveries in the same way.
#pragma once

#include <optional>

#include "scenarios/result.h"

namespace wavetank::reports {

/// True if both have the same RunResult::recovery_rule, or if the rules differ in nothing that their runs contain.
/// Rule 2 differs from rule 1 for shutdowns, for simulated systems that process no records, and for a few late stalls.
/// Those show as the same run with other recoveries.
bool have_comparable_recoveries(const scenarios::SuiteResult& before, const scenarios::SuiteResult& now);

/// `now`, with its slowdowns counted as the same scenarios of `before` count them. Nothing if they already are.
std::optional<scenarios::SuiteResult> with_slowdown_rule_of(const scenarios::SuiteResult& before,
                                                            const scenarios::SuiteResult& now);

}  // namespace wavetank::reports
