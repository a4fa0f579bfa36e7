// The short report of a comparison with a baseline: what changed, what that costs, and what to do next.
#pragma once

#include <string>

#include "reports/contents.h"
#include "reports/terminal.h"

namespace wavetank::reports {

/// About fifteen lines, of which the last is the verdict. `contents` must have a comparison.
std::string render_gate_answer(const Contents& contents, const TerminalOptions& options);

}  // namespace wavetank::reports
