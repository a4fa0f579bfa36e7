// The accounts of failures after a bad record, and after a connection has died silently.
#pragma once

#include <vector>

#include "harness/real_run.h"
#include "tester/cause/calls.h"
#include "tester/cause/damage.h"

namespace wavetank::tester {

/// Begins each story with the bad record. If that was the only fault, a stall and a loss get its own patterns.
void explain_bad_records(const Calls& calls, const std::vector<DamagedResult>& damaged,
                         std::vector<harness::FailureCause>& causes);

/// Tells of each socket that was still half open at the end. If its program has not called that server since, a stall
/// and results that stay away get the pattern `half-open-connection`.
void explain_half_open(const Calls& calls, const std::vector<DamagedResult>& damaged,
                       std::vector<harness::FailureCause>& causes);

}  // namespace wavetank::tester
