// What a run's output lacks or has in excess, compared with its reference.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "real/application/reference.h"

namespace wavetank::real {

/// One result that is not as in the reference.
struct ResultDifference {
  std::string text;
  Fields fields;                           ///< as expected, if the result is
  const StoredRecord* expected = nullptr;  ///< in the first run without faults
  /// The wrong or excess record comes last, after the one that it repeats or whose idempotency key it has.
  std::vector<const StoredRecord*> found = {};
  bool by_idempotency_key = false;  ///< a fresh key has made it a duplicate, or a shared key a loss
};
using Differences = std::vector<ResultDifference>;

struct OutputComparison {
  uint64_t expected = 0;
  Differences lost;
  Differences diverted;    ///< missing, because their input went to a dead-letter topic
  Differences duplicated;  ///< further results for an expected one, equal or with other computed numbers
  Differences higher;      ///< in computed numbers alone, as after a replay
  Differences lower;       ///< in a number that otherwise only grows, as after a loss of state
  Differences changed;     ///< in any other way
  Differences unexpected;
  Differences as_updates;  ///< right if the output holds updates and wrong if it holds events, or the other way round
  Differences superseded;  ///< earlier results of a key that had only one without faults
  Differences renumbered;  ///< right except for `numbering`
  Differences regrouped;   ///< records whose results belong together in another way without faults
  Differences outweighed;  ///< sums that are higher, but have skipped an addend
  bool untraced_loss = false;        ///< no field names the input of a lost result
  std::vector<size_t> lost_inputs;   ///< as far as the lost results name them
  std::vector<size_t> wrong_inputs;  ///< likewise, of those that are higher, lower or changed
  std::set<std::string> changed_fields;
  std::set<std::string> numbering;  ///< the serial numbers and counters that differ
};

struct ComparedRuns {
  const std::vector<Row>& without_faults;  ///< Reference::all, or a part of it
  const Effects& own;
  std::set<size_t> diverted = {};  ///< the input records that a fault sent to a dead-letter topic
};

OutputComparison compare_output(const Reference& reference, const ComparedRuns& runs, const InputIndex& input);

}  // namespace wavetank::real
