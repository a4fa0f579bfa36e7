// An estimate of how a sink's results are delayed without faults, for output that has no fault-free run.
#pragma once

#include <span>

#include "faults/output_series.h"

namespace wavetank::faults {

/// The peak that a delay reaches in each cycle of batches or commits.
struct UsualPeak {
  Duration peak;
  /// Two cycles ended before the first fault. Otherwise the peak is that of the calmest part of the whole run.
  bool before_fault = false;
  Time sample_from;  ///< where the sample before the fault begins
};

struct UsualOutput {
  UsualPeak delay;
  UsualPeak commit_wait;
  Duration batching;      ///< the part of the delay for which the oldest result waits for its batch; else about 0s
  Duration pause;         ///< between two writes
  Duration commit_cycle;  ///< by how much the wait for a commit varies
};

/// From the later half of the time before `fault`, because a job starts slowly. `buckets` are ascending and not empty.
UsualOutput usual_output(std::span<const WrittenResults> buckets, Time fault);

}  // namespace wavetank::faults
