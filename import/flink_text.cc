// Each parser accepts the spellings of Flink 1.10 to 2.x.
#include "import/flink_text.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <cstdlib>

namespace wavetank::flink {
namespace {

constexpr std::string_view kOutputMeter = ".numRecordsOutPerSecond";

/// "min" of "minutes"; a unit's first letters tell it.
std::optional<Duration> unit_named(const std::string& unit) {
  if (unit.empty() || unit.starts_with("ms") || unit.starts_with("milli")) return 1_ms;
  if (unit.starts_with("us") || unit.starts_with("micro")) return 1_us;
  if (unit.starts_with("ns") || unit.starts_with("nano")) return 1_ns;
  if (unit.starts_with('s')) return 1_s;
  if (unit.starts_with('m')) return 1_min;
  if (unit.starts_with('h')) return 60_min;
  if (unit.starts_with('d')) return 1440_min;
  return {};
}

/// Takes a number from the beginning of `text`; a year of nanoseconds is enough for anybody.
std::optional<Duration> take(std::string& text, std::optional<Duration> (*unit_of)(const std::string&)) {
  char* end = nullptr;
  const double number = std::strtod(text.c_str(), &end);
  if (end == text.c_str() || !(number >= 0)) return {};
  std::string unit(end);
  text = unit.substr(std::min(unit.size(), unit.find_first_of("0123456789")));
  const std::optional<Duration> one = unit_of(unit.substr(0, unit.size() - text.size()));
  if (!one) return {};
  return Duration{std::llround(std::min(number * static_cast<double>(one->ns), 3.15e16))};
}

}  // namespace

std::optional<Duration> parse_flink_duration(std::string_view given) {
  std::string text;
  for (const char c : given)
    if (c != ' ') text += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  if (text.starts_with("pt")) text.erase(0, 2);
  Duration sum;
  do {
    const std::optional<Duration> part = take(text, &unit_named);
    if (!part) return {};
    sum += *part;
  } while (!text.empty());
  return sum;
}

std::optional<double> parse_flink_number(std::string_view text) {
  const std::string digits = replaced(std::string(text), ",", ".");
  char* end = nullptr;
  const double number = std::strtod(digits.c_str(), &end);
  return digits.empty() || *end != '\0' || !std::isfinite(number) ? std::nullopt : std::optional(number);
}

std::optional<uint64_t> parse_flink_size(std::string_view text) {
  const std::string size = replaced(lower_case(text), " ", "");
  const size_t unit = std::min(size.find_first_not_of("0123456789"), size.size());
  const std::optional<double> number = parse_flink_number(size.substr(0, unit));
  const size_t power = unit == size.size() ? 0 : std::string_view("bkmgt").find(size[unit]);
  if (!number || power == std::string_view::npos) return {};
  return static_cast<uint64_t>(std::min(std::ldexp(*number, 10 * static_cast<int>(power)), 1e18));
}

std::string lower_case(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return lower;
}

std::string replaced(std::string text, std::string_view what, std::string_view with) {
  std::string out;
  size_t from = 0;
  for (size_t at = text.find(what); at != std::string::npos; at = text.find(what, from)) {
    out.append(text, from, at - from).append(with);
    from = at + what.size();
  }
  return from == 0 ? std::move(text) : out.append(text, from);
}

std::string without_entities(std::string text) {
  constexpr std::pair<std::string_view, std::string_view> kEntities[] = {
      {"&gt;", ">"}, {"&lt;", "<"}, {"&quot;", "\""}, {"&#39;", "'"}, {"&amp;", "&"}};
  for (const auto& [entity, character] : kEntities) text = replaced(std::move(text), entity, character);
  return text;
}

std::vector<std::string> flink_ids_in(std::string_view text) {
  constexpr size_t kDigits = 32;
  std::vector<std::string> ids;
  size_t digits = 0;
  for (size_t i = 0; i < text.size(); ++i) {
    digits = std::isxdigit(static_cast<unsigned char>(text[i])) != 0 ? digits + 1 : 0;
    if (digits == kDigits) ids.emplace_back(text.substr(i + 1 - kDigits, kDigits));
  }
  return ids;
}

std::optional<std::string> between(std::string_view text, std::string_view before, std::string_view after) {
  const size_t place = text.find(before);
  if (place == std::string_view::npos) return {};
  text.remove_prefix(place + before.size());
  const size_t end = text.find(after);
  if (end == std::string_view::npos) return {};
  return std::string(text.substr(0, end));
}

std::string short_name(std::string_view chained) {
  constexpr size_t kLongest = 40;
  for (std::string_view role : {"Source: ", "Sink: "})
    if (chained.starts_with(role)) chained.remove_prefix(role.size());
  for (std::string_view role : {": Writer", ": Committer", ": Global Committer"})
    if (chained.ends_with(role)) chained.remove_suffix(role.size());
  chained = chained.substr(0, std::min(chained.find_first_of("([{"), kLongest));
  std::string name;
  for (const char c : chained) {
    const bool plain = std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_';
    if (plain) name += c;
    if (!plain && !name.empty() && name.back() != '_') name += '_';
  }
  while (name.ends_with('_')) name.pop_back();
  return name.substr(std::min(name.find_first_not_of("-_"), name.size()));
}

std::string source_meter_of(std::string_view source) {
  constexpr size_t kLongestOperatorName = 80;
  std::string name(source.substr(0, kLongestOperatorName));
  std::ranges::replace_if(
      name, [](char c) { return c == ' ' || c == '.' || c == ':' || c == ','; }, '_');
  return name.append(kOutputMeter);
}

bool is_source_meter(std::string_view metric) {
  return metric.starts_with("Source__") && metric.ends_with(kOutputMeter) && std::ranges::count(metric, '.') == 1;
}

bool says_checkpointing_is_off(const Json& response) {
  return std::ranges::any_of(response["errors"].items(), [](const Json& error) {
    const std::string text = error.text();
    return text.find("Checkpointing is not enabled") != std::string::npos ||
           text.find("Checkpointing has not been enabled") != std::string::npos;
  });
}

}  // namespace wavetank::flink
