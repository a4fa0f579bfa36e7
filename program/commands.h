// The `wavetank` program: the built-in systems, and the commands that only it has.
#pragma once

#include "cli/program.h"

namespace wavetank::cli {

ExtraCommand compare_command();
ExtraCommand import_command();
ExtraCommand tune_command();
ExtraCommand verify_command();

/// As Program::describe_real and Program::run_real.
void describe_real(CLI::App& command, Request& request);
int run_on_real_processes(const Request& asked);

const Program& built_in_program();

}  // namespace wavetank::cli
