// The endpoints through which the processes of a copy answer the load balancer.
#pragma once

#include <memory>

#include "engine/common/model/config.h"
#include "wavetank/actor.h"

namespace wavetank::engine::flink::balancer {

/// `coordinator`, which is behind checksums, with an endpoint for HealthCheck. If the copy has `several` coordinators,
/// only the leader answers.
std::unique_ptr<Actor> with_health_endpoint(std::unique_ptr<Actor> coordinator, const HeartbeatConfig& heartbeat,
                                            bool several);

/// `broker`, which is behind checksums, with an endpoint for PositionsRequest. It ignores the fetches of `observer`.
std::unique_ptr<Actor> with_positions_endpoint(std::unique_ptr<Actor> broker, NodeId observer);

}  // namespace wavetank::engine::flink::balancer
