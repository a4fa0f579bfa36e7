// Allowance: how long a result may take before it is late.
#pragma once

#include <span>
#include <vector>

#include "faults/output_series.h"
#include "wavetank/availability.h"

namespace wavetank::faults {

/// How results that are due at some time fare without faults.
struct UsualDelay {
  Duration peak;
  Duration batching = {};  ///< the part of `peak` for which the oldest result waits for its batch
  Duration silence = {};   ///< for this long before, no result was due, as between two windows
};

class Allowance {
 public:
  /// An estimate, which is the same at all times.
  explicit Allowance(UsualDelay estimate) : estimate_(estimate) {}
  /// From the results of the fault-free run, which must not be empty. Its delays repeat every `cycle`.
  Allowance(std::span<const WrittenResults> fault_free, Duration cycle);

  /// The peak that the fault-free run reaches both shortly before and shortly after `results` were due. A stall that
  /// recurs in every cycle is thus allowed at any phase, because a restart shifts the phase. A single one, such as the
  /// job's start or a surge, is allowed only while it lasts. O(log n).
  UsualDelay for_results(const WrittenResults& results) const;

  bool is_estimate() const { return due_.empty(); }
  /// How far for_results() looks in each direction.
  Duration horizon() const { return horizon_; }

 private:
  UsualDelay peak_between(Time from, Time until) const;
  Duration silence_before(Time due) const;

  UsualDelay estimate_ = {};
  Duration horizon_ = {};
  std::vector<Time> due_;          // of the oldest and the newest result of each bucket; ascending
  std::vector<UsualDelay> peaks_;  // a segment tree, whose leaves belong to due_
  std::vector<Interval> busy_;     // as due_spans()
};

/// The times in which results were due: ascending, and more than `resolution` apart.
std::vector<Interval> due_spans(std::span<const WrittenResults> buckets, Duration resolution);

}  // namespace wavetank::faults
