// The frame of the timeline, its lag chart and its controls.
#include "reports/page/timeline.h"

#include <fmt/format.h>

#include <algorithm>

#include "reports/page/elements.h"

namespace wavetank::reports {
namespace {

using harness::RunResult;

/// A system with more lanes of its own has them among the metrics.
constexpr size_t kFewOwnLanes = 4;

int64_t milliseconds_of(Duration time) { return time / 1_ms; }

/// A run goes on after its input until everything is committed and checked. The timeline ends with the last event.
Time timeline_end(const LagCurve& curve, const BaselineLag* baseline) {
  const RunResult& run = *curve.run;
  Time end = curve.points.size() > 1 ? curve.points.back().at : Time{} + run.virtual_time;
  for (const faults::Recovery& episode : run.episodes) end = std::max(end, episode.ended);
  for (const faults::LedgerEntry& fault : run.ledger)
    if (fault.started) end = std::max(end, fault.start);
  if (baseline != nullptr) end = std::max(end, baseline->points.back().at);
  return end;
}

/// The place of the window with the longest recovery, which is the one that the verdict quotes.
size_t slowest_window(const std::vector<FaultWindow>& windows) {
  return static_cast<size_t>(std::ranges::max_element(windows, {}, &FaultWindow::longest_recovery) - windows.begin());
}

class TimelineWriter {
 public:
  TimelineWriter(Html& html, const harness::ScenarioResult& scenario, const LagCurve& curve,
                 const TimelineOptions& options)
      : html_(html),
        scenario_(scenario),
        curve_(curve),
        run_(*curve.run),
        options_(options),
        baseline_(options.baseline != nullptr && options.baseline->timed == curve.timed &&
                          !options.baseline->points.empty()
                      ? options.baseline
                      : nullptr),
        lanes_(html, timeline_end(curve, baseline_)),
        windows_(fault_windows(scenario, curve, lanes_.end())),
        groups_(node_groups(run_)),
        slowest_(slowest_window(windows_)) {}

  void write() {
    if (lanes_.end() <= Time{}) return;
    const Element figure(html_, "figure",
                         {{"class", "timeline"}, {"data-end", std::to_string(milliseconds_of(lanes_.end() - Time{}))}});
    write_caption();
    html_.in("div", {{"class", "tracks"}}, [&] {
      write_fault_stories(html_, curve_, windows_, slowest_);
      write_lanes();
      write_controls();
      write_further_lanes();
    });
    write_cluster_picture(html_, curve_, groups_);
  }

 private:
  void write_key(const char* style, const std::string& name) {
    const Element span(html_, "span", {{"class", "key"}});
    html_.element("span", {{"class", style}, {"aria-hidden", "true"}}, "");
    html_.text(name);
  }

  void write_caption() {
    const Element caption(html_, "figcaption");
    const bool other_phase = ScenarioFigures{.scenario = &scenario_}.is_phase_run(run_);
    html_.element("strong", fmt::format("Timeline of {}seed {}{}", options_.name_scenario ? scenario_.name + ", " : "",
                                        run_.seed, other_phase ? " at another phase" : ""));
    if (baseline_ != nullptr) {
      write_key("key-now", "now");
      write_key("key-before", fmt::format("baseline, seed {}{}", baseline_->seed,
                                          windows_.empty() ? "" : ", aligned at the first fault"));
    }
    if (curve_.points.size() > 1)
      html_.element("span", {{"class", "quiet"}}, fmt::format("Lag is {}.", curve_.meaning));
    const Element choices(html_, "span",
                          {{"class", "choices"}, {"role", "group"}, {"aria-label", "Zoom"}, {"hidden", ""}});
    html_.element("button", {{"type", "button"}, {"class", "whole"}, {"aria-pressed", "true"}}, "Whole run");
    for (const FaultWindow& window : windows_)
      html_.element("button",
                    {{"type", "button"},
                     {"title", "Zoom to the " + window.description},
                     {"aria-pressed", "false"},
                     {"data-choose", window.fault->id},
                     {"data-from", std::to_string(milliseconds_of(window.fault->start - Time{}))},
                     {"data-to", std::to_string(milliseconds_of(window.end - Time{}))}},
                    window.fault->id);
  }

