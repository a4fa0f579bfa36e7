// Recognising a scenario of the barrier engine.
#include "systems/barrier/spec.h"

#include <typeinfo>

#include "systems/barrier/system.h"

namespace wavetank::barrier {

bool is_barrier(const scenarios::Scenario& scenario) {
  const System* const system = scenario.system.get();
  return system != nullptr && typeid(*system) == typeid(BarrierSystem);
}

}  // namespace wavetank::barrier
