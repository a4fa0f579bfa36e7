// The report on a tuning that a person reads.
#pragma once

#include <string>

#include "reports/terminal.h"
#include "tuning/result/result.h"

namespace wavetank::reports {

/// The table of candidates, the recommendation, its sensitivity, and only then the lines to paste. Sentences are
/// wrapped at the terminal's width, and at 100 columns at most; the table and the lines to paste never are.
std::string render_tuning(const tuning::Tuning& tuning, const TerminalOptions& options);

}  // namespace wavetank::reports
