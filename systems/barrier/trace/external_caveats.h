// The differences from Flink in at-least-once checkpoints, lookups, functions and change data capture.
#pragma once

#include <string>
#include <vector>

#include "engine/job/graph.h"
#include "faults/history.h"

namespace wavetank::barrier {

/// Appends a sentence for each difference that the run reached.
void add_external_caveats(const engine::JobSpec& job, const faults::History& outline,
                          std::vector<std::string>& caveats);

/// Appends a sentence for each stateful operator that treats the updates and deletes of a table as inserts.
void add_change_caveats(const engine::JobSpec& job, std::vector<std::string>& caveats);

}  // namespace wavetank::barrier
