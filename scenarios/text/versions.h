// Versions of the scenario format. A version selects defaults, which the reader adds to the document as ordinary keys.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/scenario.h"
#include "scenarios/text/document.h"

namespace wavetank::scenarios {

inline constexpr uint32_t kNewestVersion = 2;

/// The dotted keys of the scalars and lists below `root`.
std::vector<std::string> stated_keys(const Node& root);

/// The value at a dotted key, or the scalar or list that stands in place of one of its sections. Null if it is not set.
const Node* given_value(const Node* node, std::string_view key);

/// Adds the defaults of the version that `root` names, at the line of that key. Returns them as overrides.
std::vector<std::string> add_version_defaults(Node& root, const Scenario& scenario);

/// `text` is `scenario` without the defaults of version 1. Adds the values that its own version would read differently.
std::string with_values_against_version(std::string text, const Scenario& scenario);

}  // namespace wavetank::scenarios
