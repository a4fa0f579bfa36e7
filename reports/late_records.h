// Late records that nobody expects: no invariant speaks of them, since the engine is right to refuse them, and yet
// results lack them.
#pragma once

#include <string>

#include "scenarios/result.h"

namespace wavetank::reports {

/// Whether `run` refused records as late, and its scenario does not say how many it may, or other numbers.
bool lacks_late(const scenarios::SuiteResult& suite, const scenarios::RunResult& run);

/// Of such runs the one that refused the most for its input; nullptr when there is none. With `scenario`, of that one
/// alone.
const scenarios::RunResult* most_late(const scenarios::SuiteResult& suite,
                                      const scenarios::ScenarioResult* scenario = nullptr);

/// "118 of 3,000 records arrived too late for their windows"; a record counts for each window that refused it.
std::string late_share(const scenarios::RunResult& run);

/// What became of them in `run`, and what would help; a few sentences.
std::string late_advice(const scenarios::RunResult& run);

}  // namespace wavetank::reports
