// The values that `explore` draws for the keys of the built-in systems, where type and default do not give them.
#pragma once

#include <string_view>

#include "scenarios/search/generation/search_space.h"

namespace wavetank::systems {

/// Appends the rules and ratios of a system, of "pipeline" (all stream engines) or of "stream" (those but the barrier
/// engine).
void add_setting_table(std::string_view name, scenarios::search::SearchSpace& space);

}  // namespace wavetank::systems
