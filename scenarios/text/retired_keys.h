// Keys that an earlier release accepted and that no longer have an effect.
#pragma once

#include <vector>

#include "scenarios/text/section_reader.h"

namespace wavetank::scenarios {

/// Removes the retired keys from `root`. Returns one note for each, which says what replaced it.
std::vector<Problem> remove_retired_keys(Node& root, const SectionReader& reader);

}  // namespace wavetank::scenarios
