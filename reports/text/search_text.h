// What reports say of a search on real processes, and of the cause of a real run's failure.
#pragma once

#include <string>

#include "harness/result.h"

namespace wavetank::reports {

/// The first run that counts against its scenario and has a cause; null if there is none.
const harness::RunResult* explained_run(const harness::SuiteResult& suite);
/// "The plan failed in 3 of 3 runs."; "" if it was not repeated.
std::string repeats_sentence(const harness::RealRun& run);

/// How many failures stayed unconfirmed, and the first of them, followed by a space; "" after a confirmed failure.
std::string unconfirmed_sentences(const harness::RealSearch& search);
/// What was tried, in how many runs, and how long it took.
std::string search_sentence(const harness::RealSearch& search);

}  // namespace wavetank::reports
