// The lines that explain the rows of a comparison. Scenarios often share a file, so each line is given only once.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reports/baseline.h"

namespace wavetank::reports {

struct ComparisonNote {
  enum class Kind : uint8_t { kChanged, kRegression, kUntested, kTried, kCommand, kImprovement };
  Kind kind = Kind::kChanged;
  std::string text;
  std::vector<const ScenarioComparison*> scenarios;  ///< that have this line

  /// "regression"
  std::string_view label() const;
  /// "good", "bad", "doubt" or "".
  std::string_view tone() const;
  /// "a, b", "7 scenarios"
  std::string where() const;
  bool is_only_of(const ScenarioComparison& scenario) const {
    return scenarios.size() == 1 && scenarios[0] == &scenario;
  }
};

/// The notes point into `comparison`.
std::vector<ComparisonNote> comparison_notes(const Comparison& comparison);

}  // namespace wavetank::reports
