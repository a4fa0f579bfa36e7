// Safety: whether a setting could lose output or end the job, judged from the simulated failures.
#pragma once

#include <optional>
#include <string>

#include "engine/config.h"
#include "tuning/contender.h"

namespace wavetank::tuning {

/// Rounds up to a whole minute.
constexpr Duration whole_minutes(Duration time) { return (time + 1_min - 1_ns) / 1_min * 1_min; }

/// The longest time from a failure until the job was running again, pause failovers included.
Duration longest_downtime(const Sample& sample);

/// The transaction timeout that survives `downtime`, in whole minutes. A transaction is open for a checkpoint interval,
/// then until its checkpoint completes or times out, and after a failure at that moment until the job has restored.
Duration required_transaction_timeout(const engine::EngineConfig& engine, Duration downtime);

/// Why the engine's transaction timeout can lose output after `downtime`, as a phrase; "" if it cannot.
std::string data_loss_risk(const engine::EngineConfig& engine, Duration downtime);

/// Why the contender can lose output, as a phrase; "" if it cannot. Only a timeout that the user set counts: any other
/// is raised with the recommendation.
std::string data_loss_risk(const Contender& contender);

/// Seconds until a fixed-delay strategy has used up its attempts, which it never resets. None for other strategies.
std::optional<double> time_until_attempts_run_out(const Contender& contender);

}  // namespace wavetank::tuning
