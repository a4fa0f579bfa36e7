// Defaults that depend on the barrier engine's settings.
#include "systems/barrier/text/fields.h"

#include <algorithm>

namespace wavetank::barrier {

Duration default_converge_within(const engine::CheckpointConfig& checkpoint) {
  const Duration usual = scenarios::Expectations().converge_within;
  const Duration between = std::min(std::max(checkpoint.interval, checkpoint.min_pause), Duration{INT64_MAX / 8});
  return 2 * between < usual ? usual : usual + 3 * between;
}

}  // namespace wavetank::barrier
