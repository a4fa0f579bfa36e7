// The latest event time of each partition, as a source with per-partition watermarks tracks it.
#include "tester/verify/rows/input_extent.h"

#include <fmt/format.h>

#include <algorithm>

namespace wavetank::verify {

std::optional<Time> InputExtent::add(const Source& source, const SourceRecord& record, const Observation& observation,
                                     const Options& options) {
  if (std::exchange(source_, &source) != &source) of_source_.clear();
  const Time time = observation.event_time;
  if (record.partition >= of_source_.size()) of_source_.resize(record.partition + 1);
  Progress*& progress = of_source_[record.partition];
  if (progress == nullptr) {
    const Partition& partition = source.partitions()[record.partition];
    progress = &partitions_[{source.name(), record.partition}];
    progress->name = partition.source + (partition.number < 0 ? "" : fmt::format(", partition {}", partition.number));
    several_files |= partition.number < 0 && record.partition > 0;
    line_order |= partition.lines && source.part().address.order != kReadingOrder;
    trimmed |= source.is_trimmed(record.partition);
    if (source.is_trimmed(record.partition) && time != Time::never())
      retained_since = std::max(retained_since.value_or(time), time);
  }
  pending += observation.pending ? 1 : 0;
  if (time == Time::never()) return std::nullopt;
  const Time arrival = record.timestamp == Time::never() ? time : record.timestamp;
  if (!options.precedes(std::max(arrival, time))) ++timeline.at(arrival).input;
  const std::optional<Time> before = progress->latest;
  if (before && time.ns >= 0) disorder = std::max(disorder, *before - time);
  progress->latest = std::max(before.value_or(time), time);
  if (!observation.pending || !before) progress->latest_committed = progress->latest;
  return before;
}

std::optional<Time> InputExtent::watermark() const {
  std::optional<Time> least;
  for (const auto& [key, progress] : partitions_)
    if (progress.latest_committed && (!least || progress.latest_committed < least)) least = progress.latest_committed;
  return least;
}

std::pair<std::string, Duration> InputExtent::slowest() const {
  const Time least = watermark().value_or(Time{});
  std::pair<std::string, Duration> result;
  for (const auto& [key, progress] : partitions_) {
    if (progress.latest_committed == least) result.first = progress.name;
    result.second = std::max(result.second, progress.latest_committed.value_or(least) - least);
  }
  return result;
}

}  // namespace wavetank::verify
