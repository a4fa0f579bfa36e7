// The findings about a job's output, for any stream engine.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "systems/pipeline/checks/gathering.h"
#include "systems/pipeline/checks/waiver.h"

namespace wavetank::pipeline {

/// Of the verdicts on several sinks or copies, the most severe one stands.
std::ptrdiff_t severity(faults::Verdict verdict);

/// `findings` must contain the invariant.
faults::Finding& finding_of(std::string_view invariant, std::vector<faults::Finding>& findings);

/// Judges an invariant of outputs for each sink, and replaces its finding by the combined one. False if it is violated.
bool judge_outputs(std::string_view invariant, Gathered& gathered, const std::vector<WaiverReason>& waivers,
                   std::vector<faults::Finding>& findings);

/// Removes the findings on guarantees other than the invariant `promise`, and on limits that are not set.
void forget_other_promises(const ExpectedOutput& expect, const std::string& promise,
                           std::vector<faults::Finding>& findings);

}  // namespace wavetank::pipeline