  void write_lanes() {
    const Element div(html_, "div", {{"class", "lanes"}});
    write_fault_lanes(lanes_, windows_);
    if (curve_.points.size() > 1) write_lag();
    write_recovery_lane(lanes_, curve_);
    write_checkpoint_lane(lanes_, run_);
    write_node_lanes(lanes_, groups_);
    if (run_.details.lanes.size() <= kFewOwnLanes) write_own_lanes(lanes_, run_);
    lanes_.axis();
  }

  /// Only the limit on the maximum applies to this curve. One far above it would flatten the curve.
  std::optional<int64_t> shown_latency_limit(int64_t peak) const {
    const std::optional<Duration>& limit = scenario_.subject.latency_max_limit;
    if (!curve_.timed || !limit || milliseconds_of(*limit) > 3 * peak) return std::nullopt;
    return milliseconds_of(*limit);
  }

  void write_lag() {
    const int64_t peak = std::max(peak_of(curve_.points), baseline_ != nullptr ? peak_of(baseline_->points) : 0);
    const std::optional<int64_t> limit = shown_latency_limit(peak);
    const int64_t highest = std::max(peak, limit.value_or(0));
    const Lanes::Chart chart{{"Lag", fmt::format("Lag over time with seed {}", run_.seed), "main"},
                             highest + highest / 8 + 1,
                             curve_.timed ? CurveUnit::kMilliseconds : CurveUnit::kCount};
    lanes_.chart(chart, [&] {
      for (const FaultWindow& window : windows_)
        if (window.fault->touched > 0) lanes_.span({window.fault->start, window.fault_end, "fault-band"});
      lanes_.curve(chart, curve_.points, "lag-0", /*filled=*/true);
      if (baseline_ != nullptr) lanes_.curve(chart, baseline_->points, "before", /*filled=*/false);
      if (limit) lanes_.limit_line(chart, *limit, "latency limit");
      for (size_t i = 0; i < windows_.size(); ++i) write_recovery_limit(windows_[i], i == slowest_);
    });
  }

  void write_recovery_limit(const FaultWindow& window, bool shown) {
    if (!scenario_.recovery_limit || window.recoveries.empty()) return;
    const Time at = window.recoveries.front()->began + *scenario_.recovery_limit;
    if (at > lanes_.end()) return;
    const Element g(html_, "g", {{"class", shown ? "of-fault shown" : "of-fault"}, {"data-fault", window.fault->id}});
    lanes_.vertical_line(at, "limit");
    html_.element("text",
                  {{"class", "limit-label"},
                   {"x", percent(static_cast<double>(at.ns), static_cast<double>(lanes_.end().ns))},
                   {"dx", "-5"},
                   {"y", "13"},
                   {"text-anchor", "end"}},
                  windows_.size() > 1 ? "recovery limit of " + window.fault->id : "recovery limit");
  }

  void write_controls() {
    const Element div(html_, "div", {{"class", "controls"}, {"hidden", ""}});
    html_.element("button", {{"type", "button"}, {"class", "play"}}, "Play");
    html_.empty("input", {{"type", "range"}, {"min", "0"}, {"max", "200"}, {"aria-label", "Time cursor"}});
  }

  void write_further_lanes() {
    const bool own_lanes = run_.details.lanes.size() > kFewOwnLanes;
    if (!options_.with_metrics || (run_.progress.size() < 2 && !own_lanes)) return;
    const Disclosure details(html_, "More metrics on this axis");
    const Element div(html_, "div", {{"class", "lanes"}});
    if (own_lanes) write_own_lanes(lanes_, run_);
    write_metric_lanes(html_, lanes_, run_);
    lanes_.axis();
  }

  Html& html_;
  const harness::ScenarioResult& scenario_;
  const LagCurve& curve_;
  const RunResult& run_;
  const TimelineOptions& options_;
  const BaselineLag* baseline_;
  Lanes lanes_;
  std::vector<FaultWindow> windows_;
  std::vector<NodeGroup> groups_;
  size_t slowest_;
};

}  // namespace

void write_run_timeline(Html& html, const harness::ScenarioResult& scenario, const LagCurve& curve,
                        const TimelineOptions& options) {
  if (curve.points.size() > 1 || !curve.run->chronicle.empty()) TimelineWriter(html, scenario, curve, options).write();
}

}  // namespace wavetank::reports
