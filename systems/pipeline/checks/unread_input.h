// Input that readers passed over or could not read, and the setting that caused it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "faults/history.h"
#include "systems/pipeline/run/deployment.h"
#include "wavetank/instance.h"

namespace wavetank::pipeline {

/// The offsets [from, to) that a reader reported as skipped.
struct SkippedRange {
  engine::PartitionId partition;
  uint64_t from = 0;
  uint64_t to = 0;
  uint64_t deleted_to = 0;  ///< the brokers had deleted those below it by then; the others were still in the log
};

std::vector<SkippedRange> skipped_ranges(const faults::History& history);

/// The cause of a violation that follows from deleted or skipped input, if the run had any.
std::optional<Cause> explain_unread_input(const Deployment& deployment, const faults::History& history,
                                          const Finding& violation);

}  // namespace wavetank::pipeline
