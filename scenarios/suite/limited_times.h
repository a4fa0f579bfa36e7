// The times of a run that its scenario limits.
#pragma once

#include <string_view>
#include <vector>

#include "scenarios/result.h"

namespace wavetank::scenarios {

struct LimitedTime {
  std::string_view key;     ///< in `expect`
  std::string_view figure;  ///< in words
  Duration limit;
  Duration measured;
};

/// The limits that apply to each single run, without those that the scenario expects to be violated.
std::vector<LimitedTime> limited_times(const ScenarioResult& scenario, const RunResult& run);

}  // namespace wavetank::scenarios
