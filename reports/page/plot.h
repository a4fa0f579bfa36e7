// Scales, axes and lines of the SVG charts.
#pragma once

#include <cmath>
#include <string>
#include <vector>

#include "reports/page/html.h"
#include "reports/results/tuning/result.h"

namespace wavetank::reports::plot {

/// From numbers to shares of a drawing; logarithmic, or from zero.
class Scale {
 public:
  Scale(double low, double high, bool logarithmic) : low_(low), high_(high), logarithmic_(logarithmic) {}
  double share(double value) const {
    if (logarithmic_) return (std::log(value) - std::log(low_)) / (std::log(high_) - std::log(low_));
    return (value - low_) / (high_ - low_);
  }
  double high() const { return high_; }
  bool holds(double value) const { return value >= low_ && value <= high_; }
  /// Round numbers within it, three to six.
  std::vector<double> ticks() const {
    std::vector<double> ticks;
    if (logarithmic_) {
      for (double size = std::pow(10, std::floor(std::log10(low_))); size <= high_; size *= 10)
        for (const double factor : {1.0, 2.0, 5.0})
          if (holds(size * factor)) ticks.push_back(size * factor);
      return ticks;
    }
    double step = std::pow(10, std::floor(std::log10(high_ - low_)));
    while ((high_ - low_) / step < 3) step /= 2;
    for (double at = std::ceil(low_ / step) * step; at <= high_; at += step) ticks.push_back(at);
    return ticks;
  }

 private:
  double low_;
  double high_;
  bool logarithmic_;
};

struct Tick {
  double share;
  std::string text;
};
std::vector<Tick> unit_ticks(const Scale& scale, tuning::Unit unit);
/// Whole numbers, in thousands or millions if they are large.
std::vector<Tick> count_ticks(const Scale& scale);
/// For a scale in seconds from zero: fewer than `most` ticks at round seconds, minutes or hours.
std::vector<Tick> time_ticks(const Scale& scale, double most);

/// The shares of a drawing that lie between its axes.
inline constexpr double kWidth = 0.90;
inline constexpr double kHeight = 0.84;

inline double seconds_of(Duration time) { return static_cast<double>(time.ns) / 1e9; }

/// A share of the x or y axis as a coordinate. The margins stay free for labels and half marks.
std::string across(double share);
std::string up(double share);

void write_axes(Html& html, const Scale& x, tuning::Unit x_unit, const Scale& y, tuning::Unit y_unit);
/// Linear axes from zero, with ticks at round seconds, minutes or hours. `y` is in seconds too, or else a count.
void write_time_axes(Html& html, const Scale& x, const Scale& y, bool y_is_time);
/// Coordinates are shares of the axes; `style` is a CSS class.
void write_line(Html& html, const char* style, double x1, double y1, double x2, double y2);

struct LabelPlace {
  double x;
  double y;
  const char* anchor;  ///< "start", "middle" or "end"
};
/// A text just above a place.
void write_label(Html& html, const LabelPlace& place, const char* style, const std::string& text);

}  // namespace wavetank::reports::plot
