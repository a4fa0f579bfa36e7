// The answer about several scenarios, a sweep or an exploration.
#pragma once

#include <vector>

#include "reports/answers/terminal_options.h"
#include "reports/contents.h"
#include "reports/document/document.h"
#include "reports/figures/key_figures.h"

namespace wavetank::reports {

/// A row for each scenario, and in the terminal the failures. `all` is worst_first().
doc::Blocks suite_blocks(const Contents& contents, const std::vector<ScenarioFigures>& all,
                         const TerminalOptions& options);

/// The terminal's last lines about a suite: what qualifies the verdict, and the numbers of runs.
doc::Blocks suite_summary_blocks(const harness::SuiteResult& suite, const std::vector<ScenarioFigures>& all);

/// The failing runs, grouped by what they violate. The brief view shows one of each group, and names the others.
doc::Blocks failure_group_blocks(const harness::SuiteResult& suite, const std::vector<ScenarioFigures>& all,
                                 const TerminalOptions& options);

}  // namespace wavetank::reports
