// The charts of a run: what page.js draws with dygraphs, and the same figures as a table.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "env/escape.h"
#include "reports/ink.h"
#include "reports/page/sections.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

using Json = nlohmann::ordered_json;
using scenarios::ProgressSample;
using scenarios::RunResult;

constexpr size_t kTableRows = 24;
/// Rates are taken over this much time before each sample: commits come in bursts.
constexpr Duration kRateWindow = 1_s;

struct Point {
  Time at;
  int64_t read_rate = 0;  ///< records a second that sources handed on; what a restart took back is no rate
  int64_t output_rate = 0;
  int64_t lag = 0;           ///< records that have come and were not read
  int64_t lag_baseline = 0;  ///< the same without faults
  int64_t latency_ms = -1;   ///< -1: no commit since the sample before
  double blocked_percent = 0;
  int64_t work_rate = 0;  ///< of a system without records, which fills either the commits or the reads
  int64_t work_rate_baseline = 0;
};

int64_t rate(uint64_t before, uint64_t now, Duration span) {
  if (now <= before || span.ns <= 0) return 0;
  return static_cast<int64_t>(static_cast<double>(now - before) * 1e9 / static_cast<double>(span.ns) + 0.5);
}

int64_t behind(uint64_t offered, uint64_t read) { return offered > read ? static_cast<int64_t>(offered - read) : 0; }

std::vector<Point> points_of(const RunResult& run) {
  std::vector<Point> points;
  const std::vector<ProgressSample>& samples = run.progress;
  size_t before = 0;
  for (size_t i = 0; i < samples.size(); ++i) {
    while (before + 1 < i && samples[before + 1].at + kRateWindow <= samples[i].at) ++before;
    const Duration span = samples[i].at - samples[before].at;
    Point& point = points.emplace_back();
    point.at = samples[i].at;
    point.read_rate = rate(samples[before].read, samples[i].read, span);
    point.output_rate = rate(samples[before].committed, samples[i].committed, span);
    point.work_rate = point.read_rate + point.output_rate;
    point.work_rate_baseline =
        rate(samples[before].read_without_faults, samples[i].read_without_faults, span) +
        rate(samples[before].committed_without_faults, samples[i].committed_without_faults, span);
    point.lag = behind(samples[i].offered, samples[i].read);
    point.lag_baseline = behind(samples[i].offered, samples[i].read_without_faults);
    point.latency_ms = samples[i].latency.ns < 0 ? -1 : (samples[i].latency.ns + 500'000) / 1'000'000;
    point.blocked_percent = samples[i].blocked_permille / 10.0;
  }
  return points;
}

/// `series` are the names that the legend shows.
struct Chart {
  std::string id;
  std::string title;
  std::string lead;
  std::vector<std::string> series;
};

/// The latest point at or before `at`; 0 before the first.
int64_t value_at(const Details::Series& series, Time at) {
  const auto next = std::ranges::upper_bound(series.points, at, {}, &Details::Point::at);
  return next == series.points.begin() ? 0 : std::prev(next)->value;
}

std::string own_chart_id(size_t series) { return fmt::format("own{}", series); }

/// Only the barrier engine measures commit latency and backpressure.
bool has_checkpoint_charts(const RunResult& run) { return run.counts.of_records && run.counts.of_checkpoints; }

std::vector<Chart> charts(const RunResult& run) {
  static const std::vector<Chart> work = {{"work",
                                           "Progress per second",
                                           "Work committed or input read, averaged over one second.",
                                           {"this run", "fault-free run"}}};
  static const std::vector<Chart> all = {
      {"rate", "Records per second", "Averaged over one second.", {"read by sources", "committed output"}},
      {"lag", "Lag in records", "Records produced but not yet read by a source.", {"this run", "fault-free run"}},
      {"latency",
       "Commit latency",
       "The longest time from producing a record until a committed checkpoint covers it. Excludes waiting for windows "
       "to close.",
       {"latency"}},
      {"blocked", "Backpressure", "The share of time that tasks were blocked waiting for credits.", {"blocked"}},
  };
  std::vector<Chart> shown = run.counts.of_records ? all : work;
  if (run.counts.of_records && !has_checkpoint_charts(run)) shown.resize(2);
  if (run.real) shown.clear();  // the progress of real sources is not visible
  for (size_t i = 0; i < run.details.series.size(); ++i) {
    const Details::Series& series = run.details.series[i];
    shown.push_back({own_chart_id(i), capitalized(series.name), "", {series.unit}});
  }
  return shown;
}

Json run_json(const RunResult& run, const std::string& id) {
  const std::vector<Point> points = points_of(run);
  Json at = Json::array(), read = Json::array(), output = Json::array(), lag = Json::array(), baseline = Json::array(),
       latency = Json::array(), blocked = Json::array(), work = Json::array(), work_baseline = Json::array();
  for (const Point& point : points) {
    at.push_back(point.at.ns / 1'000'000);
    read.push_back(point.read_rate);
    output.push_back(point.output_rate);
    lag.push_back(point.lag);
    baseline.push_back(point.lag_baseline);
    latency.push_back(point.latency_ms < 0 ? Json(nullptr) : Json(point.latency_ms));
    work.push_back(point.work_rate);
    work_baseline.push_back(point.work_rate_baseline);
    blocked.push_back(point.blocked_percent);
  }
  Json faults = Json::array();
  for (const faults::LedgerEntry& entry : run.ledger) {
    if (!entry.started) continue;
    const Time end = entry.end == Time::never() ? Time{} + run.virtual_time : entry.end;
    faults.push_back({escape::valid_utf8(entry.id), entry.start.ns / 1'000'000, end.ns / 1'000'000});
  }
  Json json = {{"id", id}, {"end_ms", run.virtual_time.ns / 1'000'000}, {"faults", faults}, {"at_ms", at}};
  if (run.counts.of_records)
    json.update({{"rate", {read, output}}, {"lag", {lag, baseline}}, {"latency", {latency}}, {"blocked", {blocked}}});
  else
    json["work"] = Json::array({work, work_baseline});
  for (size_t i = 0; i < run.details.series.size(); ++i) {
    Json values = Json::array();
    for (const Point& point : points) values.push_back(value_at(run.details.series[i], point.at));
    json[own_chart_id(i)] = Json::array({values});
  }
  return json;
}

std::vector<std::string> sample_columns(const RunResult& run) {
  std::vector<std::string> names{"Time", "Progress/s", "Fault-free progress/s"};
  if (run.counts.of_records) names = {"Time", "Read/s", "Committed/s", "Lag", "Fault-free lag"};
  if (has_checkpoint_charts(run)) names.insert(names.end(), {"Commit latency", "Backpressure"});
  if (run.real) names.resize(1);
  for (const Details::Series& series : run.details.series) names.push_back(capitalized(series.name));
  return names;
}

/// For sample_columns(), but the time.
std::vector<std::string> sample_cells(const RunResult& run, const Point& point) {
  std::vector<std::string> cells;
  for (const int64_t value : run.counts.of_records
                                 ? std::vector{point.read_rate, point.output_rate, point.lag, point.lag_baseline}
                                 : std::vector{point.work_rate, point.work_rate_baseline})
    cells.push_back(grouped(static_cast<uint64_t>(value)));
  if (has_checkpoint_charts(run)) {
    cells.push_back(point.latency_ms < 0 ? "–"
                                         : fmt::format("{} ms", grouped(static_cast<uint64_t>(point.latency_ms))));
    cells.push_back(fmt::format("{:.1f} %", point.blocked_percent));
  }
  if (run.real) cells.clear();
  for (const Details::Series& series : run.details.series) cells.push_back(std::to_string(value_at(series, point.at)));
  return cells;
}

void write_table(Html& html, const RunResult& run) {
  const std::vector<Point> points = points_of(run);
  const Disclosure details(html, "Chart data");
  const PageTable table(
      html, {.label = "Chart data, " + run_name(run), .caption = "Samples of the run", .show_caption = true},
      {number_columns(sample_columns(run))});
  const size_t step = std::max<size_t>(points.size() / kTableRows, 1);
  for (size_t i = 0; i < points.size(); i += step) {
    const Point& point = points[i];
    const Element tr(html, "tr");
    html.element("th", {{"scope", "row"}, {"class", "number"}}, clock_text(point.at));
    for (const std::string& cell : sample_cells(run, point)) write_number(html, cell);
  }
}

}  // namespace

