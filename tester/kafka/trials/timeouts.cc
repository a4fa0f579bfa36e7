// No request carries the delivery timeout, so it is looked for in texts. A wrong guess only changes an outage's length.
#include "tester/search/timeouts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "base/ranges.h"
#include "base/text.h"
#include "tester/judge/client_facts.h"
#include "tester/kafka/client_settings.h"
#include "tester/measurement.h"
#include "tester/record/flow.h"
#include "wavetank/option.h"

namespace wavetank::tester {
namespace {

constexpr uintmax_t kLargestConfiguration = 1 << 20;

Duration timeout_in(const std::string& milliseconds) {
  return 1_ms * std::clamp<int64_t>(std::strtoll(milliseconds.c_str(), nullptr, 10), 0, INT32_MAX);
}

/// Lets `DELIVERY_TIMEOUT_MS=5`, `--delivery-timeout-ms 5` and `"delivery.timeout.ms": 5` look alike.
std::string without_punctuation(std::string text) {
  std::erase_if(text, [](char c) { return std::string_view("._-=:,'\" \t").find(c) != std::string_view::npos; });
  return lower_case(text);
}

/// Leaves out comments, and values that are computed.
std::vector<Duration> configured_values(const std::string& text, const std::string& setting) {
  const std::string key = without_punctuation(setting);
  std::vector<Duration> values;
  for (const std::string& line : lines_of(without_punctuation(text))) {
    const size_t found = line.find(key);
    if (found == std::string::npos || line.starts_with('#') || line.starts_with("//")) continue;
    const std::string rest = line.substr(found + key.size()) + " ";
    if (const size_t digits = rest.find_first_not_of("0123456789"); digits > 0 && rest[digits] != '*')
      values.push_back(timeout_in(rest));
  }
  return values;
}

/// With their names, and the most reliable first: the Java client logs the settings that it uses.
std::vector<std::pair<std::string, std::string>> configuration_texts(const Record& record, const RoleSetup& role) {
  const Command& command = role.command;
  std::vector<std::pair<std::string, std::string>> texts{
      {"the log", ""},
      {"the command", fmt::to_string(fmt::join(command.arguments, " "))},
      {"the environment", fmt::to_string(fmt::join(command.env, "\n"))}};
  for (const harness::ProcessLog& log : record.logs)
    if (log.node == role.role + "-1")
      for (const harness::LogLine& line : log.lines) texts.front().second += line.text + "\n";
  for (const std::string& argument : command.arguments) {
    const auto path = std::filesystem::path(command.directory) / argument.substr(argument.rfind('=') + 1);
    if (std::error_code ignored; std::filesystem::file_size(path, ignored) <= kLargestConfiguration)
      texts.emplace_back(path.filename(), contents_of(path));
  }
  return texts;
}

std::vector<ClientTimeout> delivery_timeouts(const Record& record, const RoleSetup& role,
                                             const SettingValues& settings) {
  constexpr ClientTimeout::Kind kKind = ClientTimeout::Kind::kDelivery;
  std::vector<ClientTimeout> found;
  if (!settings.contains(ClientSetting::kAcks)) return found;
  for (const auto& [source, text] : configuration_texts(record, role)) {
    for (const char* setting : {"delivery.timeout.ms", "message.timeout.ms"})
      for (const Duration value : configured_values(text, setting))
        found.push_back({kKind, role.role, setting, value, "from " + source});
    if (!found.empty()) return found;
  }
  // With transactions, librdkafka takes their timeout.
  if (uses_librdkafka(lasting_facts(record)) && !settings.contains(ClientSetting::kTransactionTimeout))
    found.push_back({kKind, role.role, "message.timeout.ms", 300_s, "the client's default"});
  const auto libraries = settings.find(ClientSetting::kLibrary);
  const auto is_java = [](const std::string& library) { return library.contains("apache-kafka-java"); };
  if (libraries != settings.end() && ranges::any_of(libraries->second, is_java))
    found.push_back({kKind, role.role, "delivery.timeout.ms", 120_s, "the client's default"});
  return found;
}

}  // namespace

std::string ClientTimeout::text() const { return fmt::format("{} ({}, {})", setting, format_option(value), source); }

std::vector<ClientTimeout> client_timeouts(const Record& fault_free, const std::vector<RoleSetup>& roles) {
  using enum ClientTimeout::Kind;
  std::vector<ClientTimeout> all;
  const auto add = [&](const ClientTimeout& candidate) {
    const auto is_same = [&](const ClientTimeout& each) {
      return each.kind == candidate.kind && each.role == candidate.role && each.value == candidate.value;
    };
    // Both extremes stand for no timeout.
    if (candidate.value > 0_s && candidate.value < 1_ms * INT32_MAX && ranges::none_of(all, is_same))
      all.push_back(candidate);
  };
  for (const RoleSetup& role : roles) {
    if (!role.is_program()) continue;
    const Record role_record = narrowed_to(fault_free, {role.role});
    const SettingValues settings = client_settings(role_record);
    for (const auto& [setting, values] : settings) {
      const bool transaction = setting == ClientSetting::kTransactionTimeout;
      const bool rebalance = setting == ClientSetting::kRebalanceTimeout;
      if (!transaction && !rebalance && setting != ClientSetting::kPollInterval) continue;
      for (const std::string& value : values)
        add({transaction ? kTransaction : kPollInterval, role.role,
             rebalance ? "the rebalance timeout" : setting_name(setting), timeout_in(value), "from the requests"});
    }
    for (const ClientTimeout& each : delivery_timeouts(role_record, role, settings)) add(each);
  }
  ranges::stable_sort(all, {}, &ClientTimeout::value);
  return all;
}

}  // namespace wavetank::tester
