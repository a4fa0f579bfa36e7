// Ends a fault-free run early if the application is too slow for an input that Wavetank has made longer.
#pragma once

#include <memory>
#include <optional>

#include "tester/run/experiment.h"

namespace wavetank::tester {

/// Measures how fast an application works off what is left when its input has ended. It does no I/O.
class Pace {
 public:
  /// The application should work off its input within `longest`.
  explicit Pace(Duration longest) : longest_(longest) {}

  struct Observation {
    Time at;
    uint64_t sent = 0;
    uint64_t done = 0;  ///< estimates how many of these records have been processed; it may be too high
    bool input_ended = false;
  };
  /// Takes observations in the order of time. Once it is clear that the work takes far longer than it should, returns
  /// the number of records that the application can take, which is at most half of those sent.
  std::optional<uint64_t> affordable_input(const Observation& now);

 private:
  Duration longest_;
  Time began_ = Time::never();  // the first progress; what precedes it is latency, which less input would not shorten
  uint64_t done_ = 0;
  Observation first_late_;  // the first progress after the input
  Time latest_sample_;
  uint32_t samples_ = 0;
};

/// Abandons the run as soon as a Pace gives a number. It holds no results. `machines` must outlive it.
std::unique_ptr<Output> watch_pace(RunMachines& machines, Duration longest);

}  // namespace wavetank::tester
