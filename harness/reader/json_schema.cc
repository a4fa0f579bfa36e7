// The JSON Schema (draft 7) of a scenario file, for editors, from the same tables that read it.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/ranges.h"
#include "faults/plan.h"
#include "harness/reader/adviser.h"
#include "harness/reader/failure_limits.h"
#include "harness/reader/fields.h"
#include "harness/reader/map_schema.h"
#include "harness/reader/scenario_table.h"
#include "harness/reader/short_faults.h"
#include "harness/reader/short_forms.h"
#include "harness/reader/syntax_extension.h"

namespace wavetank::harness {
namespace {

SchemaJson fault_schema() {
  MapSchema map;
  map.add(fault_options());
  map.add(time_trigger_options());
  const auto text_or = [](const OptionTable& table) {
    return schema::either(schema::of_type("string"), table_schema(table));
  };
  map.properties["on"] = text_or(event_trigger_options());
  map.properties["after"] = text_or(fault_trigger_options());
  map.properties["anchor"] = text_or(event_trigger_options());
  map.properties["until"] = text_or(event_trigger_options());
  map.properties["for"] = map.properties["restart_after"] = schema::described(
      type_schema(*time_trigger_options().find("at")), "Duration of the fault, or the time until its node restarts.");
  SchemaJson one_kind = SchemaJson::array();
  for (const faults::FaultKind& kind : faults::all_fault_kinds()) {
    SchemaJson settings =
        schema::either(schema::of_type({"string", "number", "array", "null"}), table_schema(*kind.arguments));
    map.properties[std::string(kind.name)] = schema::described(std::move(settings), kind.summary);
    one_kind.push_back(schema::requires_key(kind.name));
  }
  for (const KindAlias& alias : kKindAliases) {
    SchemaJson settings = map.properties[std::string(alias.kind)];
    map.properties[std::string(alias.name)] = std::move(settings);
    one_kind.push_back(schema::requires_key(alias.name));
  }
  return {{"type", "object"},
          {"properties", map.properties},
          {"oneOf", std::move(one_kind)},
          {"anyOf",
           SchemaJson::array({schema::requires_key("at"), schema::requires_key("every"), schema::requires_key("on"),
                              schema::requires_key("after"), schema::requires_key("phase")})}};
}

/// Allows the short forms in `value`, the schema at `path`, and below it. The keys of a map stay where scripts read
/// them.
void allow_short_forms(SchemaJson& value, const std::string& path, const ShortForms& short_forms) {
  if (!value.is_object()) return;
  if (value.contains("allOf")) return allow_short_forms(value["allOf"][0], path, short_forms);
  if (value.contains("properties"))
    for (const auto& member : value["properties"].items())
      allow_short_forms(member.value(), short_forms.path_below(path, member.key()), short_forms);
  if (value.contains("additionalProperties"))
    allow_short_forms(value["additionalProperties"], short_forms.path_below(path, "NAME"), short_forms);
  SchemaJson forms = SchemaJson::array({schema::of_type("object")});
  for (const Field* key : short_forms.main_keys(path))
    forms.push_back(type_schema(Option{.type = key->type, .choices = key->choices}));
  if (short_forms.takes_names(path)) forms.push_back({{"type", "array"}, {"items", schema::of_type("string")}});
  if (forms.size() == 1) return;
  value.erase("type");
  value["anyOf"] = std::move(forms);
}

/// Removes `keyword` from `tree` and all its subschemas.
void remove_keyword(SchemaJson& tree, const char* keyword) {
  if (!tree.is_object()) return;
  tree.erase(keyword);
  for (const char* group : {"allOf", "anyOf", "properties"})
    if (tree.contains(group))
      for (SchemaJson& part : tree[group]) remove_keyword(part, keyword);
  if (tree.contains("additionalProperties")) remove_keyword(tree["additionalProperties"], keyword);
}

/// A scenario with `extends` may inherit its version and any part of a required section.
void allow_inheritance(SchemaJson& scenario) {
  SchemaJson complete{{"required", scenario["required"]}, {"properties", SchemaJson::object()}};
  for (const std::string& key : scenario["required"].get<std::vector<std::string>>()) {
    SchemaJson& section = scenario["properties"][key];
    if (!section["allOf"][0].contains("properties")) continue;
    complete["properties"][key] = section;
    for (const char* keyword : {"required", "oneOf"}) remove_keyword(section, keyword);
  }
  remove_keyword(complete, "description");
  scenario["anyOf"] = SchemaJson::array({schema::requires_key("extends"), std::move(complete)});
  scenario["required"] = SchemaJson::array({"name"});
}

/// Editors sort the keys of a map by name, but snippets by their `sortText`. So each key in and below `value` that is
/// common, or contains a common one, gets a snippet. Returns the first place in `common` at or below `path`.
size_t suggest_common_keys(SchemaJson& value, const std::string& path, std::span<const std::string_view> common) {
  auto first = static_cast<size_t>(ranges::find(common, path) - common.begin());
  const auto descend = [&](SchemaJson& part, const std::string& below) {
    const size_t place = suggest_common_keys(part, below, common);
    first = std::min(first, place);
    return place;
  };
  if (value.contains("allOf")) descend(value["allOf"][0], path);
  if (value.contains("items")) descend(value["items"], path + "[]");
  if (value.contains("additionalProperties")) descend(value["additionalProperties"], path + ".NAME");
  if (!value.contains("properties")) return first;
  SchemaJson snippets = SchemaJson::array();
  for (const auto& member : value["properties"].items())
    if (const size_t place = descend(member.value(), path + (path.empty() ? "" : ".") + member.key());
        place < common.size())
      // An editor would merge a snippet with the key of the same label.
      snippets.push_back({{"label", member.key() + ":"},
                          {"description", member.value().value("description", "")},
                          {"body", SchemaJson::object({{member.key(), "$0"}})},
                          {"sortText", fmt::format("{:03}", place)}});
  if (!snippets.empty()) value["defaultSnippets"] = std::move(snippets);
  return first;
}

SchemaJson system_schema(const SystemKind& kind, std::span<const std::string_view> common) {
  const Scenario defaults(kind);
  MapSchema map{.system = &kind};
  map.add(ScenarioTable(kind).top(), syntax_extension_of(defaults));
  map.value_of("faults") = {{"type", "array"}, {"items", fault_schema()}};
  map.value_of(std::string(kUsualFailuresKey)) =
      schema::named(schema::either({{"const", kSkipFailure}}, table_schema(failure_limit_options())));
  if (const SyntaxExtension* const syntax = syntax_extension_of(defaults)) syntax->extend_schema("", map);
  SchemaJson scenario = map.json();
  allow_short_forms(scenario, "", short_forms_of(defaults));
  allow_inheritance(scenario);
  suggest_common_keys(scenario, "", common);
  return scenario;
}

/// Moves each top-level key that several systems have in common into the definitions of `whole`.
void share_definitions(SchemaJson& whole) {
  std::map<std::string, std::vector<SchemaJson*>> uses;    // by text
  std::vector<std::pair<std::string, std::string>> order;  // key and text
  const auto collect = [&](SchemaJson& properties) {
    for (const auto& member : properties.items()) {
      const std::string text = member.value().dump();
      if (uses[text].empty()) order.emplace_back(member.key(), text);
      uses[text].push_back(&member.value());
    }
  };
  for (SchemaJson& system : whole["anyOf"]) {
    collect(system["properties"]);
    collect(system["anyOf"][1]["properties"]);
  }
  SchemaJson definitions = SchemaJson::object();
  for (const auto& [key, text] : order) {
    if (uses[text].size() < 2) continue;
    const std::string name = definitions.contains(key) ? key + std::to_string(definitions.size()) : key;
    definitions[name] = *uses[text].front();
    for (SchemaJson* use : uses[text]) *use = {{"$ref", "#/definitions/" + name}};
  }
  whole["definitions"] = std::move(definitions);
}

/// Lists the first system's keys at the top level too, where scripts read them. A key accepts what any system accepts.
void add_top_level_keys(const SchemaJson& first, SchemaJson& whole) {
  whole["type"] = first["type"];
  whole["required"] = first["required"];
  for (const auto& member : first["properties"].items()) {
    SchemaJson variants = SchemaJson::array();
    for (const SchemaJson& system : whole["anyOf"])
      if (const auto own = system["properties"].find(member.key());
          own != system["properties"].end() && ranges::count(variants, *own) == 0)
        variants.push_back(*own);
    SchemaJson key = member.value();
    if (variants.size() > 1) key = schema::described({{"anyOf", std::move(variants)}}, key.value("description", ""));
    whole["properties"][member.key()] = std::move(key);
  }
}

}  // namespace

std::string json_schema(std::span<const SystemKind> systems) {
  SchemaJson whole{{"$schema", "http://json-schema.org/draft-07/schema#"}, {"title", "A Wavetank scenario"}};
  const Adviser* const adviser = systems.front().adviser;
  const auto common = adviser != nullptr ? adviser->common_keys() : std::span<const std::string_view>();
  if (systems.size() == 1)
    whole.update(system_schema(systems.front(), common));
  else
    for (const SystemKind& kind : systems) whole["anyOf"].push_back(system_schema(kind, common));
  if (systems.size() > 1) {
    const SchemaJson first = whole["anyOf"][0];
    share_definitions(whole);
    add_top_level_keys(first, whole);
  }
  return whole.dump(2) + "\n";
}

}  // namespace wavetank::harness
