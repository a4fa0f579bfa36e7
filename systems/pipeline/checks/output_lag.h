// The output lag over time: the age of the oldest result that is due and not yet readable.
#pragma once

#include <algorithm>
#include <vector>

#include "wavetank/details.h"

namespace wavetank::pipeline {

class OutputLag {
 public:
  explicit OutputLag(Time until) : step_{until.ns / kSteps + 1} {}

  /// Results may be added in any order.
  void add(Time due, Time readable) {
    Step& step = steps_[static_cast<size_t>(std::clamp<int64_t>(readable.ns / step_.ns, 0, kSteps - 1))];
    step.oldest = std::min(step.oldest, due);
    step.peak = std::max(step.peak, readable - due);
  }

  /// The largest lag within each step, in milliseconds, at the end of the step. Ends with the last result.
  std::vector<Details::Point> points() const {
    std::vector<Details::Point> points;
    Time waiting = Time::never();
    for (size_t i = steps_.size(); i-- > 0;) {
      const Time end = Time{} + step_ * static_cast<int64_t>(i + 1);
      const Duration lag = std::max(steps_[i].peak, end - std::min(waiting, end));
      waiting = std::min(waiting, steps_[i].oldest);
      if (waiting != Time::never()) points.push_back({end, lag.ns / 1'000'000});
    }
    std::ranges::reverse(points);
    return points;
  }

 private:
  static constexpr int64_t kSteps = 120;

  /// Of the results that became readable within it.
  struct Step {
    Time oldest = Time::never();
    Duration peak = {};
  };

  Duration step_;
  std::vector<Step> steps_ = std::vector<Step>(kSteps);
};

}  // namespace wavetank::pipeline
