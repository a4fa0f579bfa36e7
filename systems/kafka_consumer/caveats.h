// Where the model differs from Kafka's clients and brokers, and whether a run got there.
#pragma once

#include <vector>

#include "systems/kafka_consumer/group_history.h"
#include "wavetank/system.h"

namespace wavetank::kafka_consumer {

std::vector<DifferenceName> difference_names();

void add_caveats(const Application& application, const GroupHistory& history, Details& details);

}  // namespace wavetank::kafka_consumer
