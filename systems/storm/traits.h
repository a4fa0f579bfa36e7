// What shared code needs to know about Storm.
#pragma once

#include "systems/traits.h"

namespace wavetank::storm {

const systems::Traits& system_traits();
const systems::SettingEffects& setting_effects();
keys::KeyTable real_key_table();

/// The name of the Details::Counter of tuple trees that did not complete in time.
inline constexpr const char* kTimedOutCounter = "tuples timed out";

}  // namespace wavetank::storm
