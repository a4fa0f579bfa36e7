// Giving a failure of a search a seed with which it repeats exactly in virtual time.
#pragma once

#include "real/search/search.h"

namespace wavetank::real {

/// Checks a failure from virtual time by a replay. For any other, tries its plan on one seed after another, for two
/// minutes or until the deadline. A run that fails alike and repeats exactly replaces the failure's own.
void give_exact_seed(FoundFailure& failure, const SearchSettings& settings);

}  // namespace wavetank::real
