// `system: active-replicas`.
#pragma once

#include "wavetank/system.h"

namespace wavetank::active_replicas {

SystemKind active_replicas_kind();

}  // namespace wavetank::active_replicas
