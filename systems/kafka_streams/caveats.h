// Where the model differs from Kafka Streams and its brokers, and whether a run got there.
#pragma once

#include "systems/kafka_streams/group_history.h"
#include "wavetank/system.h"

namespace wavetank::kafka_streams {

inline constexpr DifferenceName kChangelogWeight{
    "changelog-weight",
    "A task restored a changelog whose size follows engine.weight.record, although engine.weight.state differs."};

void add_caveats(const Application& application, const GroupHistory& history, size_t instances, Details& details);

}  // namespace wavetank::kafka_streams
