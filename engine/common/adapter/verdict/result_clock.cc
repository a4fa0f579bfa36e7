// Mapping event time to the run's clock, and finding the partitions that limit the watermark.
#include "engine/common/adapter/verdict/result_clock.h"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/log_source.h"

namespace wavetank::adapter {
namespace {

/// A partition is idle at the end of the input if it has been silent for this many mean gaps between its records, and
/// for twice the longest one.
constexpr int64_t kIdleGaps = 4;

/// The longest gap between the last of a generated partition's first `count` records. Partitioning by key makes gaps
/// random, and one in fifty is then longer than kIdleGaps. A gap of more than ten mean ones is a pause of the load.
Duration longest_random_gap(const Workload& workload, uint32_t partition, uint64_t count) {
  if (count < 2) return {};
  const uint64_t first = count - std::min<uint64_t>(count, 500);
  const Duration mean = (workload.arrival(partition, count - 1) - workload.arrival(partition, first)) /
                        static_cast<int64_t>(count - 1 - first);
  Duration longest;
  for (uint64_t i = first + 1; i < count; ++i)
    if (const Duration gap = workload.arrival(partition, i) - workload.arrival(partition, i - 1); gap <= mean * 10)
      longest = std::max(longest, gap);
  return longest;
}

/// The vertices before a sink, each with whether a window, a join or a top-N lies between the two. A vertex can be
/// there both ways.
using Upstream = std::set<std::pair<std::string, bool>>;

void add_upstream(const engine::JobSpec& job, const std::string& name, bool windowed, Upstream& found) {
  if (!found.emplace(name, windowed).second) return;
  const engine::VertexSpec& vertex = job.vertex(name);
  for (const std::string& input : vertex.inputs)
    add_upstream(job, input, windowed || engine::combines_records(vertex), found);
}

bool has_idle_timeout(const engine::JobSpec& job, const std::string& source) {
  const engine::VertexSpec& vertex = job.vertex(source);
  return engine::source_settings(vertex).idle_timeout > 0_s;
}

}  // namespace

ResultClock::ResultClock(const Deployment& deployment, const std::string& sink, Time until) {
  Upstream upstream;
  add_upstream(deployment.job, sink, false, upstream);
  for (const engine::VertexSpec& vertex : deployment.job.vertices)
    if (upstream.contains({vertex.name, false}) || upstream.contains({vertex.name, true})) {
      longest_window_ = std::max(longest_window_, engine::window_length(vertex));
      waits_for_watermark_ |= engine::waits_for_watermark(vertex);
    }
  for (const SourceInput& source : deployment.inputs.sources) {
    const bool direct = upstream.contains({source.source, false});
    if (direct || upstream.contains({source.source, true}))
      input_end_ = std::max(input_end_, std::min(source.workload.end(), until));
    if (!direct) continue;
    direct_.resize(std::max<size_t>(direct_.size(), source.topic + 1));
    direct_[source.topic] = &source;
  }
  for (const SourceInput& source : deployment.inputs.sources)
    if (upstream.contains({source.source, true}))
      add_window_source(source, workload_of(*deployment.scenario, source.source),
                        has_idle_timeout(deployment.job, source.source));
}

void ResultClock::add_window_source(const SourceInput& input, const WorkloadSpec& spec, bool skips_idle) {
  WindowSource& source = windowed_.emplace_back();
  source.input = &input;
  source.bounded = spec.bounded;
  source.skips_idle = skips_idle;
  source.history = spec.scaling.history;
  if (spec.file.empty()) source.epoch_ns = kEventEpochNs + spec.ahead.ns;
  if (waits_for_watermark_) out_of_order_ = std::max(out_of_order_, input.out_of_order);
  for (uint32_t p = 0; p < input.workload.partitions(); ++p) add_partition(source, p);
  std::ranges::sort(source.rises, {}, [](const Rise& rise) { return std::pair(rise.arrival, rise.time_ns); });
  std::vector<Rise> rises;
  for (const Rise& rise : source.rises)
    if (rises.empty() || rise.time_ns > rises.back().time_ns) rises.push_back(rise);
  source.rises = std::move(rises);
}

void ResultClock::add_partition(WindowSource& source, uint32_t partition) {
  const Workload& workload = source.input->workload;
  const uint64_t count = workload.arrived_by(partition, input_end_);
  int64_t latest_ns = INT64_MIN;
  Duration longest_gap;
  if (source.epoch_ns) {
    // A generated event time is never ahead of its arrival, so only the last few records can be the latest.
    for (uint64_t i = count; i > 0 && *source.epoch_ns + workload.arrival(partition, i - 1).ns > latest_ns; --i)
      latest_ns = std::max(latest_ns, workload.at(partition, i - 1).record.time_ns);
    longest_gap = longest_random_gap(workload, partition, count);
  } else {
    Time before;
    for (uint64_t i = 0; i < count; ++i) {
      const Arrival next = workload.at(partition, i);
      longest_gap = std::max(longest_gap, next.arrival - std::exchange(before, next.arrival));
      if (next.record.time_ns <= latest_ns) continue;
      latest_ns = next.record.time_ns;
      source.rises.push_back({next.arrival, latest_ns});
    }
  }
  // A bounded partition ends after its last record and then holds nothing back.
  if (source.bounded || !waits_for_watermark_) return;
  const int64_t watermark_ns = count == 0 ? INT64_MIN : latest_ns - source.input->out_of_order.ns;
  const Time last = count == 0 ? Time{} : workload.arrival(partition, count - 1);
  const Duration mean_gap = (last - Time{} + source.history) / static_cast<int64_t>(std::max<uint64_t>(count, 1));
  const bool idle = input_end_ - last > std::max(mean_gap * kIdleGaps, longest_gap * 2);
  if (idle && source.skips_idle) return;
  last_watermark_ns_ = std::min(last_watermark_ns_, watermark_ns);
  if (idle) idle_watermark_ns_ = std::min(idle_watermark_ns_, watermark_ns);
}

/// A file's event time advances evenly between two records, as it does for whoever produces them.
Time ResultClock::reached(const WindowSource& source, int64_t time_ns) {
  if (source.epoch_ns) return Time{std::max<int64_t>(time_ns - *source.epoch_ns, -source.history.ns)};
  const auto after = std::ranges::lower_bound(source.rises, time_ns, {}, &Rise::time_ns);
  if (after == source.rises.end()) return Time::never();
  if (after == source.rises.begin()) return after->arrival;
  const Rise& before = *std::prev(after);
  const __int128 share = (__int128{time_ns} - before.time_ns) * (after->arrival - before.arrival).ns /
                         (__int128{after->time_ns} - before.time_ns);
  return before.arrival + Duration{static_cast<int64_t>(share)};
}

std::optional<InputPlace> ResultClock::record_of(const engine::Record& result) const {
  constexpr uint64_t kTopicIds = engine::record_id(1, 0, 0);
  constexpr uint64_t kPartitionIds = engine::record_id(0, 1, 0);
  const uint64_t id = engine::id_of(result.fingerprint);
  if (id / kTopicIds >= direct_.size()) return {};
  InputPlace place{direct_[id / kTopicIds], static_cast<uint32_t>(id % kTopicIds / kPartitionIds), id % kPartitionIds};
  if (place.source == nullptr) return {};
  const Workload& workload = place.source->workload;
  if (place.partition >= workload.partitions()) return {};
  place.index = workload.index_of(place.partition, place.index);
  if (place.index >= workload.count(place.partition)) return {};
  // A window of one record has that record's fingerprint, but its own time.
  if (!windowed_.empty() && workload.at(place.partition, place.index).record.time_ns != result.time_ns) return {};
  return place;
}

ResultClock::Due ResultClock::due(const engine::Record& result) const {
  if (const std::optional<InputPlace> place = record_of(result))
    return {place->source->workload.arrival(place->partition, place->index)};
  std::optional<Time> at;
  for (const WindowSource& source : windowed_)
    if (const Time time = reached(source, result.time_ns); time <= input_end_) at = std::max(at.value_or(time), time);
  if (!at) return {input_end_, Release::kEndOfInput};
  if (result.time_ns <= last_watermark_ns_) return {*at};
  return {*at, result.time_ns > idle_watermark_ns_ ? Release::kHeldBack : Release::kEndOfInput};
}

ResultClock::LastInput ResultClock::last_input(const engine::Record& result) const {
  if (const std::optional<InputPlace> place = record_of(result))
    return {*place, place->source->workload.arrival(place->partition, place->index)};
  LastInput last;
  Time silent_since = Time::never();
  for (const WindowSource& source : windowed_) {
    const Workload& workload = source.input->workload;
    const int64_t needed_ns = result.time_ns + (waits_for_watermark_ ? source.input->out_of_order.ns : 0);
    for (uint32_t p = 0; p < workload.partitions(); ++p) {
      const uint64_t count = workload.arrived_by(p, input_end_);
      uint64_t index = source.epoch_ns ? std::min(workload.arrived_by(p, reached(source, needed_ns) - 1_ns), count) : 0;
      while (index < count && workload.at(p, index).record.time_ns < needed_ns) ++index;
      const Time arrival = count == 0 ? Time{} : workload.arrival(p, std::min(index, count - 1));
      if (index == count && !source.bounded && !source.skips_idle) {
        // Of several partitions that never pass the window, the one that fell silent first.
        if (arrival < silent_since) last = {{source.input, p, index}, Time::never()};
        silent_since = std::min(silent_since, arrival);
      } else if (last.place.source == nullptr || arrival > last.arrival) {
        last = {{source.input, p, index}, arrival};
      }
    }
  }
  return last;
}

}  // namespace wavetank::adapter
