// What shared code needs to know about Celery.
#pragma once

#include "systems/traits.h"

namespace wavetank::celery {

const systems::Traits& system_traits();
const systems::SettingEffects& setting_effects();
keys::KeyTable real_key_table();
void add_remedies(systems::RemedyList& remedies);

}  // namespace wavetank::celery
