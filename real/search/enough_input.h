// How much input a search needs.
#pragma once

#include <optional>

#include "real/search/variation.h"

namespace wavetank::real {

/// `scenario`, of which `subject` was learnt, with more repetitions of its samples. It needs references of its own.
/// Nothing if it has enough input, or if no sample has a `unique` field that allows more.
std::optional<scenarios::Scenario> with_enough_input(scenarios::Scenario scenario, const SearchSubject& subject);

}  // namespace wavetank::real
