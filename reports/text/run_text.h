// The sentences on a scenario's setting and on the harm of a run, which several answers share.
#pragma once

#include <string>
#include <vector>

#include "harness/result.h"

namespace wavetank::reports {

/// "This is a simulation of `orders` (Flink, 500 records/s on 2 workers) with a crash of worker-1."
std::string setting_sentence(const std::string& name, const harness::Subject& subject, bool real = false);
inline std::string setting_sentence(const harness::ScenarioResult& scenario) {
  return setting_sentence(scenario.name, scenario.subject);
}

/// The sentence that names the guesses and the unmeasured behaviour; "" if there are none.
std::string basis_note(const harness::Subject& subject);

/// The duplicated records or results of a run, in real records.
uint64_t duplicates_of(const harness::RunResult& run);

/// A clause for each kind of loss, drop or duplicate: "36 of 2,400 tasks were lost".
std::vector<std::string> harm_clauses(const harness::RunResult& run);

/// "no record was lost or duplicated"; "" unless the run has checked that.
std::string harmless_clause(const harness::RunResult& run);
/// "" unless the results stayed later than without faults.
std::string stays_slower_sentence(const harness::RunResult& run);

}  // namespace wavetank::reports
