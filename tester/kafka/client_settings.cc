// One row for each setting: the request that shows it, and how to read it.
#include "tester/kafka/client_settings.h"

#include <string_view>
#include <utility>

#include "base/ranges.h"

namespace wavetank::tester {
namespace {

struct SettingReader {
  ClientSetting setting;
  std::string_view api;
  std::string (*read)(const Exchange& request);  ///< "": this request does not show it
};

std::string library_of(const Exchange& request) {
  const std::string name = request.field("ClientSoftwareName");
  return name.empty() ? "" : name + " " + request.field("ClientSoftwareVersion");
}

std::string rebalance_timeout_of(const Exchange& request) {
  const std::string timeout = request.field("RebalanceTimeoutMs");
  return timeout.starts_with('-') ? "" : timeout;
}

/// Whether the rebalance timeout in this library's JoinGroup is its max.poll.interval.ms. Other libraries send a
/// separate setting there, or the session timeout.
bool sends_poll_interval(const std::string& library) {
  constexpr std::string_view kLibraries[] = {"apache-kafka-java", "librdkafka", "rust-rdkafka", "confluent-kafka",
                                             "kafka-python"};
  return ranges::any_of(kLibraries, [&](std::string_view name) { return library.starts_with(name); });
}

constexpr SettingReader kSettingReaders[] = {
    {ClientSetting::kLibrary, "ApiVersions", library_of},
    {ClientSetting::kGroupProtocol, "JoinGroup", [](const Exchange&) { return std::string("classic"); }},
    {ClientSetting::kGroupProtocol, "ConsumerGroupHeartbeat", [](const Exchange&) { return std::string("consumer"); }},
    {ClientSetting::kSessionTimeout, "JoinGroup",
     [](const Exchange& request) { return request.field("SessionTimeoutMs"); }},
    {ClientSetting::kRebalanceTimeout, "JoinGroup", rebalance_timeout_of},
    {ClientSetting::kRebalanceTimeout, "ConsumerGroupHeartbeat", rebalance_timeout_of},
    {ClientSetting::kIsolationLevel, "Fetch",
     [](const Exchange& request) {
       return std::string(request.field("IsolationLevel") == "1" ? "read_committed" : "read_uncommitted");
     }},
    {ClientSetting::kAcks, "Produce",
     [](const Exchange& request) { return request.field("Acks") == "-1" ? "all" : request.field("Acks"); }},
    {ClientSetting::kIdempotence, "Produce",
     [](const Exchange& request) { return std::string(request.producer_id >= 0 ? "true" : "false"); }},
    {ClientSetting::kTransactionTimeout, "InitProducerId",
     [](const Exchange& request) { return request.transaction.empty() ? "" : request.field("TransactionTimeoutMs"); }},
    {ClientSetting::kOffsetCommits, "TxnOffsetCommit", [](const Exchange&) { return std::string("in transactions"); }},
    {ClientSetting::kOffsetCommits, "OffsetCommit",
     [](const Exchange&) { return std::string("outside transactions"); }},
};

}  // namespace

const char* setting_name(ClientSetting setting) {
  static constexpr const char* kNames[] = {
      "library",         "group.protocol", "session.timeout.ms", "max.poll.interval.ms",   "rebalance timeout (ms)",
      "isolation.level", "acks",           "enable.idempotence", "transaction.timeout.ms", "offset commits"};
  return kNames[std::to_underlying(setting)];
}

SettingValues client_settings(const Record& record) {
  SettingValues settings;
  for (const Exchange& exchange : record.exchanges) {
    if (exchange.reply || !exchange.decoded || !record.header.nodes[exchange.client].is_program()) continue;
    for (const SettingReader& reader : kSettingReaders)
      if (exchange.api == reader.api)
        if (std::string value = reader.read(exchange); !value.empty())
          settings[reader.setting].insert(std::move(value));
  }
  const auto libraries = settings.find(ClientSetting::kLibrary);
  if (libraries != settings.end() && ranges::all_of(libraries->second, sends_poll_interval))
    if (auto timeouts = settings.extract(ClientSetting::kRebalanceTimeout))
      settings[ClientSetting::kPollInterval] = std::move(timeouts.mapped());
  return settings;
}

}  // namespace wavetank::tester
