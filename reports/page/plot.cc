// Grid lines and tick labels.
#include "reports/page/plot.h"

#include <fmt/format.h>

#include <algorithm>

#include "reports/page/sections.h"

namespace wavetank::reports::plot {
namespace {

using tuning::Unit;

/// A round number at an axis: "2 %", "5 s".
std::string tick_text(double value, Unit unit) {
  const double shown = unit == Unit::kShare ? 100 * value : value;
  if (unit == Unit::kBytes && value >= 0) return size_text(static_cast<uint64_t>(value));
  return fmt::format("{:g}{}", shown,
                     unit == Unit::kShare            ? " %"
                     : unit == Unit::kSeconds        ? " s"
                     : unit == Unit::kPerYear        ? " per year"
                     : unit == Unit::kSecondsPerHour ? " s/h"
                     : unit == Unit::kMinutesPerYear ? " min per year"
                                                     : "");
}

}  // namespace

std::string across(double share) { return percent(0.07 + 0.90 * share, 1); }
std::string up(double share) { return percent(0.90 - 0.84 * std::clamp(share, 0.0, 1.04), 1); }

void write_axes(Html& html, const Scale& x, Unit x_unit, const Scale& y, Unit y_unit) {
  for (const double tick : y.ticks()) {
    html.empty("line", {{"class", "grid"},
                        {"x1", across(0)},
                        {"x2", across(1)},
                        {"y1", up(y.share(tick))},
                        {"y2", up(y.share(tick))}});
    html.element("text",
                 {{"x", across(0)}, {"dx", "-6"}, {"y", up(y.share(tick))}, {"dy", "4"}, {"text-anchor", "end"}},
                 tick_text(tick, y_unit));
  }
  const std::vector<double> ticks = x.ticks();
  const size_t stride = ticks.size() / 8 + 1;
  for (size_t i = 0; i < ticks.size(); i += stride)
    html.element("text", {{"x", across(x.share(ticks[i]))}, {"y", percent(0.985, 1)}, {"text-anchor", "middle"}},
                 tick_text(ticks[i], x_unit));
}

void write_line(Html& html, const char* style, double x1, double y1, double x2, double y2) {
  html.empty("line", {{"class", style}, {"x1", across(x1)}, {"y1", up(y1)}, {"x2", across(x2)}, {"y2", up(y2)}});
}

}  // namespace wavetank::reports::plot
