// The patterns of failure that a record can prove. Each function returns nothing unless the requests show its pattern.
#pragma once

#include "real/cause/damage.h"
#include "real/cause/story.h"
#include "real/progress/obstacles.h"

namespace wavetank::real {

Explanation explain_loss(const Calls& calls, const InputEntry& input, const std::vector<TracedResult>& results);
Explanation explain_duplicate(const Calls& calls, const ResultPair& copies);
Explanation explain_wrong_result(const Calls& calls, const InputEntry& input);
Explanation explain_reordering(const Calls& calls, const ResultPair& pair);
Explanation explain_stall(const Calls& calls, const Obstacle& obstacle);

/// These two can both lose and duplicate the result of `input`. `consequence` says which.
Explanation explain_late_transaction_end(const Calls& calls, const InputEntry& input, const std::string& consequence);
Explanation explain_reused_offset(const Calls& calls, const InputEntry& input, const std::string& consequence);

/// Whether a call has failed, or has taken so long that its client may have taken it for failed.
bool may_have_failed(const Call& call);

}  // namespace wavetank::real
