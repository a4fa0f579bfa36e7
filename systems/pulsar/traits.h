// What shared code needs to know about Pulsar.
#pragma once

#include "systems/traits.h"

namespace wavetank::pulsar {

const systems::Traits& system_traits();
const systems::SettingEffects& setting_effects();

}  // namespace wavetank::pulsar
