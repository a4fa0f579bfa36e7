// Application: what every instance of a Kafka Streams application is configured with.
#pragma once

#include <set>

#include "engine/config.h"
#include "engine/kafka_streams/config.h"
#include "engine/kafka_streams/topology.h"
#include "engine/log/layout.h"

namespace wavetank::engine {
class RunWitness;
}

namespace wavetank::kafka_streams {

/// Outlives all actors.
struct Application {
  StreamsConfig config;
  Topology topology;
  engine::Layout layout;
  engine::CostConfig costs;
  engine::WeightConfig weight;
  engine::RunWitness* witness = nullptr;  ///< written for the reference evaluator, and never read
  /// The input begins with the application, so the first start of a task is at offset 0, whatever auto.offset.reset.
  const std::set<TaskId>* started_tasks = nullptr;
};

}  // namespace wavetank::kafka_streams
