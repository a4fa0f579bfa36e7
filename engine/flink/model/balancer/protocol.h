// The messages between the load balancer and the copies, and the balancer's events.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/common/model/log/messages.h"
#include "wavetank/vocabulary.h"

namespace wavetank::engine::flink::balancer {

/// To the coordinators of a copy, like a request for the job's state to Flink's REST API.
struct HealthCheck {
  static constexpr std::string_view kName = "balancer.health-check";
  int64_t check = 0;
};
struct HealthReply {
  static constexpr std::string_view kName = "balancer.health-reply";
  int64_t check = 0;
  bool running = false;
};

/// To the brokers of a copy: how far has the job read?
struct PositionsRequest {
  static constexpr std::string_view kName = "balancer.positions-request";
  bool unused = false;
};
struct FetchPosition {
  PartitionId partition;
  uint64_t offset = 0;  ///< of the job's latest fetch
  Duration age;         ///< of that fetch; a former leader of the partition reports an older one
};
struct PositionsReply {
  static constexpr std::string_view kName = "balancer.positions-reply";
  std::vector<FetchPosition> positions;
};

BOOST_DESCRIBE_STRUCT(HealthCheck, (), (check))
BOOST_DESCRIBE_STRUCT(HealthReply, (), (check, running))
BOOST_DESCRIBE_STRUCT(PositionsRequest, (), (unused))
BOOST_DESCRIBE_STRUCT(FetchPosition, (), (partition, offset, age))
BOOST_DESCRIBE_STRUCT(PositionsReply, (), (positions))

/// The value of both is the copy, from 1.
extern const EventType kCopyUnhealthy;
extern const EventType kCopyHealthy;

std::vector<EventType> event_types();
std::vector<MessageName> message_types();

}  // namespace wavetank::engine::flink::balancer
