// The row for each fault on the first screen of a page.
#pragma once

#include "reports/key_figures.h"
#include "reports/page/html.h"

namespace wavetank::reports {

/// Writes nothing if the key figures above say the same, as for one fault whose figures no seed changes.
void write_fault_table(Html& html, const ScenarioFigures& one);

}  // namespace wavetank::reports
