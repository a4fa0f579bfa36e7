// Settings are read through the option tables, so that advice includes no particular system.
#include "systems/advice/settings.h"

#include <fmt/format.h>

#include <algorithm>

#include "faults/possible_nodes.h"
#include "scenarios/text/roster.h"

namespace wavetank::systems {
namespace {

/// The option of a dotted key and the struct that holds its value; null if there is none.
std::pair<const Option*, void*> option_at(const scenarios::ScenarioTable& keys, scenarios::Scenario& scenario,
                                          std::string_view key) {
  void* object = &scenario;
  for (const OptionTable* table = &keys.top(); table != nullptr;) {
    const size_t dot = key.find('.');
    const Option* const option = table->find(key.substr(0, dot));
    if (dot == std::string_view::npos) return {option, object};
    if (option == nullptr || !option->enter) break;
    object = option->enter(object);
    table = option->section;
    key.remove_prefix(dot + 1);
  }
  return {};
}

}  // namespace

ScenarioSettings::ScenarioSettings(const scenarios::Scenario& scenario)
    : scenario_(scenario), table_(scenario.system.kind()), model_(traits_of(scenario).model) {
  if (const auto refine = traits_of(scenario).refine_model) refine(*this, model_);
  if (model_.title.empty()) model_.title = system();
  if (model_.name.empty()) model_.name = system();
}

std::string ScenarioSettings::text(std::string_view key) const {
  // Entering a section only takes an address.
  const auto [option, object] = option_at(table_, const_cast<scenarios::Scenario&>(scenario_), key);
  return option != nullptr && option->get ? option->get(object) : "";
}

std::string ScenarioSettings::quoted(std::string_view key) const {
  const std::string real = real_name(key);
  return fmt::format("`{}` = {}", real.empty() || real.find_first_of(" (") != std::string::npos ? key : real,
                     text(key));
}

keys::RealContext ScenarioSettings::context() const {
  return {model_.version, [this](std::string_view key) { return text(key); }};
}

std::string ScenarioSettings::real_name(std::string_view key) const {
  return model_.is_product ? keys::real_name(traits_of(scenario_).real_keys, key, context()) : "";
}

void ScenarioSettings::set(scenarios::Remedy& remedy, std::string_view key, const std::string& value) const {
  remedy.settings.push_back(fmt::format("{}={}", key, value));
  const std::optional<keys::RealSetting> real = keys::to_real(traits_of(scenario_).real_keys, key, value, context());
  if (!real || !model_.is_product) return;
  const bool in_job = model_.set_in_job.find(real->key) != std::string::npos;
  const std::string line = (in_job ? "# In the job's code, which overrides the cluster: " : "") + real->line;
  if (std::ranges::count(remedy.configuration, line) == 0) remedy.configuration.push_back(line);
}

bool change_setting(scenarios::Scenario& scenario, std::string_view setting) {
  const scenarios::ScenarioTable table(scenario.system.kind());
  const size_t equals = setting.find('=');
  const std::string_view value = setting.substr(equals + 1);
  const auto [option, object] = option_at(table, scenario, setting.substr(0, equals));
  return option != nullptr && option->get(object) != value && option->set(object, value).has_value();
}

std::string given_value(const std::vector<Setting>& settings, std::string_view key) {
  const auto found = std::ranges::find(settings, key, &Setting::key);
  return found == settings.end() || found->values.empty() ? "" : found->values.front();
}

std::vector<std::string> victim_roles(const scenarios::Scenario& scenario, const faults::Fault& fault) {
  const auto nodes = std::ranges::find(fault.arguments, "nodes", &Setting::key);
  if (nodes == fault.arguments.end()) return {};
  const Roster roster = scenarios::roster_of(scenario);
  std::vector<std::string> roles;
  const auto add = [&](const std::string& role) {
    if (std::ranges::count(roles, role) == 0) roles.push_back(role);
  };
  for (const std::string& selector : nodes->values)
    if (selector.find("owner-of(") != std::string::npos)
      add("worker");
    else
      for (const NodeId node : faults::possible_nodes(selector, roster)) add(roster.nodes[node].role);
  return roles;
}

}  // namespace wavetank::systems