std::string chart_data(const std::vector<const RunResult*>& runs, const std::vector<std::string>& ids) {
  Json document = {{"runs", Json::array()}};
  for (size_t i = 0; i < runs.size(); ++i) document["runs"].push_back(run_json(*runs[i], ids[i]));
  // Within an element a "<" could end it.
  std::string text;
  for (const char c : document.dump(-1, ' ', false, Json::error_handler_t::replace))
    c == '<' ? text += "\\u003c" : text += c;
  return text;
}

void write_charts(Html& html, const RunResult& run, const std::string& id) {
  if (run.progress.size() < 2) return;
  html.element("h4", "Metrics over time");
  html.in("div", {{"class", "charts"}, {"data-run", id}}, [&] {
    html.element("p", {{"class", "quiet no-script"}}, "The charts need JavaScript. The table below has the same data.");
    html.in("div", {{"class", "cursor"}, {"hidden", ""}}, [&] {
      html.in("label", {}, [&] {
        html.text("Cursor ");
        html.empty("input", {{"type", "range"},
                             {"min", "0"},
                             {"max", std::to_string(run.progress.size() - 1)},
                             {"value", "0"},
                             {"aria-label", "Time cursor for the charts of this run"}});
      });
      html.element("output", {{"class", "moment"}}, "");
      html.element("button", {{"type", "button"}, {"class", "whole"}, {"disabled", ""}}, "Reset zoom");
    });
    for (const Chart& chart : charts(run)) {
      const Element figure(html, "figure", {{"class", "chart"}});
      html.in("figcaption", {}, [&] {
        html.element("strong", chart.title);
        html.element("span", {{"class", "quiet"}}, chart.lead);
        const Element legend(html, "span", {{"class", "legend"}});
        for (size_t i = 0; i < chart.series.size(); ++i) {
          const Element span(html, "span", {{"class", fmt::format("series series-{}", i)}});
          html.element("span", {{"class", "line"}, {"aria-hidden", "true"}}, "");
          html.text(chart.series[i]);
          html.element("span", {{"class", "value"}}, "");
        }
      });
      html.element("div",
                   {{"class", "plot"},
                    {"data-chart", chart.id},
                    {"role", "img"},
                    {"aria-label", fmt::format("Chart: {}. The table below has the data.", chart.title)}},
                   "");
    }
  });
  write_table(html, run);
}

}  // namespace wavetank::reports
