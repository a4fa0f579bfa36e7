// The `wavetank` program: the built-in systems, and the commands that only it has.
#pragma once

#include "cli/program.h"

namespace CLI {
class Option;
}

namespace wavetank::cli {

ExtraCommand compare_command();
ExtraCommand import_command();
ExtraCommand test_command();
ExtraCommand tune_command();
ExtraCommand verify_command();

/// Adds the options of every command that starts real processes to `options`, and puts all of those in one group.
void add_real_options(CLI::App& command, Request& request, std::vector<CLI::Option*>& options);

/// As Program::describe_real, Program::run_real and Program::judge_record.
void describe_real(CLI::App& command, Request& request);
int run_on_real_processes(const Request& asked);
std::optional<Result<scenarios::SuiteResult>> judge_record_file(const std::string& path, bool patterns);

const Program& built_in_program();

}  // namespace wavetank::cli
