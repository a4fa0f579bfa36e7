// Looking up keys and converting their values.
#include "engine/common/adapter/keys/real_keys.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <cstdlib>

#include "base/io/config/units.h"
#include "base/ranges.h"
#include "base/text.h"
#include "base/trimmed.h"
#include "engine/common/adapter/keys/alternatives.h"
#include "wavetank/option.h"

namespace wavetank::keys {
namespace {

using Text = std::optional<std::string>;

std::string folded(std::string_view text) { return lower_case(trimmed(text)); }

/// `direction` is '>' for a real value and '<' for a scenario's.
Text special_value(const RealKey& key, std::string_view value, char direction) {
  for (const std::string_view word : words_of(key.words)) {
    const size_t sign = word.find_first_of("=<>");
    std::string_view from = word.substr(0, sign);
    std::string_view to = word.substr(sign + 1);
    if (direction == '<') std::swap(from, to);
    if ((word[sign] == '=' || word[sign] == direction) && folded(from) == folded(value)) return std::string(to);
  }
  return {};
}

Text read_value(Form form, std::string text) {
  if (form == Form::kName) return text.empty() ? "false" : "true";
  if (form == Form::kBoolean) return text == "true" || text == "false" ? Text(text) : std::nullopt;
  if (form == Form::kBytes) {
    const std::optional<uint64_t> bytes = config::parse_real_size(text);
    return bytes ? Text(format_option(ByteSize{*bytes})) : std::nullopt;
  }
  if (const bool seconds = form == Form::kSeconds || form == Form::kTimeout;
      seconds || form == Form::kMillis || form == Form::kTime) {
    // "45.000" is not 45 ms.
    if (!seconds && text.find('.') != std::string::npos && std::isdigit(static_cast<unsigned char>(text.back())) != 0)
      return {};
    const std::optional<Duration> time = config::parse_real_duration(text, seconds ? 1_s : 1_ms);
    return time ? Text(format_option(*time)) : std::nullopt;
  }
  const bool whole = text.find('.') == std::string::npos;
  const std::optional<double> number = config::take_number(text);
  if (!number || !text.empty()) return {};
  if (form == Form::kCount && whole) return fmt::format("{:.0f}", std::min<double>(*number, INT32_MAX));
  if (form == Form::kFactor && *number >= 1 && *number <= 100) return fmt::format("{:.0f}", 100 * *number);
  if (form == Form::kShare && *number <= 1) return fmt::format("{:.0f}%", 100 * *number);
  return {};
}

Text write_value(Form form, std::string_view text) {
  if (form == Form::kBoolean) return text == "true" || text == "false" ? Text(text) : std::nullopt;
  if (form == Form::kName) return text == "true" ? Text("${HOSTNAME}") : std::nullopt;
  if (ByteSize size; form == Form::kBytes && parse_option(text, size)) return std::to_string(size.bytes);
  if (Probability share; form == Form::kShare && parse_option(text, share)) return fmt::format("{}", share.ppb / 1e9);
  if (uint64_t count = 0; (form == Form::kCount || form == Form::kFactor) && parse_option(text, count))
    return form == Form::kCount ? std::to_string(count) : fmt::format("{}", static_cast<double>(count) / 100);
  Duration time;
  if (form == Form::kWord || !parse_option(text, time)) return {};
  const int64_t millis = (time + 1_ms - 1_ns) / 1_ms;
  if (form == Form::kMillis) return std::to_string(millis);
  if (form == Form::kSeconds) return fmt::format("{}", static_cast<double>(millis) / 1000);
  if (millis % 1000 != 0) return fmt::format("{}ms", millis);
  return millis % 60'000 == 0 && millis > 0 ? fmt::format("{}min", millis / 60'000) : fmt::format("{}s", millis / 1000);
}

std::string expected_value(const RealKey& key) {
  constexpr const char* kForms[] = {"one of ",
                                    "true or false",
                                    "a whole number",
                                    "a number of milliseconds",
                                    "a number of seconds",
                                    "a duration such as 30s",
                                    "a duration such as 30s",
                                    "a number of bytes",
                                    "a factor from 1 to 100",
                                    "a number from 0 to 1",
                                    "a name"};
  std::vector<std::string> choices;
  for (const std::string_view word : words_of(key.words))
    if (const size_t sign = word.find('='); key.form == Form::kWord && sign != std::string_view::npos)
      choices.emplace_back(word.substr(0, sign));
  return fmt::format("{}{}", kForms[static_cast<size_t>(key.form)], fmt::join(choices, ", "));
}

std::pair<int, int> version_numbers(const std::string& version) {
  std::pair numbers(0, 0);
  return std::sscanf(version.c_str(), "%3d.%3d", &numbers.first, &numbers.second) == 2 ? numbers : std::pair(1000, 0);
}

std::string name_in(const RealKey& key, const RealContext& context) {
  const bool earlier = !key.since.empty() && version_numbers(context.version) < version_numbers(std::string(key.since));
  return earlier ? words_of(key.also).front() : std::string(key.real);
}

bool stands_for(const RealKey& row, std::string_view key, const RealContext& context) {
  if (::fnmatch(std::string(row.ours).c_str(), std::string(key).c_str(), 0) != 0) return false;
  const size_t equals = row.when.find('=');
  return row.when.empty() || !context.value_of ||
         context.value_of(row.when.substr(0, equals)) == row.when.substr(equals + 1);
}

}  // namespace

