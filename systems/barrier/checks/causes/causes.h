// Causes: which violations of a run follow from a setting, and what a safe value is.
#pragma once

#include <cstdint>
#include <vector>

#include "systems/barrier/evidence/evidence.h"
#include "systems/barrier/world/run_context.h"
#include "systems/pipeline/checks/gathering.h"

namespace wavetank::barrier {

/// A finished run, with its faults injected, and what it was judged by.
struct JudgedRun {
  const scenarios::Scenario& scenario;
  uint64_t seed;
  const RunContext& context;
  const Evidence& evidence;
  const pipeline::Gathered& gathered;
  int64_t settled;  ///< the checkpoint up to which the output of an unfinished job was judged; 0 for all output
};

/// Fills in `setting` and `advice`, and extends `summary`, of each violated finding that the evidence traces to a
/// setting. Verdicts do not change. Some causes are confirmed by simulating the same seed with a safe value.
void attribute_to_settings(const JudgedRun& run, std::vector<faults::Finding>& findings);

}  // namespace wavetank::barrier
