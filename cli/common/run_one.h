// What one run of a suite does, whichever command asks for it.
#pragma once

#include "harness/suite/suite.h"

namespace wavetank::cli {

using harness::run_group_with;
using harness::run_one_with;

/// One for each processor.
uint32_t processors();

}  // namespace wavetank::cli
