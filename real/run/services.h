// Services: starts Kafka and the application's processes, waits until they are ready, and restarts those that exit.
#pragma once

#include <functional>
#include <future>
#include <map>
#include <optional>

#include "real/kafka/description.h"
#include "real/progress/obstacles.h"
#include "real/run/site.h"

namespace wavetank::real {

/// Whatever goes wrong before the first fault abandons the run with a set-up error.
class Services {
 public:
  /// `site` must outlive it.
  explicit Services(Site& site);

  /// Returns when the topics of the setup exist and have leaders.
  void start_kafka();
  /// Returns when the input can begin.
  void start_application();
  /// A task of the loop. An exit is a usual reaction to a fault, such as being fenced, once `after_fault`.
  void supervise(bool after_fault);

  /// After start_kafka().
  Admin& admin() { return admin_; }

 private:
  void check_access() const;
  void add_processes();
  void add_routes();
  void add_aliases(const std::vector<Alias>& aliases, const Route& route);
  void relay_ports_of(const RoleSetup& role);
  void probe_ports();
  void create_requested_topics();
  std::vector<TopicPartition> partitions(bool only_inputs) const;
  std::optional<Obstacle> unready(const RoleSetup& role) const;
  void wait_for(const std::string& subject, Duration limit, const std::function<std::optional<Obstacle>()>& obstacle);

  Site& site_;
  Admin admin_;
  Describer describer_;
  std::map<NodeId, Time> restarts_;  // when each is due
  std::map<std::string, std::future<std::string>> creations_;
  Time next_probe_;  // by scenarios::wall_clock()
};

}  // namespace wavetank::real
