// The two tables of the gate's short report. Their lines are indented, escaped and end in a line feed.
#pragma once

#include <string>

#include "reports/contents.h"
#include "reports/terminal.h"

namespace wavetank::reports {

/// A line for each changed key, under the name of its file. Of many, the harmless ones are only counted.
std::string gate_key_table(const Comparison& comparison, const TerminalOptions& options);

/// A row for each fault and each trial, before → now. Of many, only the worst. "" if nothing was measured.
std::string gate_fault_table(const Contents& contents, const TerminalOptions& options);

}  // namespace wavetank::reports
