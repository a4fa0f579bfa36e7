// The setting, and Kafka's client property, that prevents each way in which a consumer group fails.
#pragma once

#include <optional>

#include "systems/kafka_consumer/group_history.h"
#include "wavetank/instance.h"

namespace wavetank::kafka_consumer {

Cause cause_of_eviction();
/// Each is empty unless the run has met what makes the setting matter.
std::optional<Cause> cause_of_loss(const Application& application, const GroupHistory& history);
std::optional<Cause> cause_of_repetition(const Application& application, const GroupHistory& history);
/// Why the group does not reach the end of its input.
std::optional<Cause> cause_of_standstill(const Application& application, const GroupHistory& history);

}  // namespace wavetank::kafka_consumer
