// From properties to choices, by the key tables.
#include "import/properties.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>

#include <algorithm>

#include "env/escape.h"
#include "import/text.h"

namespace wavetank::imports {
namespace {

constexpr int kMaxPlaceholders = 20;
constexpr size_t kLongestResolvedValue = 4096;

/// A line of a secret that has lost its continuation mark is parsed as a key, and must not be printed.
bool looks_like_a_setting(const Property& property) {
  const std::string key = lower_case(property.key);
  const bool plain = key.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-$[]/") == std::string::npos;
  const bool has_value = property.value.find_first_not_of('=') != std::string::npos || !property.unknown.empty();
  const bool word = key == property.key && key.find_first_of("0123456789") == std::string::npos;
  return plain && key.size() <= 120 && has_value && (word || key.find_first_of("._") != std::string::npos);
}

}  // namespace

std::string Property::from() const {
  return fmt::format("{}: {}{}", place, escape::excerpt(key, 120), assumed ? ", the default of its variable" : "");
}

std::optional<Property> Properties::find(const std::vector<std::string>& names) const {
  for (const std::string& name : names)
    if (const auto found = values_.find(name); found != values_.end()) return found->second;
  return {};
}

std::optional<Property> Properties::take(const std::vector<std::string>& names) {
  taken_.insert(names.begin(), names.end());
  return find(names);
}

std::vector<Property> Properties::remaining() const {
  std::vector<Property> left;
  for (const auto& [name, property] : values_)
    if (!taken_.contains(name)) left.push_back(property);
  return left;
}

Property resolved(Property property, const Properties& environment, const Properties& others) {
  std::string& text = property.value;
  for (int i = 0; i < kMaxPlaceholders && text.size() < kLongestResolvedValue; ++i) {
    const size_t open = text.rfind("${");
    const size_t close = text.find('}', open);
    if (close == std::string::npos) break;
    std::string inner = text.substr(open + 2, close - open - 2);
    if (inner.starts_with("env:")) inner.erase(0, 4);
    const size_t colon = inner.find(':');
    const std::string name = inner.substr(0, colon);
    std::optional<Property> value = environment.find({name});
    if (!value && name != property.key) value = others.find({name});
    // Kafka's configuration providers write ${file:PATH:KEY}.
    if (!value && colon != std::string::npos && inner[colon + 1] != '/' && name != "file") {
      // In Spring, ${NAME:-1} is minus one; in a shell it is one. A key that takes no negative value is then asked for.
      value = Property{.value =
                           trimmed(inner.substr(colon + (inner[colon + 1] == '-' && !inner.ends_with(":-1") ? 2 : 1)))};
      property.assumed = true;
    }
    if (!value || !value->unknown.empty()) break;
    text.replace(open, close - open + 1, value->value);
  }
  if (mentions(text, "${") || mentions(text, "{{") || text.starts_with('$'))
    property.unknown = "has a placeholder without a value";
  return property;
}

void import_property(const keys::RealKey& row, const Property& property, Choices& choices) {
  const std::string key(row.ours);
  const Result<std::string> value = keys::to_ours(row, property.value);
  if (!property.unknown.empty() && row.form != keys::Form::kName)
    choices.ask(key, "VALUE", property.from() + " " + property.unknown);
  else if (value)
    choices.choose(key, *value, property.basis(), property.from());
  else if (value.error().code == ErrorCode::kNotFound)
    choices.not_simulated(fmt::format("{} = {}", row.real, trimmed(property.value)));
  else
    choices.ask(key, "VALUE", property.from() + ": " + value.error().message);
}

void import_table(std::string_view system, Properties& properties, Choices& choices) {
  for (const keys::RealKey& row : keys::table_of(system)->keys) {
    if (row.line.starts_with('#') || row.line.starts_with('@') || keys::find_real(system, row.real) != &row) continue;
    const std::string condition(row.when.substr(0, row.when.find('=')));
    if (!row.when.empty() && !row.when.ends_with("=" + choices.value_of(condition, default_of_key(condition))))
      continue;
    const std::optional<Property> parent = properties.find({std::string(row.real.substr(0, row.real.rfind('.')))});
    if (const std::optional<Property> property = properties.take(row.names()))
      import_property(row, *property, choices);
    else if (parent && !parent->unknown.empty())
      import_property(row, *parent, choices);
    else if (!row.usual.empty())
      choices.choose(std::string(row.ours), std::string(row.usual), Basis::kDerived,
                     fmt::format("the default of {}", row.real));
  }
}

void name_remaining(std::string_view title, const Properties& properties, std::span<const char* const> families,
                    Choices& choices) {
  std::vector<std::string> names;
  std::set<std::string> matched;
  for (const Property& property : properties.remaining()) {
    const auto family = std::ranges::find_if(
        families, [&](const char* pattern) { return ::fnmatch(pattern, lower_case(property.key).c_str(), 0) == 0; });
    if (family != families.end())
      matched.insert(replaced(*family + (**family == '*' ? 1 : 0), "?", "."));
    else if (looks_like_a_setting(property) || !mentions(property.place, ":"))
      names.push_back(property.key);
    else
      names.push_back("line " + property.place.substr(property.place.rfind(':') + 1));
  }
  if (!names.empty()) choices.not_simulated(fmt::format("{} options: {}", title, fmt::join(names, ", ")));
  if (!matched.empty()) choices.not_simulated(fmt::format("deployment options: {}", fmt::join(matched, ", ")));
}

}  // namespace wavetank::imports
