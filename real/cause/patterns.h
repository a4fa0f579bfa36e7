// The patterns of failure that a record can prove. Each function returns nothing unless the requests show its pattern
// for the very result that went wrong.
#pragma once

#include "real/cause/story.h"
#include "real/cause/trail.h"
#include "real/progress/obstacles.h"

namespace wavetank::real {

Explanation explain_skipped_input(const Trail& trail);
Explanation explain_loss(const Trail& trail);
Explanation explain_lost_request(const Trail& trail);
Explanation explain_lost_file_write(const Trail& trail);
Explanation explain_needless_replay(const Trail& trail);
Explanation explain_duplicate(const Trail& trail);
Explanation explain_repeated_effect(const Trail& trail);
Explanation explain_stale_state(const Trail& trail);
Explanation explain_lost_state(const Trail& trail);
Explanation explain_late_transaction_end(const Trail& trail);
Explanation explain_reused_offset(const Trail& trail);
Explanation explain_reordering(const Calls& calls, const ResultPair& pair);
Explanation explain_stall(const Calls& calls, const Obstacle& obstacle);

/// Adds who took an HTTP request or a command, and its outcome. Adds nothing for a Kafka record.
void tell_request(const Calls& calls, const InputEntry& input, Story& story);
/// Adds what the last fault did to a file, if anything.
void tell_disk_faults(const Calls& calls, Story& story);

/// Whether a call has failed, or has taken so long that its client may have taken it for failed.
bool may_have_failed(const Call& call);

}  // namespace wavetank::real
