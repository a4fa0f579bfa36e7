// The two kinds of caveat in reports: notes, which may be cut, and differences, which are always printed in full.
#pragma once

#include <string>
#include <vector>

#include "harness/result.h"

namespace wavetank::reports {

/// The caveats that are not differences.
std::vector<std::string> notes_of(const harness::RunResult& run);
/// The same of all scenarios, each text once.
std::vector<std::string> notes_of(const harness::SuiteResult& suite);

/// Whether one of the scenario's reasons, which reports print anyway, already contains the difference.
bool is_a_reason(const harness::ReachedDifference& difference, const harness::ScenarioResult& scenario);

/// "classic-queue-sync (accepted): The classic queue …".
std::string difference_text(const harness::ReachedDifference& difference);

/// The differences that are no reason, each once, and the first few notes.
std::vector<std::string> listed_caveats(const harness::SuiteResult& suite);

/// "3 caveats and 22 guessed values (--verbose)", and the names of those that could change a verdict; "" if there are
/// none.
std::string caveat_count(const harness::SuiteResult& suite);

}  // namespace wavetank::reports
