// Overrides: `--set KEY=VALUE` changes the tree of a document before it is read, so its mistakes read like a file's.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "scenarios/text/document.h"
#include "scenarios/text/section_reader.h"

namespace wavetank::scenarios {

/// Puts the value of the `number`-th override (from 1), as "engine.checkpoint.interval=2s", into `root`. Its nodes get
/// the line -number. A part of a key names a map's key, or the id of an item in a list: "faults.F1.for=3s".
/// Values in [] or {} are read as YAML. On failure `problems` tells why.
void apply_override(Node& root, const std::string& text, int number, std::vector<Problem>& problems);

/// All of them in turn. `cluster.brokers` may be a number or a map, in the file and in each of them, and is a number
/// afterwards, with the rest of the map beside it; `reader` is told what is wrong with such a map.
void apply_overrides(Node& root, std::span<const std::string> overrides, SectionReader& reader,
                     std::vector<Problem>& problems);

}  // namespace wavetank::scenarios
