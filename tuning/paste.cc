// What a tuning found as lines to paste: nothing of what the scenario had said itself.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <map>

#include "env/escape.h"
#include "tuning/recommendation.h"
#include "tuning/safety.h"

namespace wavetank::tuning {
namespace {

/// Numbers and quantities stay as they were typed.
std::string yaml_value(const std::string& value) {
  const auto plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '.' || c == '/' || c == '_'; };
  return std::ranges::all_of(value, plain) ? value : escape::yaml(value);
}

std::pair<std::string, std::string> key_and_value(const std::string& setting) {
  const size_t equals = setting.find('=');
  return {setting.substr(0, equals), setting.substr(equals + 1)};
}

}  // namespace

std::vector<std::string> choice_of(const TunePlan& plan, const Candidate& chosen) {
  std::vector<std::string> choice;
  for (size_t i = 0; i < plan.parameters.size(); ++i)
    choice.push_back(plan.parameters[i].parameter.key + "=" + chosen.values[i]);
  choice.insert(choice.end(), chosen.with.begin(), chosen.with.end());
  return choice;
}

void cover_downtime(const TunePlan& plan, const scenarios::Scenario& scenario, Duration downtime,
                    std::vector<std::string>& choice) {
  const Duration required = required_transaction_timeout(pipeline::engine_of(scenario), downtime);
  if (plan.transactions_bounded || required <= pipeline::engine_of(scenario).transaction_timeout) return;
  const std::string key = "engine.transaction_timeout=";
  std::erase_if(choice, [&](const std::string& setting) { return setting.starts_with(key); });
  choice.push_back(key + format_option(required));
}

std::vector<std::string> engine_lines(const std::vector<std::string>& choice) {
  std::vector<std::string> lines;
  std::vector<std::string> open;
  std::map<std::string, std::string> sorted;
  for (const std::string& setting : choice) sorted.insert(key_and_value(setting));
  for (const auto& [key, value] : sorted) {
    std::vector<std::string> parts;
    for (size_t begin = 0; begin <= key.size();) {
      const size_t dot = std::min(key.find('.', begin), key.size());
      parts.push_back(key.substr(begin, dot - begin));
      begin = dot + 1;
    }
    size_t depth = 0;
    while (depth + 1 < parts.size() && depth < open.size() && open[depth] == parts[depth]) ++depth;
    open.assign(parts.begin(), parts.end() - 1);
    for (; depth + 1 < parts.size(); ++depth) lines.push_back(std::string(2 * depth, ' ') + parts[depth] + ":");
    lines.push_back(std::string(2 * depth, ' ') + parts.back() + ": " + yaml_value(value));
  }
  return lines;
}

}  // namespace wavetank::tuning
