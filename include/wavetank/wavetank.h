// Everything needed to run a system in the simulator. Start reading at system.h, then instance.h and env.h.
#pragma once

#include "wavetank/codec.h"            // IWYU pragma: export
#include "wavetank/env.h"              // IWYU pragma: export
#include "wavetank/instance.h"         // IWYU pragma: export
#include "wavetank/linearizability.h"  // IWYU pragma: export
#include "wavetank/rare_state.h"       // IWYU pragma: export
#include "wavetank/setting_rules.h"
#include "wavetank/system.h"  // IWYU pragma: export
