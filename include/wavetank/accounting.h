// Accounting: what became of every input record or task of a run.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>

namespace wavetank {

/// Count from what the clients submitted and what the consumer saw, not from the system's own statistics. Each input
/// is in exactly one of the counts from `delivered` to `deleted`; any other sum violates the invariant `accounting`.
/// A scenario can limit a count with the `expect` key of the same name.
struct Accounting {
  std::string unit = "record";  ///< a singular noun: "task", "message"
  uint64_t input = 0;

  uint64_t delivered = 0;  ///< at least once; a passing run that delivers nothing is inconclusive
  uint64_t filtered = 0;   ///< the application's own logic produces no output for them
  uint64_t pending = 0;    ///< their fate was unknown when the run ended
  uint64_t lost = 0;       ///< gone without a named cause

  // Drops: not delivered, for a cause that the real system documents.
  uint64_t late = 0;          ///< behind the watermark
  uint64_t refused = 0;       ///< the sender got an error
  uint64_t timed_out = 0;     ///< the sender gave up waiting
  uint64_t dead_letters = 0;  ///< moved to a dead letter queue
  uint64_t deleted = 0;       ///< removed before they were consumed, as by retention

  uint64_t started_twice = 0;  ///< tasks that began to run again, other than as a retry; not part of the sum

  constexpr uint64_t dropped() const { return late + refused + timed_out + dead_letters + deleted; }
  constexpr uint64_t accounted() const { return delivered + filtered + pending + lost + dropped(); }
};
BOOST_DESCRIBE_STRUCT(Accounting, (),
                      (unit, input, delivered, filtered, pending, lost, late, refused, timed_out, dead_letters, deleted,
                       started_twice))

}  // namespace wavetank
