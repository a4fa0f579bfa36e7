// The hash join of input and output ids, one spill partition at a time.
#pragma once

#include "verify/ids/side.h"

namespace wavetank::verify {

struct JoinSettings {
  const Options& options;
  uint64_t memory;  ///< for the hash table of one thread
  records::Control& control;
};

/// Takes partitions from `next` until none is left, marks the records that are wrong on both sides, and returns the
/// counts and latencies. Unexpected output is marked but not counted. Two threads may run this at the same time.
OutputResult join_ids(Side& input, Side& output, std::atomic<size_t>& next, const JoinSettings& settings);

}  // namespace wavetank::verify
