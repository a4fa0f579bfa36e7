// Where the model differs from Celery and its brokers, and whether a run got there.
#pragma once

#include <vector>

#include "engine/celery/events.h"
#include "systems/celery/audit.h"
#include "wavetank/system.h"

namespace wavetank::celery {

std::vector<DifferenceName> difference_names();

class Differences {
 public:
  /// Both outlive this.
  Differences(const Config& config, const Cluster& cluster) : config_(config), cluster_(cluster) {}

  void observe(const Event& event);
  void describe(const Outcomes& outcomes, std::span<const NodeInterval> absences, Details& details) const;

 private:
  struct Delivery {
    Time at;
    ConnectionId connection = 0;
  };

  void broker_recovered(int64_t messages);
  bool interrupted_delivery(std::span<const NodeInterval> absences) const;
  void describe_rabbitmq(const Outcomes& outcomes, Details& details) const;
  void describe_redis(const Outcomes& outcomes, std::span<const NodeInterval> absences, Details& details) const;

  const Config& config_;
  const Cluster& cluster_;
  std::vector<Delivery> deliveries_;  ///< by Redis, in order of time
  std::vector<Delivery> closed_;      ///< when each connection ended
  bool crash_noticed_ = false;        ///< a broker that is down has reset a connection, so its machine still ran
  int64_t recovered_ = 0;             ///< messages that a restarted broker found
  int64_t recovered_without_power_ = 0;
  int64_t elections_ = 0;
  bool silent_leader_ = false;
  bool discarded_ = false;  ///< a rejected task left the queue
};

}  // namespace wavetank::celery
