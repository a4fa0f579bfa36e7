// The checks of one scenario over all its runs, as a finding for each that matters.
#pragma once

#include "reports/answers/brevity.h"
#include "reports/document/document.h"
#include "reports/figures/key_figures.h"

namespace wavetank::reports {

/// The guarantees, the limits, the violations and the reasons against a pass. `shown` is the run that the answer
/// explains. A page has the limits on its tiles, so it shows only what went wrong.
doc::Blocks check_findings(const ScenarioFigures& one, const harness::RunResult& shown,
                           Brevity brevity = Brevity::kNone);

}  // namespace wavetank::reports
