// The comparison with a baseline as a section of the terminal report.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reports/baseline.h"

namespace wavetank::reports {

inline constexpr std::string_view kLegacyComparison =
    "One side is from an earlier release, so recovery is compared by the sources' progress, as release 0.2 defined it.";

/// A line per scenario with its figures before and now, below it what became worse or better, and what that means.
/// `settings`: what --set said now.
std::string comparison_table(const Comparison& comparison, const std::vector<std::string>& settings, bool color);

/// "recovery p50 2.00 s → 2.60 s" as one cell: "2.00 s → 2.60 s", with ▲ or ▼ when it changed by more than noise.
std::string recovery_cell(const RecoveryChange& change);

}  // namespace wavetank::reports
