// Version 1 has the defaults of the option tables. Version 2 lays the adviser's production defaults over them.
#include "scenarios/text/versions.h"

#include <algorithm>

#include "scenarios/adviser.h"
#include "scenarios/remedies.h"
#include "scenarios/text/override.h"
#include "scenarios/text/tree_writer.h"
#include "wavetank/system.h"

namespace wavetank::scenarios {
namespace {

void collect_stated_keys(const Node& map, const std::string& prefix, std::vector<std::string>& keys) {
  for (const Node::Entry& entry : map.entries)
    if (entry.value.kind == Node::Kind::kMap)
      collect_stated_keys(entry.value, prefix + entry.key + ".", keys);
    else if (entry.value.kind != Node::Kind::kNull)
      keys.push_back(prefix + entry.key);
}

std::vector<std::string> defaults_of_version(const Node& root, const Scenario& scenario) {
  const Node* const version = root.find("version");
  const Adviser* const adviser = scenario.system.kind().adviser;
  uint32_t number = 0;
  if (version == nullptr || adviser == nullptr || !parse_option(version->text, number) || number != kNewestVersion)
    return {};
  return adviser->production_defaults(scenario, root);
}

}  // namespace

std::vector<std::string> stated_keys(const Node& root) {
  std::vector<std::string> keys;
  collect_stated_keys(root, "", keys);
  return keys;
}

const Node* given_value(const Node* node, std::string_view key) {
  while (node != nullptr && node->kind == Node::Kind::kMap && !key.empty()) {
    const std::string_view part = key.substr(0, key.find('.'));
    key.remove_prefix(std::min(key.size(), part.size() + 1));
    node = node->find(part);
  }
  return node != nullptr && node->kind == Node::Kind::kNull ? nullptr : node;
}

std::vector<std::string> add_version_defaults(Node& root, const Scenario& scenario) {
  std::vector<std::string> defaults = defaults_of_version(root, scenario);
  std::vector<Problem> none;
  for (const std::string& setting : defaults) apply_override(root, setting, -root.find("version")->line, none);
  return defaults;
}

std::string with_values_against_version(std::string text, const Scenario& scenario) {
  if (scenario.version == 1) return text;
  Node root = parse_document("", text).root;
  const std::vector<std::string> defaults = defaults_of_version(root, scenario);
  if (defaults.empty()) return text;
  std::vector<Problem> none;
  for (const std::string& setting : defaults)
    apply_override(root, scenario.system.kind().adviser->own_value(scenario, key_of_setting(setting)), 1, none);
  return yaml_of(root);
}

}  // namespace wavetank::scenarios
