// Corrections to recoveries that source progress alone would report too kindly.
#pragma once

#include <vector>

#include "faults/recovery.h"

namespace wavetank::faults {

/// Censors each episode that caught up only because the input ended: at the rate at which the job worked off its
/// backlog, it would not have caught up with continuing input, or only much later.
void censor_after_input(const History& faulty, const ProgressCurve& fault_free, const RecoveryOptions& options,
                        std::vector<Episode>& episodes);

/// Joins consecutive episodes into one outage unless output was committed in between. A checkpoint that has nothing to
/// commit counts as a commit. If the first checkpoint after such an outage is late, the outage lasts until the commit.
std::vector<Episode> join_outages(const History& faulty, const RecoveryOptions& options, std::vector<Episode> episodes);

}  // namespace wavetank::faults
