// Why a scenario's worst run went as it did, and what to change.
#pragma once

#include "reports/answers/brevity.h"
#include "reports/answers/terminal_options.h"
#include "reports/document/document.h"
#include "reports/figures/key_figures.h"

namespace wavetank::reports {

/// The reason is that of `run`, and the remedy that of worst_run(), with which it was simulated.
doc::Blocks advice_blocks(const harness::SuiteResult& suite, const ScenarioFigures& one, const harness::RunResult& run,
                          const TerminalOptions& options, Brevity brevity = Brevity::kNone);

/// The same in two sentences, for a terminal that shows the run's details or other scenarios too. The verbose view adds
/// what the figures rest on. The scenario must have a run.
doc::Blocks short_advice_blocks(const harness::SuiteResult& suite, const ScenarioFigures& one);

}  // namespace wavetank::reports
