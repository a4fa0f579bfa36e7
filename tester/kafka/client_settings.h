// The settings of the programs' Kafka clients, as their requests show them.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "tester/record/record.h"

namespace wavetank::tester {

/// In the order in which reports list them.
enum class ClientSetting : uint8_t {
  kLibrary,
  kGroupProtocol,
  kSessionTimeout,
  kPollInterval,
  kRebalanceTimeout,  ///< of a library whose rebalance timeout is not its max.poll.interval.ms
  kIsolationLevel,
  kAcks,
  kIdempotence,
  kTransactionTimeout,
  kOffsetCommits,
};

/// The key of Kafka's Java client, if there is one.
const char* setting_name(ClientSetting setting);

/// All values of each setting that some request shows.
using SettingValues = std::map<ClientSetting, std::set<std::string>>;
SettingValues client_settings(const Record& record);

}  // namespace wavetank::tester
