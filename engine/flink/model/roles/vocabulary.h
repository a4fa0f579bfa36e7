// The names of the engine's messages and reasons, for people who read traces and timelines. Nothing of the engine
// depends on it.
#pragma once

#include <string_view>
#include <vector>

#include "engine/common/model/events/events.h"

namespace wavetank::engine::flink {

/// The names of all messages that travel between nodes, part by part: those that a fault can strike.
std::vector<std::string_view> message_names();

/// The names of the messages that stay within a worker.
std::vector<std::string_view> local_message_names();

/// What the value "reason" of an event of that kind means: "worker-lost"; "" when it means nothing known.
std::string_view reason_name(EventKind kind, int64_t reason);

}  // namespace wavetank::engine::flink