std::vector<std::string> RealKey::names() const {
  std::vector<std::string> all{std::string(real)};
  // Kafka Streams passes a client's setting on with or without the client's prefix.
  if (real.starts_with("consumer.")) all.insert(all.begin(), "main." + all.front());
  if (real.starts_with("consumer.") || real.starts_with("producer.")) all.emplace_back(real.substr(real.find('.') + 1));
  for (const std::string& name : words_of(also)) all.push_back(name);
  return all;
}

Result<std::string> to_ours(const RealKey& key, std::string_view value) {
  Text ours = special_value(key, value, '>');
  if (ours && ours->empty()) return make_error(ErrorCode::kNotFound, "this value is not simulated");
  if (!ours) ours = read_value(key.form, folded(value));
  if (!ours) return make_error(ErrorCode::kInvalid, "expected " + expected_value(key));
  return *ours;
}

std::vector<RealSetting> real_alternatives(const KeyTable& table, std::string_view key, std::string_view value,
                                           const RealContext& context) {
  std::vector<RealSetting> settings;
  for (const RealKey& row : table.keys) {
    if (!stands_for(row, key, context)) continue;
    Text real = special_value(row, value, '<');
    if (!real) real = write_value(row.form, value);
    if (!real || real->empty()) continue;
    const std::string name = name_in(row, context);
    settings.push_back({name, *real,
                        row.line.empty() ? fmt::format(fmt::runtime(table.line), name, *real)
                                         : fmt::format(fmt::runtime(row.line), *real)});
  }
  return settings;
}

std::optional<RealSetting> to_real(const KeyTable& table, std::string_view key, std::string_view value,
                                   const RealContext& context) {
  const std::vector<RealSetting> settings = real_alternatives(table, key, value, context);
  return settings.empty() ? std::nullopt : std::optional(settings.front());
}

std::string real_name(const KeyTable& table, std::string_view key, const RealContext& context) {
  for (const RealKey& row : table.keys)
    if (stands_for(row, key, context)) return name_in(row, context);
  return {};
}

std::string explain_real_key(const KeyTable& table, std::string_view name) {
  std::string text;
  for (const RealKey& key : table.keys) {
    if (!stands_for(key, name, {}) && ranges::count(key.names(), name) == 0) continue;
    text +=
        fmt::format("{}{} in {}\n  Scenario key: {}{}{}\n  Value, also for --set: {}\n", text.empty() ? "" : "\n",
                    key.real, table.title, key.ours, key.when.empty() ? "" : ", with ", key.when, expected_value(key));
  }
  return text;
}

}  // namespace wavetank::keys
