// How `explore` generates scenarios for the built-in systems.
#pragma once

#include "scenarios/search/generation/search_space.h"

namespace wavetank::systems {

/// `kind` is one of built_in_systems(). The barrier engine has its own job generator, which the caller adds.
scenarios::search::SearchSpace search_space_of(const SystemKind& kind);

}  // namespace wavetank::systems
