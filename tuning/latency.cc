// Latencies as observed, and spread over the phases that one world cannot show.
#include "tuning/latency.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "engine/events/events.h"

namespace wavetank::tuning {
namespace {

/// What each result counts, so that it can be spread over as many phases.
constexpr int64_t kPhases = 32;

/// When no task was left whose watermark had not passed a time: by then results of windows that end there are at their
/// sinks.
class LowestWatermark {
 public:
  explicit LowestWatermark(const faults::History& history) {
    std::map<int64_t, int64_t> tasks;
    for (size_t i = 0; i < history.size(); ++i) {
      const Event& event = history[i];
      if (engine::kind_of(event) != engine::EventKind::kWatermarkAdvanced) continue;
      tasks[engine::task_of(event)] = engine::read<engine::events::WatermarkAdvanced>(event).watermark_ns;
      const auto lowest = std::min_element(tasks.begin(), tasks.end(),
                                           [](const auto& a, const auto& b) { return a.second < b.second; });
      if (rises_.empty() || lowest->second > rises_.back().second) rises_.emplace_back(event.at, lowest->second);
    }
  }
  Time passed(int64_t time_ns) const {
    const auto rise = std::lower_bound(rises_.begin(), rises_.end(), time_ns,
                                       [](const auto& seen, int64_t time) { return seen.second < time; });
    return rise == rises_.end() ? Time::never() : rise->first;
  }

 private:
  std::vector<std::pair<Time, int64_t>> rises_;
};

/// How long checkpoints take from their last snapshot on, by the time since a window ended: the state has to fill
/// again.
class StoringTimes {
 public:
  StoringTimes(const Trial& trial, Duration window) {
    const Duration ahead = window - (trial.first_window_end() - Time{});
    for (const CheckpointSeen& seen : trial.checkpoints())
      if (seen.completed != Time::never())
        times_.emplace_back(Duration{(seen.taken + ahead).ns % window.ns}, seen.completed - seen.taken);
    std::sort(times_.begin(), times_.end());
  }
  /// Linear between two that were seen, and as the nearest one beyond them.
  Duration at(Duration since_end) const {
    const auto after = std::lower_bound(times_.begin(), times_.end(), std::pair(since_end, Duration{}));
    if (after == times_.end()) return times_.back().second;
    if (after == times_.begin()) return after->second;
    const auto before = after - 1;
    const double part = static_cast<double>((since_end - before->first).ns) /
                        static_cast<double>(std::max<int64_t>((after->first - before->first).ns, 1));
    return before->second + Duration{std::llround(part * static_cast<double>((after->second - before->second).ns))};
  }

 private:
  std::vector<std::pair<Duration, Duration>> times_;
};

/// The last checkpoint that was complete by `at`; nullptr if there is none.
const CheckpointSeen* committing(const std::vector<CheckpointSeen>& checkpoints, Time at) {
  const auto last = std::find_if(checkpoints.rbegin(), checkpoints.rend(),
                                 [at](const CheckpointSeen& seen) { return seen.completed <= at; });
  return last == checkpoints.rend() ? nullptr : &*last;
}

}  // namespace

LatencyCounts latencies(const Trial& trial, Time from, Time until) {
  LatencyCounts counts;
  trial.each_result(from, until,
                    [&](const Trial::ResultTimes& times) { counts.add(times.readable - times.due, kPhases); });
  return counts;
}

LatencyCounts latencies_over_phases(const Trial& trial, Duration window, Duration cycle) {
  LatencyCounts counts;
  const StoringTimes storing(trial, window);
  const LowestWatermark watermark(trial.history());
  // Results of one window come together.
  std::map<Trial::ResultTimes, uint64_t> alike;
  trial.each_result(trial.first_window_end(), trial.now(), [&](const Trial::ResultTimes& times) { ++alike[times]; });
  for (const auto& [times, count] : alike) {
    const auto& [read, due, own] = times;
    const CheckpointSeen* const checkpoint = committing(trial.checkpoints(), read);
    if (checkpoint == nullptr) continue;
    const Time emitted = std::min(watermark.passed(own.ns + trial.epoch_ns()), checkpoint->taken);
    for (int64_t phase = 0; phase < kPhases; ++phase) {
      const Duration taken = std::max(emitted - own, 0_s) + cycle * (2 * phase + 1) / (2 * kPhases);
      counts.add(taken + storing.at(Duration{taken.ns % window.ns}) + (read - checkpoint->completed) - (due - own),
                 count);
    }
  }
  return counts;
}

}  // namespace wavetank::tuning
