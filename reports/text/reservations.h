// The sentences on settings and faults that had less effect than their author meant.
#pragma once

#include <string>
#include <vector>

#include "harness/result.h"

namespace wavetank::reports {

/// Each sentence once: "Ignored: …". Unless all scenarios have it, it names the first one that does.
std::vector<std::string> ignored_sentences(const harness::SuiteResult& suite);
/// The sentences on faults that prove little: they hit only idle workers, or came after all input.
std::vector<std::string> weak_fault_sentences(const harness::SuiteResult& suite);
/// Both of the above.
std::vector<std::string> reservations_of(const harness::SuiteResult& suite);

/// The fault of a run without any recovery that hit only workers without a task; null for every other run.
const faults::LedgerEntry* struck_in_vain(const harness::RunResult& run);

}  // namespace wavetank::reports
