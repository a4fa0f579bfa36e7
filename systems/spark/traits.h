// What shared code needs to know about Spark.
#pragma once

#include "systems/traits.h"

namespace wavetank::spark {

const systems::Traits& system_traits();
const systems::SettingEffects& setting_effects();
keys::KeyTable real_key_table();

}  // namespace wavetank::spark
