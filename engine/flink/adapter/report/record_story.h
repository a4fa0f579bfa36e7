// RecordStory: what became of the records that an output is wrong about: the run once more, with suspects watched.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/flink/adapter/evidence/inputs.h"
#include "engine/flink/adapter/world/run_context.h"

namespace wavetank::flink {

/// Repeats a run that is over, and tells the story of the first wrong results of each sink: a headline each, then the
/// observations and steps in order. The repetition must have the digest of the original: if not, that is all that is
/// told.
std::vector<harness::ToldLine> tell_record_stories(RunContext& original, uint64_t seed,
                                                   const std::map<std::string, oracle::OutputEvidence>& outputs);

}  // namespace wavetank::flink
