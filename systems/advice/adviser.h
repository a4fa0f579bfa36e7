// The adviser of all built-in systems.
#pragma once

#include "scenarios/adviser.h"

namespace wavetank::systems {

const scenarios::Adviser& built_in_adviser();

}  // namespace wavetank::systems
