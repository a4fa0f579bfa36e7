// The thresholds are those of a simulated recovery: faults::RecoveryOptions.
#include "real/judge/timing.h"

#include <algorithm>

namespace wavetank::real {
namespace {

/// The nearest rank.
Duration rank_of(std::vector<Duration>& sample, size_t percent) {
  if (sample.empty()) return 0_s;
  const auto rank = sample.begin() + static_cast<ptrdiff_t>((sample.size() * percent + 99) / 100 - 1);
  std::nth_element(sample.begin(), rank, sample.end());
  return *rank;
}

/// The usual time from due until `step`: of the later half of the results before `fault`, because an application starts
/// slowly. Without any, the fastest results of the run stand in, which errs towards a longer recovery.
Duration usual_delay(const std::vector<ResultTimes>& results, Time ResultTimes::*step, Time fault) {
  std::vector<Duration> before;
  std::vector<Duration> all;
  for (const ResultTimes& result : results) {
    all.push_back(result.*step - result.due);
    if (result.*step <= fault) before.push_back(all.back());
  }
  before.erase(before.begin(), before.begin() + static_cast<ptrdiff_t>(before.size() / 2));
  return before.empty() ? rank_of(all, 1) : rank_of(before, 95);
}

/// Ascending, and further apart than `options.hold`.
std::vector<Interval> times_behind(const TimedRun& run, Time fault, const faults::RecoveryOptions& options) {
  std::vector<Interval> behind;
  for (const auto& [sink, results] : run.sinks) {
    const Duration to_write = usual_delay(results, &ResultTimes::written, fault) + options.slack;
    const Duration to_commit = usual_delay(results, &ResultTimes::seen, fault) + options.hold;
    Time last_commit;
    for (const ResultTimes& result : results) {
      if (result.written > std::max(result.due + to_write, fault))
        behind.push_back({result.due + to_write, result.written});
      const Time overdue = std::max(std::exchange(last_commit, result.seen), result.written) + to_commit;
      if (result.seen > std::max(overdue, fault)) behind.push_back({std::max(overdue - to_commit, fault), result.seen});
    }
  }
  std::ranges::sort(behind, {}, &Interval::began);
  std::vector<Interval> joined;
  for (const Interval& each : behind) {
    if (joined.empty() || each.began > joined.back().ended + options.hold) joined.push_back(each);
    joined.back().ended = std::max(joined.back().ended, each.ended);
  }
  return joined;
}

/// `hits` are ascending. A fault that began before `recovered` has had its recovery, so this one begins by itself.
faults::Episode blame(Interval behind, const std::vector<faults::LedgerEntry>& hits, Time recovered,
                      const faults::RecoveryOptions& options) {
  faults::Episode episode{.began = Time::never(), .ended = behind.ended, .disturbance = true};
  for (const faults::LedgerEntry& hit : hits) {
    if (hit.first_effect > behind.ended || hit.end < behind.began - options.reach) continue;
    const bool fresh = hit.first_effect >= recovered;
    // Of the faults before the delay, the latest one counts, with those that it overlaps.
    const bool separate = std::ranges::none_of(hits, [&](const faults::LedgerEntry& other) {
      return other.first_effect >= recovered && other.first_effect <= hit.first_effect && &other != &hit &&
             other.end + options.hold > hit.first_effect;
    });
    if (hit.first_effect <= behind.began && separate) {
      episode.faults.clear();
      episode.began = Time::never();
    }
    episode.faults.push_back(hit.id);
    episode.began = std::min(episode.began, fresh ? hit.first_effect : behind.began);
  }
  return episode;
}

}  // namespace

faults::ConsumerView consumer_view(const TimedRun& run) {
  faults::ConsumerView view;
  std::vector<Duration> latencies;
  for (const auto& [sink, results] : run.sinks) {
    Time previous = std::ranges::min(results, {}, &ResultTimes::due).due;
    for (const ResultTimes& result : results) {
      latencies.push_back(result.seen - result.due);
      if (result.seen - previous > view.longest_gap.length)
        view.longest_gap = {previous, result.seen - previous, false, "", sink};
      previous = result.seen;
    }
    if (!run.converged && run.ended - previous > view.longest_gap.length)
      view.longest_gap = {previous, run.ended - previous, true, "the application did not catch up", sink};
  }
  view.latency = {latencies.size(), rank_of(latencies, 50), rank_of(latencies, 99), rank_of(latencies, 100)};
  view.latency.p50_censored = view.latency.p99_censored = !run.converged;
  return view;
}

std::vector<faults::Episode> recoveries(const TimedRun& run) {
  std::vector<faults::LedgerEntry> hits(run.ledger.begin(), run.ledger.end());
  std::erase_if(hits, [](const faults::LedgerEntry& entry) { return entry.touched == 0; });
  if (hits.empty()) return {};
  std::ranges::stable_sort(hits, {}, &faults::LedgerEntry::first_effect);
  const faults::RecoveryOptions options;
  std::vector<Interval> behind = times_behind(run, hits.front().first_effect, options);
  // Results that never came have no times, so all that is known is that the last fault's recovery did not end.
  if (!run.converged) {
    behind.push_back({hits.back().first_effect, run.ended});
    behind = Uptime(std::move(behind)).outages();
  }
  std::vector<faults::Episode> episodes;
  for (const Interval& each : behind) {
    faults::Episode episode = blame(each, hits, episodes.empty() ? Time{} : episodes.back().ended, options);
    if (episode.faults.empty()) continue;
    episode.censored = !run.converged && each.ended == run.ended;
    episode.phases.catch_up = episode.total();
    episodes.push_back(std::move(episode));
  }
  return episodes;
}

faults::ProgressCurve result_progress(const SinkTimes& sinks, Time ResultTimes::*step) {
  std::vector<Time> times;
  for (const auto& [sink, results] : sinks)
    for (const ResultTimes& result : results) times.push_back(result.*step);
  std::ranges::sort(times);
  std::vector<faults::ProgressCurve::Point> points;
  for (size_t i = 0; i < times.size(); ++i)
    if (i + 1 == times.size() || times[i + 1] != times[i]) points.push_back({times[i], static_cast<int64_t>(i + 1)});
  return faults::ProgressCurve(std::move(points));
}

}  // namespace wavetank::real
