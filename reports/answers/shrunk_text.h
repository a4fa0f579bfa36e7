// What a failure was shrunk to, as text for a terminal.
#pragma once

#include <string>

#include "harness/result.h"
#include "reports/answers/terminal_options.h"
#include "reports/text/terminal_style.h"

namespace wavetank::reports {

/// "Reduced 14 faults to 2 in 213 runs": how far it came, in one sentence.
std::string shrunk_summary(const harness::ShrunkFailure& shrunk);
/// "workload.rate: 400/s → 4/s"; "job.sinks.totals: removed".
std::string smaller_text(const harness::SmallerSetting& setting);
/// `wavetank run FILE`, quoted for a shell; "" when no file keeps it.
std::string shrunk_command(const harness::RunResult& run);

/// The whole answer of `wavetank shrink` to one failure.
std::string render_shrunk(const harness::RunResult& run, const TerminalOptions& options);

}  // namespace wavetank::reports
