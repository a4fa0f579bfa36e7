// Delays rise and fall with each batch or commit, so the sample is cut into slices of at least one cycle.
#include "faults/usual_output.h"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "wavetank/availability.h"

namespace wavetank::faults {
namespace {

constexpr Duration kShortestSlice = 500_ms;

/// The range of one kind of delay within a bucket.
struct DelayPoint {
  Time at;
  Duration least;
  Duration most;
  Time known;  ///< when the delay ended
};
using DelayPoints = std::span<const DelayPoint>;

/// A part of the run that shows the usual delays.
struct CalmSample {
  UsualPeak usual;
  Duration spread;  ///< between the shortest and the longest delay
  Duration pause;
};

Duration rounded_down_rank(std::vector<Duration> values, size_t percent) {
  const auto rank = values.begin() + static_cast<std::ptrdiff_t>((values.size() - 1) * percent / 100);
  std::nth_element(values.begin(), rank, values.end());
  return *rank;
}

/// Of the whole slices in [from, until] that have a point, counted back from `until`: the one whose peak has that rank.
std::optional<CalmSample> ranked_slice(DelayPoints points, Interval span, Duration slice, size_t percent) {
  struct Slice {
    Duration least;
    Duration most;
    Duration pause;
  };
  std::map<int64_t, Slice> slices;
  const int64_t whole = std::max<int64_t>((span.ended - span.began) / slice, 1);
  for (size_t i = 0; i < points.size(); ++i) {
    const DelayPoint& point = points[i];
    if (point.at > span.ended || (span.ended - point.at) / slice >= whole) continue;
    Slice& own = slices.try_emplace((span.ended - point.at) / slice, Slice{point.least, point.most, 0_s}).first->second;
    own = {std::min(own.least, point.least), std::max(own.most, point.most),
           std::max(own.pause, i == 0 ? 0_s : point.at - points[i - 1].at)};
  }
  if (slices.empty()) return std::nullopt;
  std::vector<Duration> peaks;
  std::vector<Duration> spreads;
  std::vector<Duration> pauses;
  for (const auto& [number, own] : slices) {
    peaks.push_back(own.most);
    spreads.push_back(own.most - own.least);
    pauses.push_back(own.pause);
  }
  return CalmSample{{rounded_down_rank(peaks, percent)},
                    rounded_down_rank(spreads, std::min<size_t>(percent, 50)),
                    rounded_down_rank(pauses, std::min<size_t>(percent, 50))};
}

/// Nothing unless the later half of the time before `fault` holds a whole cycle.
std::optional<CalmSample> sample_before(DelayPoints all, Time fault, Duration shortest) {
  std::vector<DelayPoint> points;
  for (const DelayPoint& point : all)
    if (point.known <= fault) points.push_back(point);
  if (points.empty()) return std::nullopt;
  const Time from = points.front().at + (fault - points.front().at) / 2;
  Duration cycle = std::max(shortest, fault - points.back().at);
  Duration least = points.back().least;
  Duration most = points.back().most;
  for (size_t i = points.size() - 1; i > 0 && points[i].at >= from; --i) {
    least = std::min(least, points[i].least);
    most = std::max(most, points[i].most);
    cycle = std::max({cycle, points[i].at - points[i - 1].at, most - least});
  }
  if (cycle > fault - from) return std::nullopt;
  // The 90th percentile, so that one stall before the fault hides no recovery.
  std::optional<CalmSample> sample = ranked_slice(points, {from, points.back().at}, cycle, 90);
  if (sample) sample->usual = {sample->usual.peak, true, from};
  return sample;
}

/// The median delay is at least half a cycle.
CalmSample calmest_sample(DelayPoints points, Duration shortest) {
  std::vector<Duration> delays;
  for (const DelayPoint& point : points) delays.push_back(point.most);
  const Interval span{points.front().at, points.back().at};
  const Duration slice = std::max(shortest, std::min(rounded_down_rank(delays, 50) * 2, (span.ended - span.began) / 4));
  return ranked_slice(points, span, slice, 10).value_or(CalmSample{});
}

CalmSample calm_sample(DelayPoints points, Time fault, Duration shortest_slice) {
  const std::optional<CalmSample> before = sample_before(points, fault, shortest_slice);
  return before ? *before : calmest_sample(points, shortest_slice);
}

}  // namespace

UsualOutput usual_output(std::span<const WrittenResults> buckets, Time fault) {
  std::vector<DelayPoint> delays;
  std::vector<DelayPoint> waits;
  for (const WrittenResults& bucket : buckets) {
    delays.push_back({bucket.first, bucket.least_delay, bucket.delay, bucket.last});
    waits.push_back({bucket.first, bucket.commit_wait, bucket.commit_wait, bucket.last + bucket.commit_wait});
  }
  const CalmSample writes = calm_sample(delays, fault, kShortestSlice);
  // A batch is committed as a whole, so its waits have the cycle of its writes.
  const CalmSample commits = calm_sample(waits, fault, std::max(kShortestSlice, writes.spread * 3 / 2));
  return {writes.usual, commits.usual, writes.spread, writes.pause, commits.spread};
}

}  // namespace wavetank::faults
