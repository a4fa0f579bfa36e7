// The settings of `system: zookeeper`.
#pragma once

#include <string>

#include "engine/zookeeper/adapter/ensemble.h"
#include "engine/zookeeper/model/application.h"

namespace wavetank::zookeeper {

struct Settings {
  struct Nodes {
    NodeCount zookeepers;
    NodeCount clients;
  };
  struct Client {
    Duration session_timeout = 10_s;
    std::string on_suspended = "recipe";
    std::string reads = "local";
    bool fencing = false;
  };
  struct Workload {
    Duration duration = 30_s;
    bool lock = true;
    bool election = true;
    Duration work = 500_ms;
    uint32_t registers = 2;
    Rate rate{10 * 3600};
  };
  struct Expectations {
    bool allow_two_holders = false;
    bool fresh_reads = false;
  };

  Nodes cluster;
  Ensemble ensemble;
  Client client;
  Workload workload;
  Expectations expect;

  /// As the servers grant it.
  Duration session_timeout() const { return ensemble.negotiate(client.session_timeout); }
};

}  // namespace wavetank::zookeeper
