// What those who judge a run must know of the fault `echo`.
#pragma once

#include "faults/plan.h"

namespace wavetank::faults {

/// How much later than a message its last copy may arrive. `echo` is a valid fault of that kind.
Duration last_echo(const Fault& echo);

}  // namespace wavetank::faults
