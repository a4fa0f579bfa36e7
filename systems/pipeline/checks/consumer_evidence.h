// The consumer's view of a run and the scenario's limits on it, for the invariants `output-gap` and `latency`.
#pragma once

#include <optional>

#include "faults/consumer_view.h"
#include "faults/finding.h"

namespace wavetank::pipeline {

struct ConsumerEvidence {
  faults::ConsumerView view;
  /// The longest censored gap. It meets no limit, even if `view.longest_gap` is longer and does.
  std::optional<faults::OutputGap> open_gap;
  std::optional<Duration> gap_limit;
  faults::LatencyLimits latency_limits;
  Duration checkpoint_interval;
  Duration longest_window;  ///< 0s: the job has no window
  Duration out_of_order;    ///< the largest of all sources
};

}  // namespace wavetank::pipeline
