// Adding up the findings of threads and shards.
#include "reports/results/verify/verification.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "base/ranges.h"
#include "reports/results/verify/timeline.h"

namespace wavetank::verify {
namespace {

/// Adds the members of type uint64_t.
template <class Tally>
void add_counters(Tally& sum, const Tally& part) {
  boost::mp11::mp_for_each<codec::MembersOf<Tally>>([&](auto member) {
    if constexpr (std::is_same_v<decltype(sum.*member.pointer), uint64_t&>) sum.*member.pointer += part.*member.pointer;
  });
}

auto series_of(const Range& range) { return std::tie(range.kind, range.source, range.partition); }

void absorb(Range& range, const Range& next) {
  range.records += next.records;
  range.from = std::min(range.from, next.from);
  if (range.until == Time::never() || (next.until != Time::never() && next.until > range.until))
    range.until = next.until;
  if (next.last <= range.last) return;
  range.last = next.last;
  range.last_id = next.last_id;
}

/// Joins sorted ranges that are at most `distance` apart.
void join_within(std::vector<Range>& ranges, int64_t distance) {
  std::vector<Range> joined;
  for (Range& range : ranges) {
    if (!joined.empty() && series_of(joined.back()) == series_of(range) && range.first - joined.back().last <= distance)
      absorb(joined.back(), range);
    else
      joined.push_back(std::move(range));
  }
  ranges = std::move(joined);
}

void add_windows(std::vector<WindowTally>& sum, const std::vector<WindowTally>& part) {
  std::map<Time, WindowTally> by_end;
  for (const WindowTally& window : sum) by_end[window.end] = window;
  for (const WindowTally& window : part)
    add_counters(by_end.try_emplace(window.end, WindowTally{window.end}).first->second, window);
  sum.clear();
  for (const auto& [end, window] : by_end)
    if (sum.size() < kMostWindows) sum.push_back(window);
}

void add_field_changes(std::vector<FieldChanges>& sum, const std::vector<FieldChanges>& part) {
  for (const FieldChanges& changes : part) {
    const auto known = ranges::find(sum, changes.field, &FieldChanges::field);
    if (known == sum.end())
      sum.push_back(changes);
    else
      add_counters(*known, changes);
  }
}

/// A shard leaves its records undecided if a field differs in all of them, but it may be unchanged in another shard.
void settle_field_changes(OutputResult& output) {
  Counts& counts = output.counts;
  for (const FieldChanges& changes : output.changed_fields) {
    if (changes.may_be_intended() || changes.changed <= counts.different) continue;
    counts.undecided -= std::min(counts.undecided, changes.changed - counts.different);
    counts.different = changes.changed;
  }
}

/// Topics of a running Kafka may grow between two shards, each of which is consistent in itself.
bool same_data(const SourceSummary& a, const SourceSummary& b) { return a.live || a.records == b.records; }

Result<void> check_same(const Verification& a, const Verification& b) {
  std::string problem;
  if (a.shards != b.shards || a.shards == 1)
    problem = "they are not shards of one verification";
  else if (a.settings != b.settings || a.outputs.size() != b.outputs.size())
    problem = fmt::format("their options differ: '{}' and '{}'", a.settings, b.settings);
  else if (!std::ranges::equal(a.inputs, b.inputs, same_data) ||
           !std::ranges::equal(a.outputs, b.outputs, same_data, &OutputResult::source, &OutputResult::source))
    problem = "they read different numbers of records; every shard must read all the data";
  if (problem.empty()) return {};
  return make_error(ErrorCode::kInvalid, "the results cannot be merged: " + problem);
}

}  // namespace

void join_ranges(std::vector<Range>& ranges, size_t most) {
  ranges::stable_sort(ranges, {}, [](const Range& r) { return std::tie(r.kind, r.source, r.partition, r.first); });
  join_within(ranges, 1);
  if (ranges.size() <= most) return;
  std::vector<int64_t> distances;
  for (size_t i = 1; i < ranges.size(); ++i)
    if (series_of(ranges[i - 1]) == series_of(ranges[i])) distances.push_back(ranges[i].first - ranges[i - 1].last);
  if (distances.empty()) return;
  ranges::stable_sort(distances);
  join_within(ranges, distances[std::min(ranges.size() - most, distances.size()) - 1]);
}

void trim_rows(std::vector<RowDifference>& rows) {
  ranges::stable_sort(rows, {}, [](const RowDifference& r) { return std::tie(r.window_end, r.key, r.kind, r.place); });
  if (rows.size() > kMostRowDifferences) rows.resize(kMostRowDifferences);
}

void add_remark(std::vector<Remark>& remarks, const Remark& remark) {
  if (ranges::count(remarks, remark) == 0) remarks.push_back(remark);
}

void add_tolerated(std::vector<Tolerated>& sum, const Tolerated& part) {
  auto entry = std::ranges::lower_bound(sum, part.column, {}, &Tolerated::column);
  if (entry == sum.end() || entry->column != part.column) entry = sum.insert(entry, {part.column});
  entry->values += part.values;
  entry->largest = std::max(entry->largest, part.largest);
}

std::optional<std::pair<Time, Time>> time_span(const Verification& verification) {
  std::optional<std::pair<Time, Time>> span;
  for (const OutputResult& output : verification.outputs) {
    const Timeline& timeline = output.timeline;
    if (timeline.buckets.empty()) continue;
    const std::pair own(timeline.buckets.front().start, timeline.buckets.back().start + timeline.width);
    span = span ? std::pair(std::min(span->first, own.first), std::max(span->second, own.second)) : own;
  }
  return span;
}

void add(OutputResult& sum, const OutputResult& part) {
  const uint64_t late_records = std::max(sum.counts.late_records, part.counts.late_records);
  add_counters(sum.counts, part.counts);
  sum.counts.late_records = late_records;
  sum.ranges.insert(sum.ranges.end(), part.ranges.begin(), part.ranges.end());
  sum.rows.insert(sum.rows.end(), part.rows.begin(), part.rows.end());
  trim_rows(sum.rows);
  add_windows(sum.windows, part.windows);
  TimelineRecorder timeline;
  timeline.add(sum.timeline);
  timeline.add(part.timeline);
  sum.timeline = timeline.timeline();
  sum.latencies.bins.resize(std::max(sum.latencies.bins.size(), part.latencies.bins.size()));
  for (size_t i = 0; i < part.latencies.bins.size(); ++i) sum.latencies.bins[i] += part.latencies.bins[i];
  sum.latencies.negative += part.latencies.negative;
  sum.latencies.max = std::max(sum.latencies.max, part.latencies.max);
  sum.clock = std::max(sum.clock, part.clock);
  for (const Remark& remark : part.remarks) add_remark(sum.remarks, remark);
  for (const Tolerated& column : part.tolerated) add_tolerated(sum.tolerated, column);
  add_field_changes(sum.changed_fields, part.changed_fields);
}

Result<Verification> merge(const std::vector<Verification>& shards) {
  Verification whole = shards.front();
  std::set<uint32_t> seen{whole.shard};
  for (const Verification& shard : std::span(shards).subspan(1)) {
    if (const Result<void> same = check_same(whole, shard); !same) return std::unexpected(same.error());
    if (!seen.insert(shard.shard).second)
      return make_error(ErrorCode::kInvalid,
                        fmt::format("the results of --shard {}/{} are given twice", shard.shard, shard.shards));
    for (size_t i = 0; i < whole.outputs.size(); ++i) add(whole.outputs[i], shard.outputs[i]);
    whole.spilled_bytes += shard.spilled_bytes;
    whole.wall_time += shard.wall_time;
  }
  constexpr size_t kListedShards = 20;
  std::vector<std::string> missing;
  for (uint32_t shard = 1; shard <= whole.shards && missing.size() < kListedShards; ++shard)
    if (!seen.contains(shard)) missing.push_back(fmt::format("{}/{}", shard, whole.shards));
  if (!missing.empty())
    return make_error(ErrorCode::kInvalid, fmt::format("results of --shard {} are missing", fmt::join(missing, ", ")));
  for (OutputResult& output : whole.outputs) {
    join_ranges(output.ranges, kMostRanges);
    settle_field_changes(output);
  }
  whole.shard = whole.shards = 1;
  return whole;
}

}  // namespace wavetank::verify
