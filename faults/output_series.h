// The times of one sink's results, summarised as they come. Simulations, real runs and `verify` all measure with it.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "faults/consumer_view.h"

namespace wavetank::faults {

/// Results that were written at about the same time. A result's *delay* lasts from when it is due until it is written,
/// and its *commit wait* from then until a read_committed consumer can read it.
struct WrittenResults {
  Time first;  ///< when the first was written
  Time last;
  Duration least_delay;
  Duration delay;             ///< the longest
  Duration commit_wait = {};  ///< the longest

  static WrittenResults one(Time due, Time written, Time readable) {
    return {written, written, written - due, written - due, readable - written};
  }
  /// Bounds on when these results were due.
  Time oldest_due() const { return first - delay; }
  Time newest_due() const { return last - least_delay; }
};
BOOST_DESCRIBE_STRUCT(WrittenResults, (), (first, last, least_delay, delay, commit_wait))

/// Buckets by time of writing, whose width doubles from 1 ms whenever more than kMostBuckets are in use. The memory is
/// therefore bounded, and results may be added in any order.
class OutputSeries {
 public:
  static constexpr size_t kMostBuckets = 16'384;

  void add(const WrittenResults& results);
  /// Ascending by `first`.
  std::vector<WrittenResults> buckets() const;

 private:
  void merge(const WrittenResults& results);

  int shift_ = 0;
  std::map<int64_t, WrittenResults> buckets_;
};

/// Finds the longest time in which a sink had no new readable result. Times must be given in ascending order.
class GapMeter {
 public:
  explicit GapMeter(std::string sink) { longest_.sink = std::move(sink); }

  /// The next gap begins at `time`, although no result came then.
  void begin_at(Time time) { since_ = time; }
  /// A result became readable. True if that ends the longest gap so far.
  bool add(Time readable);
  /// A result was still missing at `time`. True if that unfinished gap is the longest so far.
  bool add_missing(Time time) { return offer(time, true); }

  /// When the present gap began; never before the first result.
  Time since() const { return since_; }
  const OutputGap& longest() const { return longest_; }

 private:
  bool offer(Time until, bool censored);

  Time since_ = Time::never();
  OutputGap longest_;
};

}  // namespace wavetank::faults
