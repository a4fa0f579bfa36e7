// What shared code needs to know about ZooKeeper.
#pragma once

#include "systems/traits.h"

namespace wavetank::zookeeper {

const systems::Traits& system_traits();
const systems::SettingEffects& setting_effects();

}  // namespace wavetank::zookeeper
