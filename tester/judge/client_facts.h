// What the programs' requests show of their clients.
#pragma once

#include <vector>

#include "tester/progress/activity.h"

namespace wavetank::tester {

/// As the record's adapter reads them. `activity` is the record's, replayed.
std::vector<harness::ClientFact> client_facts(const Record& record, const Activity& activity);
/// Those that are the same in every run: without measured times.
std::vector<harness::ClientFact> lasting_facts(const Record& record);

}  // namespace wavetank::tester
