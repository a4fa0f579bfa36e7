// The pause model: how often a worker's garbage collection outlasts the heartbeat timeout, and by how much.
#pragma once

#include <string>

#include "engine/config.h"
#include "scenarios/failure_spec.h"

namespace wavetank::tuning {

/// Pause failovers matter when there are at least this many for each failure of the failure model.
constexpr double kNotablePauseShare = 0.01;

/// Heartbeat timeouts per second and worker that pauses cause. A pause begins anywhere between two heartbeats, so one
/// that is up to an interval shorter than the timeout can be enough.
double pause_timeout_rate(const scenarios::PauseSpec& pauses, const engine::HeartbeatConfig& heartbeat);

/// The quantile at `share`, in (0, 1), of the lengths of those pauses that exceed `timeout`.
Duration pause_longer_than(const scenarios::PauseSpec& pauses, Duration timeout, double share);

/// "one every 1h per worker, median 500ms, p99 5s"; "" if there are no pauses.
std::string pause_words(const scenarios::PauseSpec& pauses);

}  // namespace wavetank::tuning
