// What a run's output lacks or has in excess, compared with its reference.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "real/application/reference.h"
#include "real/cause/damage.h"
#include "real/judge/timing.h"

namespace wavetank::real {

/// Some results, and the first few of them in words.
struct Differences {
  uint64_t count = 0;
  std::vector<std::string> examples;
  void add(std::string example);
};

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
  bool untraced_loss = false;        ///< no field names the input of a lost result
  std::vector<size_t> lost_inputs;   ///< as far as the lost results name them
  std::vector<size_t> wrong_inputs;  ///< likewise, of those that are higher, lower or changed
  std::set<std::string> changed_fields;
  std::vector<const StoredRecord*> excess;  ///< those that are duplicated or unexpected
  std::string serial;                       ///< a field that was left out only here, as a serial number
};

/// `diverted` has the input records that a fault sent to a dead-letter topic.
OutputComparison compare_output(const Reference& reference, const Stream& output, const InputIndex& input,
                                const std::set<size_t>& diverted);

/// The current results that name their input. Those of which the reference has several equal ones are left out.
std::vector<TracedResult> traced_results(const Reference& reference, const Stream& output, const InputIndex& input);

struct OutputTimes {
  std::vector<ResultTimes> results;  ///< in the order in which they were seen, without repetitions
  /// No field names a result's input, so it counts as due when it was written in the first run without faults.
  bool relative = false;
};
OutputTimes output_times(const Reference& reference, const Stream& output, const InputIndex& input);

}  // namespace wavetank::real
