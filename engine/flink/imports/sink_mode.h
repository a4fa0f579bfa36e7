// Whether a sink of the real job writes in transactions.
#pragma once

#include <string>

#include "engine/common/imports/choices.h"
#include "engine/flink/imports/flink_job.h"

namespace wavetank::imports {

/// Chooses the mode of `sink`, which stands for the first sink of `vertex`, from the plan and the metrics. Guesses it
/// if they do not show it. No vertex reads from `vertex`.
void choose_sink_mode(const FlinkJob& job, const FlinkVertex& vertex, const std::string& sink, Choices& choices);

/// Unless the mode of `sink` is known, guesses transactions, which delay output the most, and lets the scenario expect
/// only at-least-once output, which the real sink may be limited to.
void guess_sink_mode(const std::string& sink, Choices& choices);

}  // namespace wavetank::imports
