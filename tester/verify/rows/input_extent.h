// InputExtent: how far the input reaches in event time, which decides the windows that can be judged.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "reports/results/verify/timeline.h"
#include "tester/verify/sources/source.h"

namespace wavetank::verify {

/// The end of the tumbling window, aligned to 1970, that contains `time`.
constexpr Time tumbling_end(Time time, Duration size) {
  return {time.ns - (time.ns % size.ns + size.ns) % size.ns + size.ns};
}

class InputExtent {
 public:
  struct Observation {
    Time event_time = Time::never();
    bool pending = false;  ///< beyond the committed offsets
  };

  /// Notes a record of `source`, and returns the latest event time before it in its partition, if there is one.
  std::optional<Time> add(const Source& source, const SourceRecord& record, const Observation& observation,
                          const Options& options);

  /// The least, over partitions, of the latest committed event time; nothing without times.
  std::optional<Time> watermark() const;
  /// The partition that holds the watermark back, and by how much it trails the foremost.
  std::pair<std::string, Duration> slowest() const;

  bool trimmed = false;                ///< retention has removed the start of a partition
  std::optional<Time> retained_since;  ///< the latest first event time of those partitions
  bool several_files = false;          ///< of one source, each of which was taken for a partition
  bool line_order = false;             ///< the order of a file's lines was taken for the order of arrival
  uint64_t pending = 0;
  uint64_t late = 0;  ///< counted by the caller
  Duration disorder;  ///< the most that a record is behind an earlier one of its partition
  TimelineRecorder timeline;

 private:
  struct Progress {
    std::string name;
    std::optional<Time> latest;
    std::optional<Time> latest_committed;
  };
  std::map<std::pair<std::string, uint32_t>, Progress> partitions_;
  const Source* source_ = nullptr;
  std::vector<Progress*> of_source_;
};

}  // namespace wavetank::verify
