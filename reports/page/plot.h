// Scales, axes and lines of the SVG charts of tunings and sizings.
#pragma once

#include <cmath>
#include <string>
#include <vector>

#include "reports/page/html.h"
#include "tuning/result/result.h"

namespace wavetank::reports::plot {

/// From numbers to shares of a drawing; logarithmic, or from zero.
class Scale {
 public:
  Scale(double low, double high, bool logarithmic) : low_(low), high_(high), logarithmic_(logarithmic) {}
  double share(double value) const {
    if (logarithmic_) return (std::log(value) - std::log(low_)) / (std::log(high_) - std::log(low_));
    return (value - low_) / (high_ - low_);
  }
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

/// A share of the x or y axis as a coordinate. The margins stay free for labels and half marks.
std::string across(double share);
std::string up(double share);

void write_axes(Html& html, const Scale& x, tuning::Unit x_unit, const Scale& y, tuning::Unit y_unit);
/// Coordinates are shares of the axes; `style` is a CSS class.
void write_line(Html& html, const char* style, double x1, double y1, double x2, double y2);

}  // namespace wavetank::reports::plot
