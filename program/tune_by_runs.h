// `wavetank tune` for the stream engines other than the barrier engine.
#pragma once

#include <string>

#include "cli/command_line.h"
#include "scenarios/scenario.h"
#include "tuning/tune.h"

namespace wavetank::cli {

/// Runs every candidate, recommends one, and confirms it with other seeds. `scenario` was read from the request's one
/// path with its settings. An empty `options.objective` means the default. Returns the exit code of `tune`.
int tune_by_runs(const Request& request, const scenarios::Scenario& scenario, const tuning::TuneOptions& options,
                 const std::string& json, const std::string& html);

}  // namespace wavetank::cli
