// Kafka's brokers and controllers: finding an installation, and configuring it from a scenario.
#pragma once

#include <string>

#include "real/host/process.h"
#include "scenarios/scenario.h"
#include "wavetank/roster.h"

namespace wavetank::real {

/// For replication and for Wavetank's own clients, whose requests are no protocol steps of the application.
inline constexpr uint16_t kDirectPort = 9094;

struct KafkaInstallation {
  std::string java;
  std::string libraries;  ///< the folder
  std::string version;
};

/// In `home`, or else in KAFKA_HOME; Java in JAVA_HOME, or else on the PATH.
Result<KafkaInstallation> find_kafka(std::string home);

std::string bootstrap_servers(const Roster& roster, uint16_t port);

struct KafkaServers {
  const KafkaInstallation& installation;
  const scenarios::Scenario& scenario;
  const Roster& roster;
  bool combined;  ///< the only broker is also the controller, which saves starting a second server

  /// Of a broker or a controller. Writes its properties into the sandbox's folder.
  Command command(const NodePlace& node, const Sandbox& sandbox) const;
};

}  // namespace wavetank::real
