// The charts of a tuning's limits.
#pragma once

#include "reports/page/html.h"
#include "tuning/result/result.h"

namespace wavetank::reports {

/// Whether the tuning has one numeric parameter, and a limit whose figure was measured for two of its values.
bool has_limit_charts(const tuning::Tuning& tuning);

/// Plots each limited figure against the parameter, with its limit.
void write_limit_charts(Html& html, const tuning::Tuning& tuning);

}  // namespace wavetank::reports
