// Separating the failing runs that a setting explains from those that may be bugs.
#pragma once

#include <span>

#include "scenarios/result.h"

namespace wavetank::scenarios::search {

/// The first violation of `run` if every one of them names a setting; nullptr if some violation names none, or if the
/// run held, crashed or was not deterministic.
const faults::Finding* explained_violation(const RunResult& run);

/// Counts the failing ones of `runs` by cause. Settings are in order of first occurrence.
FailureCauses failure_causes(std::span<const RunResult> runs);

}  // namespace wavetank::scenarios::search
