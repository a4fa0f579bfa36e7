// Each variant's output lag over time, with the limit and the faults, in one chart.
#pragma once

#include "reports/page/html.h"
#include "reports/variants.h"

namespace wavetank::reports {

/// Writes nothing if no variant has a lag.
void write_lag_chart(Html& html, const VariantTable& table);

}  // namespace wavetank::reports
