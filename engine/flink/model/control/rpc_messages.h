// The messages that stand for Flink's RPCs. Only the Flink profiles send them.
#pragma once

#include "engine/flink/model/control/incarnation.h"

namespace wavetank::engine::flink {

/// Stands for all calls on an RpcConnection up to the time `sent`, by the sender's clock.
struct RpcRequest {
  static constexpr std::string_view kName = "rpc.request";
  Time sent;
  uint32_t heartbeat_epoch = 0;  ///< of the coordinator, if one of the calls requests a heartbeat
};
struct RpcResponse {
  static constexpr std::string_view kName = "rpc.response";
  Time sent;             ///< of the request
  uint32_t process = 0;  ///< of the node that responds
};

/// Worker → coordinator, at SIGTERM. It is sent once.
struct WorkerLeaves {
  static constexpr std::string_view kName = "rpc.disconnect";
  Incarnation worker;
};

/// Worker → task: the coordinator has not answered the task's call in time.
struct RpcTimedOut {
  static constexpr std::string_view kName = "rpc.timed-out";
  uint32_t task = 0;
};

BOOST_DESCRIBE_STRUCT(RpcRequest, (), (sent, heartbeat_epoch))
BOOST_DESCRIBE_STRUCT(RpcResponse, (), (sent, process))
BOOST_DESCRIBE_STRUCT(WorkerLeaves, (), (worker))
BOOST_DESCRIBE_STRUCT(RpcTimedOut, (), (task))

}  // namespace wavetank::engine::flink
