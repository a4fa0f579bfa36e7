// Kafka's brokers and controllers: their properties and their commands.
#pragma once

#include <string>
#include <vector>

#include "engine/kafka/config.h"
#include "real/host/sandbox.h"
#include "real/kafka/installation.h"
#include "real/world/network.h"
#include "real/world/processes.h"
#include "wavetank/roster.h"

namespace wavetank::real {

/// The application's port on each broker, behind which the relay stands.
inline constexpr uint16_t kProxyPort = 9092;
/// Where the broker itself listens for the application, on its hidden address.
inline constexpr uint16_t kProxiedPort = 19092;
/// For replication and for Wavetank's own clients, whose requests are no protocol steps of the application.
inline constexpr uint16_t kDirectPort = 9094;

struct BrokerSettings {
  uint32_t brokers = 1;
  uint32_t replicas = 1;
  uint32_t min_in_sync = 1;
  engine::KafkaConfig timers;
  std::vector<std::string> further;  ///< KEY=VALUE
};
/// What all servers of a cluster have in common.
std::string cluster_properties(const BrokerSettings& settings);

struct KafkaServers {
  const KafkaInstallation& installation;
  const Network& network;
  const Roster& roster;
  const std::string& properties;  ///< as cluster_properties()
  bool combined;                  ///< the only broker is also the controller

  std::string bootstrap_servers(uint16_t port) const;
  /// Of a broker or a controller. Writes its properties into the sandbox's folder.
  Command command(const NodePlace& node, const Sandbox& sandbox) const;
};

/// Whether KafkaInstallation::prepared has the archive of classes that about halves a broker's start.
bool has_class_archive(const KafkaInstallation& kafka);
/// Makes it from the classes that earlier brokers have loaded, which takes a few seconds. False if that fails.
bool create_class_archive(const KafkaInstallation& kafka);

}  // namespace wavetank::real
