// How long Kafka's brokers may act on stale metadata after the faults have ended.
#pragma once

#include "engine/log/layout.h"
#include "wavetank/time.h"

namespace wavetank::pipeline {

/// A deposed leader serves its own shorter log until it has reached the active controller, and it asks one controller
/// after the other. The log must not be read back before that.
inline Duration metadata_wait(const engine::Layout& layout) {
  constexpr Duration kPerController = 2500_ms;
  const bool can_be_stale = layout.kafka != nullptr && layout.replicas > 1;
  return can_be_stale ? kPerController * static_cast<int64_t>(layout.controllers.size() + 1) : 0_s;
}

}  // namespace wavetank::pipeline
