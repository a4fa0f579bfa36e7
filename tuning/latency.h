// Latency: from the end of a result's window, or the arrival of its record, until a reader of committed output has it.
#pragma once

#include "tuning/trial.h"

namespace wavetank::tuning {

/// Of the results that were read in [from, until), as they came.
LatencyCounts latencies(const Trial& trial, Time from, Time until);

/// Of the results that were read since the first `window` ended, as they would be over all phases between the ends of
/// windows and the triggers of checkpoints, which come every `cycle`. A window of an hour and a checkpoint each minute
/// meet at the same phase in a whole run, and at another after the next failure: what was seen of one phase is no
/// quantile.
LatencyCounts latencies_over_phases(const Trial& trial, Duration window, Duration cycle);

}  // namespace wavetank::tuning
