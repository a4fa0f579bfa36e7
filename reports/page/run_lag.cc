// The lag of one run over time, with its faults and limits.
// The chart is plain SVG, so that it prints and needs no script.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "reports/answer.h"
#include "reports/ink.h"
#include "reports/page/plot.h"
#include "reports/page/recovery_share.h"
#include "reports/page/sections.h"
#include "scenarios/accounting.h"

namespace wavetank::reports {
namespace {

using scenarios::RunResult;

/// More bands would hide the curve.
constexpr size_t kMostFaultBands = 40;

struct LagCurve {
  const RunResult* run = nullptr;
  std::string meaning = {};
  bool timed = false;  ///< the values are milliseconds, and otherwise counts
  std::vector<Details::Point> points = {};
};

const Details::Series* series_named(const RunResult& run, std::string_view name) {
  const auto series = std::ranges::find(run.details.series, name, &Details::Series::name);
  return series == run.details.series.end() || series->points.empty() ? nullptr : &*series;
}

/// The measure nearest to what a consumer sees, of those that the run has.
LagCurve lag_curve_of(const RunResult& run) {
  if (const Details::Series* lag = series_named(run, scenarios::kOutputLagSeries))
    return {&run, "The age of the oldest result that is due and not yet readable", true, lag->points};
  if (run.real) {
    const Details::Series* const due = series_named(run, "results due but not committed");
    return {&run, "Results that are due and not yet committed", false, due ? due->points : LagCurve{}.points};
  }
  const bool records = run.counts.of_records;
  LagCurve curve{&run, records ? "Records produced and not yet read" : "Work that the fault-free run is ahead by"};
  for (const scenarios::ProgressSample& sample : run.progress) {
    const uint64_t due = records ? sample.offered : sample.read_without_faults + sample.committed_without_faults;
    const uint64_t done = records ? sample.read : sample.read + sample.committed;
    curve.points.push_back({sample.at, static_cast<int64_t>(due - std::min(due, done))});
  }
  return curve;
}

/// A suite keeps the course of only a few runs.
std::optional<LagCurve> kept_lag_curve(const scenarios::SuiteResult& suite, const ScenarioFigures& scenario) {
  std::vector<const RunResult*> runs = scenario.runs;
  if (const RunResult* const worst = worst_run(suite, scenario)) runs.insert(runs.begin(), worst);
  for (const RunResult* run : runs)
    if (LagCurve curve = lag_curve_of(*run); curve.points.size() > 1) return curve;
  return std::nullopt;
}

/// When the results that were due during `episode` had become readable, if the curve shows a wait for that commit.
std::optional<Time> commit_after(const LagCurve& curve, const faults::Episode& episode) {
  if (!curve.timed || episode.censored) return std::nullopt;
  const auto end = std::ranges::upper_bound(curve.points, episode.ended, {}, &Details::Point::at);
  const auto peak = std::adjacent_find(end, curve.points.end(),
                                       [](const auto& one, const auto& next) { return next.value < one.value; });
  if (peak == end || peak == curve.points.end() || peak->at - 1_ms * peak->value >= episode.ended) return std::nullopt;
  return peak->at;
}

class RunLagChart {
 public:
  RunLagChart(const LagCurve& curve, const scenarios::ScenarioResult& scenario)
      : curve_(curve),
        scenario_(scenario),
        peak_(std::ranges::max(curve.points, {}, &Details::Point::value)),
        x_(0, plot::seconds_of(curve.points.back().at - Time{}), false),
        y_(0, std::max(height_of(peak_), shown_latency_limit().value_or(0)) * 1.08, false) {}

  bool is_empty() const { return peak_.value <= 0 || curve_.points.back().at <= Time{}; }

  void write(Html& html) const {
    const Element svg(html, "svg", drawing("curve", "Lag over time, with a " + peak_text()));
    write_faults(html);
    plot::write_time_axes(html, x_, y_, curve_.timed);
    write_curve(html);
    write_limits(html);
  }

 private:
  double height_of(const Details::Point& point) const {
    return static_cast<double>(point.value) / (curve_.timed ? 1e3 : 1);
  }
  double share_of(Time at) const { return std::clamp(x_.share(plot::seconds_of(at - Time{})), 0.0, 1.0); }

  std::string peak_text() const {
    return "peak of " + (curve_.timed ? for_people(1_ms * peak_.value) : grouped(static_cast<uint64_t>(peak_.value)));
  }

  /// Only the limit on the maximum applies to this curve. One far above it would flatten the curve.
  std::optional<double> shown_latency_limit() const {
    const std::optional<Duration>& limit = scenario_.subject.latency_max_limit;
    if (!curve_.timed || !limit || plot::seconds_of(*limit) > 3 * height_of(peak_)) return std::nullopt;
    return plot::seconds_of(*limit);
  }

