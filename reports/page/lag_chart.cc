// Each variant's output lag over time, with the limit and the faults, in one chart.
// The chart is plain SVG, so that it prints and needs no script.
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "reports/page/plot.h"
#include "reports/page/sections.h"
#include "reports/variants.h"
#include "reports/variants_conclusion.h"

namespace wavetank::reports {
namespace {

double chart_seconds(int64_t ns) { return static_cast<double>(ns) / 1e9; }
double lag_seconds(const Details::Point& point) { return static_cast<double>(point.value) / 1e3; }

/// Five colours and six dash patterns distinguish kMostVariants lines.
Html::Attributes lag_line(size_t variant, std::string points) {
  constexpr const char* kDashes[] = {"none", "8 3", "2 3", "10 3 2 3", "4 4", "14 4"};
  return {{"class", fmt::format("lag lag-{}", variant % 5)},
          {"stroke-dasharray", kDashes[variant % 6]},
          {"points", std::move(points)}};
}

void write_lag_lines(Html& html, const VariantTable& table, const plot::Scale& x, const plot::Scale& y) {
  plot::in_box(html, [&] {
    for (size_t i = 0; i < table.variants.size(); ++i) {
      std::string points;
      for (const Details::Point& point : table.variants[i].lag)
        points += plot::box_point(x.share(chart_seconds(point.at.ns)), y.share(lag_seconds(point)));
      html.in("polyline", lag_line(i, std::move(points)), [] {});
    }
  });
}

void write_lag_marks(Html& html, const VariantTable& table, const plot::Scale& x, const plot::Scale& y) {
  std::set<double> faults;
  for (const Variant& variant : table.variants)
    for (const Time at : variant.fault_times)
      if (x.holds(chart_seconds(at.ns))) faults.insert(x.share(chart_seconds(at.ns)));
  for (const double at : faults) plot::write_line(html, "optimum", at, 0, at, 1);
  if (!faults.empty())
    html.element("text", {{"x", plot::across(*faults.begin())}, {"y", plot::up(1.02)}, {"text-anchor", "middle"}},
                 "fault");
  const std::optional<OutputLimit> limit = common_limit(table);
  if (!limit) return;
  const double height = y.share(chart_seconds(limit->value.ns));
  plot::write_line(html, "limit", 0, height, 1, height);
  plot::write_label(html, {1, height, "end"}, "limit-label",
                    fmt::format("{} limit {}", limit->name, for_people(limit->value)));
}

}  // namespace

void write_lag_chart(Html& html, const VariantTable& table) {
  const std::optional<OutputLimit> limit = common_limit(table);
  double end = 0;
  double top = limit ? chart_seconds(limit->value.ns) : 0;
  for (const Variant& variant : table.variants)
    for (const Details::Point& point : variant.lag) {
      end = std::max(end, chart_seconds(point.at.ns));
      top = std::max(top, lag_seconds(point));
    }
  if (end <= 0 || top <= 0) return;
  const plot::Scale x(0, end, false);
  const plot::Scale y(0, top * 1.05, false);
  const PageSection section(
      html, "lag", "Lag over time",
      "The age of the oldest result that is due and not yet readable, in one run of each variant.");
  html.in("svg", drawing("curve", "Lag over time. The legend has each peak."), [&] {
    plot::write_time_axes(html, x, y, true);
    write_lag_lines(html, table, x, y);
    write_lag_marks(html, table, x, y);
  });
  const Element ul(html, "ul", {{"class", "legend marks"}});
  for (size_t i = 0; i < table.variants.size(); ++i)
    if (const Variant& variant = table.variants[i]; !variant.lag.empty()) {
      const Element li(html, "li");
      html.in("svg", {{"width", "30"}, {"height", "10"}, {"aria-hidden", "true"}},
              [&] { html.in("polyline", lag_line(i, "0,5 30,5"), [] {}); });
      const double peak = lag_seconds(std::ranges::max(variant.lag, {}, &Details::Point::value));
      html.text(fmt::format("{}: {} (seed {}, peak {}{})", variant.name, fmt::join(variant.varied, ", "),
                            variant.lag_seed, figure_value_text(peak, VariantFigure::Unit::kSeconds),
                            is_marked(variant, FigureGroup::kFailure) ? "*" : ""));
    }
}

}  // namespace wavetank::reports
