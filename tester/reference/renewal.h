// Whether a kept reference still holds, judged by one new fault-free run.
#pragma once

#include <string>

#include "tester/application/learning.h"

namespace wavetank::tester {

struct RenewedReference {
  FaultFreeRecords runs;  ///< the new run has replaced the first steady one
  Learning learning;      ///< from those
};

/// Fails with what has changed, such as "the results in payments differ". It holds only if the new run has the results
/// of the kept ones, and Wavetank learns exactly the same with it as without it. A column that has varied therefore
/// cannot become a compared one because the new run happens to agree with one of the kept runs.
std::expected<RenewedReference, std::string> renew_reference(const harness::Scenario& scenario,
                                                             const FaultFreeRecords& kept, const Record& fresh);

}  // namespace wavetank::tester