  void write_faults(Html& html) const {
    size_t bands = 0;
    for (const faults::LedgerEntry& entry : curve_.run->ledger) {
      if (!entry.started || entry.touched == 0 || ++bands > kMostFaultBands) continue;
      const double from = share_of(entry.start);
      const double until = entry.end == Time::never() ? 1 : share_of(entry.end);
      html.in("rect",
              {{"class", "fault"},
               {"x", plot::across(from)},
               {"y", plot::up(1)},
               {"width", percent(plot::kWidth * (until - from), 1)},
               {"height", percent(plot::kHeight, 1)}},
              [&] { html.element("title", fmt::format("{}: {}", entry.id, entry.kind)); });
      plot::write_line(html, "fault-line", from, 0, from, 1);
    }
  }

  void write_curve(Html& html) const {
    std::string line;
    for (const Details::Point& point : curve_.points)
      line += plot::box_point(share_of(point.at), y_.share(height_of(point)));
    const std::string area = plot::box_point(share_of(curve_.points.front().at), 0) + line + plot::box_point(1, 0);
    plot::in_box(html, [&] {
      html.empty("polygon", {{"class", "lag-area"}, {"points", area}});
      html.empty("polyline", {{"class", "lag lag-0"}, {"points", line}});
    });
  }

  void write_limits(Html& html) const {
    if (const std::optional<double> limit = shown_latency_limit()) {
      plot::write_line(html, "limit", 0, y_.share(*limit), 1, y_.share(*limit));
      plot::write_label(html, {1, y_.share(*limit), "end"}, "limit-label", "latency limit");
    }
    const faults::Episode* const episode = slowest_episode(*curve_.run);
    if (episode == nullptr) return;
    plot::write_line(html, "recovery-span", share_of(episode->began), 1, share_of(episode->ended), 1);
    if (const std::optional<Time> commit = commit_after(curve_, *episode))
      plot::write_line(html, "commit-span", share_of(episode->ended), 1, share_of(*commit), 1);
    if (!scenario_.recovery_limit || episode->began + *scenario_.recovery_limit > curve_.points.back().at) return;
    const double at = share_of(episode->began + *scenario_.recovery_limit);
    plot::write_line(html, "limit", at, 0, at, 1);
    plot::write_label(html, {at, 1, at > 0.85 ? "end" : "middle"}, "limit-label", "recovery limit");
  }

  const LagCurve& curve_;
  const scenarios::ScenarioResult& scenario_;
  Details::Point peak_;
  plot::Scale x_;
  plot::Scale y_;
};

void write_lag_legend(Html& html, const LagCurve& curve) {
  const RunResult& run = *curve.run;
  const auto entry = [&](const char* style, const char* name) {
    const Element span(html, "span", {{"class", "key"}});
    html.element("span", {{"class", style}, {"aria-hidden", "true"}}, "");
    html.text(name);
  };
  if (std::ranges::any_of(run.ledger, [](const auto& fault) { return fault.touched > 0; })) entry("key-fault", "fault");
  if (run.episodes.empty()) return;
  entry("key-recovery", run.episodes.size() > 1 ? "longest recovery" : "recovery");
  if (commit_after(curve, *slowest_episode(run))) entry("key-commit", "normal wait for the next commit");
}

void write_slowest_phases(Html& html, const RunResult& run) {
  const faults::Episode* const episode = slowest_episode(run);
  if (episode == nullptr) return;
  const std::vector<RecoveryPart> parts = parts_of(run, *episode);
  if (parts.size() < 2) return;
  html.element("p", {{"class", "axis-name"}},
               run.episodes.size() > 1 ? "Phases of the longest recovery" : "Phases of the recovery");
  write_parts(html, parts, episode->total());
}

}  // namespace

void write_run_lag(Html& html, const scenarios::SuiteResult& suite, const ScenarioFigures& scenario,
                   bool name_scenario) {
  const std::optional<LagCurve> curve = kept_lag_curve(suite, scenario);
  if (!curve) return;
  const RunLagChart chart(*curve, *scenario.scenario);
  if (chart.is_empty()) return;
  const Element div(html, "div", {{"class", "panel run-lag"}});
  html.element("h2", name_scenario ? "Lag over time in " + scenario.scenario->name : "Lag over time");
  html.in("p", {{"class", "axis-name"}}, [&] {
    html.element("span", curve->meaning + (scenario.runs.size() > 1 ? fmt::format(", seed {}", curve->run->seed) : ""));
    write_lag_legend(html, *curve);
  });
  chart.write(html);
  write_slowest_phases(html, *curve->run);
}

}  // namespace wavetank::reports
