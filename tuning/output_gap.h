// Output gaps and stalls: for how long a reader of committed output receives nothing.
#pragma once

#include <string>

#include "tuning/trial.h"

namespace wavetank::tuning {

/// The longest time between two commits of one sink's output, among the gaps that end after `from`. With a long window
/// a trial sees too few results, and the figure is derived: the window's length plus the longest time between two
/// completed checkpoints.
Duration longest_output_gap(const Trial& trial, Time from);

/// Why results do not reach the consumer, as a phrase; "" if they do. A sink without results is a stall if no other
/// sink has any, or if a silent partition holds back the watermark.
std::string stall_reason(const Trial& trial);

}  // namespace wavetank::tuning
