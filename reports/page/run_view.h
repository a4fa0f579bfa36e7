// The drawings of one scenario, for the first sheet of a run and for a row in a list of scenarios.
#pragma once

#include <vector>

#include "reports/contents.h"
#include "reports/figures/key_figures.h"
#include "reports/page/html.h"

namespace wavetank::reports {

/// The scenario's part of the comparison; null if the page has no baseline, or the baseline lacks the scenario.
const ScenarioComparison* comparison_of(const Contents& page, const harness::ScenarioResult& scenario);

/// A tile for each figure. With `compared`, each has the baseline's value too.
void write_key_tiles(Html& html, const std::vector<KeyFigure>& figures, const ScenarioComparison* compared = nullptr);
/// The figure against its limit as a bar; nothing unless it has both.
void write_meter(Html& html, const KeyFigure& figure);
/// The verdict of one scenario, or the remark that qualifies its pass.
void write_key_badge(Html& html, const ScenarioFigures& one);

/// A row for each fault against the limits. Writes nothing if the tiles say the same, as for one fault whose figures no
/// seed changes.
void write_fault_table(Html& html, const ScenarioFigures& one);

struct ViewOptions {
  bool name_scenario = false;
  bool with_metrics = false;
};
/// The timeline of the worst run that has kept its course, with the baseline's lag if there is one.
void write_scenario_timeline(Html& html, const Contents& page, const ScenarioFigures& one, const ViewOptions& options);

}  // namespace wavetank::reports
