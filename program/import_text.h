// What `wavetank import` tells a person: where each setting comes from, and how far the scenario is like the job.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "import/trial.h"
#include "reports/terminal.h"

namespace wavetank::cli {

/// Starts the first line of every imported scenario.
inline constexpr std::string_view kImportedComment = "# Imported from ";

/// A line for each vertex, for each setting with its origin, and for everything that is not simulated.
std::string render_mapping(const flink::FlinkJob& job, const flink::Mapping& mapping,
                           const reports::TerminalOptions& options);

/// The simulated job beside the real one, with the reason where they differ; and its recovery, also as it is with
/// records of another weight.
std::string render_comparison(const std::vector<flink::Comparison>& rows, const flink::Trial& trial,
                              const flink::Trial& other_weight, const reports::TerminalOptions& options);

/// The text of the scenario file. `where` is the origin of the responses, without credentials.
std::string scenario_file(const flink::FlinkJob& job, const flink::Mapping& mapping, const std::string& where);

}  // namespace wavetank::cli
