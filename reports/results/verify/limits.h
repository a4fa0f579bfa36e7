// The verdicts on the limits of recovery time, output gap and latency.
#pragma once

#include <vector>

#include "faults/finding.h"
#include "reports/results/verify/timing.h"
#include "reports/results/verify/verification.h"

namespace wavetank::verify {

struct LimitVerdicts {
  std::vector<Finding> findings;  ///< one for each limit; none for a shard, which sees longer gaps than there are
  std::vector<Remark> doubts;     ///< one for each limit whose figure was not measured, or not precisely enough
};

LimitVerdicts judge_limits(const Verification& verification, const OutputResult& output, const OutputTiming& timing);

}  // namespace wavetank::verify
