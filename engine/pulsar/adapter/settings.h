// The settings of `system: pulsar`, their YAML keys and their validation.
#pragma once

#include <vector>

#include "engine/pulsar/model/broker_connection.h"
#include "engine/zookeeper/adapter/ensemble.h"
#include "harness/reader/guarantee_keys.h"

namespace wavetank::pulsar {

struct Settings {
  struct Nodes {
    zookeeper::NodeCount zookeepers;
    zookeeper::NodeCount bookies;
    zookeeper::NodeCount brokers;
  };
  struct Workload {
    Duration duration = 30_s;
    Rate rate{100 * 3600};
    uint32_t producers = 1;
  };

  Nodes cluster;
  zookeeper::Ensemble ensemble;
  Config pulsar;
  ClientConfig client;
  Workload workload;
  harness::ExpectedGuarantee expect;

  bool forbids_duplicates() const { return expect.stated() && !expect.allows_duplicates(); }
  /// As ZooKeeper grants it.
  Duration session_timeout() const { return ensemble.negotiate(pulsar.session_timeout); }
};

std::vector<Section> sections_of(Settings& settings);
std::vector<SettingProblem> problems_of(const Settings& settings);
std::vector<SettingProblem> advice_on(const Settings& settings);

}  // namespace wavetank::pulsar
