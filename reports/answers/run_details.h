// The full report on one run, which `--verbose` adds to the answer about a scenario.
#pragma once

#include "harness/result.h"
#include "reports/answers/terminal_options.h"
#include "reports/document/document.h"

namespace wavetank::reports {

/// The run's history, checks, figures, caveats and violations. The brief view is that of a real run, which has no
/// shorter answer.
doc::Blocks run_details(const harness::SuiteResult& suite, const harness::ScenarioResult& scenario,
                        const harness::RunResult& run, const TerminalOptions& options);

/// The figures of real runs beside those that the model predicted; no blocks without a prediction.
doc::Section prediction_section(const harness::SuiteResult& suite);

/// In how many runs, or for how many checks, each verdict was reached.
struct CheckCounts {
  uint64_t held = 0;
  uint64_t violated = 0;
  uint64_t waived = 0;
  uint64_t not_exercised = 0;

  void add(faults::Verdict verdict);
  /// "21 held, 1 violated, 2 waived, 4 not exercised"; violations and waivers only if there are any.
  std::string text() const;
};

}  // namespace wavetank::reports
