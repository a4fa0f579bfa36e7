// `extends: FILE`: a scenario inherits the keys of a base file and overrides some of them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/text/sources.h"

namespace wavetank::scenarios {

/// Reads the chain of bases of `sources.files[0]` into `sources` and returns the merged tree, without `extends`.
///
/// Maps are merged key by key, other values are replaced, and an explicit `null` removes an inherited key. `name`,
/// `summary` and `reproduces` are not inherited. Event file paths become relative to the first file's folder.
/// Appends to `problems`; returns nothing if a base is missing or unreadable, or the chain is cyclic or too long.
std::optional<Node> merge_with_bases(Sources& sources, std::vector<Problem>& problems);

/// Moves a problem that points into the stored text of the scenario at `path` to the file and line where that value
/// was written. Changes nothing for a problem in another file or a scenario without `extends`.
void point_to_source(Problem& problem, const std::string& path);

/// `files` without those that have no `name` and are extended, directly or not, by a named one.
std::vector<std::string> without_base_files(std::vector<std::string> files);

}  // namespace wavetank::scenarios
