// What shared code needs to know about Kafka Streams.
#pragma once

#include "systems/traits.h"

namespace wavetank::kafka_streams {

const systems::Traits& system_traits();
const systems::SettingEffects& setting_effects();
keys::KeyTable real_key_table();

}  // namespace wavetank::kafka_streams
