// The answers about runs as text for a terminal.
#pragma once

#include <string>

#include "reports/answers/terminal_options.h"
#include "reports/contents.h"

namespace wavetank::reports {

/// suite_answer(), whose last line is the verdict.
std::string render_suite(const Contents& contents, const TerminalOptions& options);

/// One line for a failing run, while the others go on.
std::string render_failure_line(const harness::RunResult& run, const TerminalOptions& options);

}  // namespace wavetank::reports
