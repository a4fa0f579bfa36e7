// Walking the option tables of a scenario.
#include "harness/reader/field_list.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

#include "base/check.h"
#include "base/ranges.h"
#include "faults/plan.h"
#include "harness/reader/adviser.h"
#include "harness/reader/defaults.h"
#include "harness/reader/failure_limits.h"
#include "harness/reader/scenario_table.h"
#include "harness/reader/short_faults.h"
#include "harness/reader/short_forms.h"
#include "harness/reader/syntax_extension.h"
#include "harness/reader/system_alias.h"
#include "harness/remedies.h"

namespace wavetank::harness {

FieldList::FieldList(Scenario defaults) : defaults_(std::move(defaults)), syntax_(syntax_extension_of(defaults_)) {
  add_table("", ScenarioTable(defaults_.system.kind()).top(), &defaults_);
}

void FieldList::add(std::string path, OptionType type, std::string summary) {
  fields_.push_back({std::move(path), type, std::move(summary), {}, false, {}});
}

void FieldList::add_option(const Option& option, const std::string& path, void* defaults) {
  Field field{path, option.type, option.summary, {}, option.required, option.choices};
  field.secrets = option.secrets;
  if (option.section == nullptr && option.get && !option.required) {
    if (defaults != nullptr)
      field.default_text = option.get(defaults);
    else if (option.fresh != nullptr)
      field.default_text = option.get(option.fresh().get());
  }
  if (field.default_text == std::to_string(INT64_MIN) || field.default_text == std::to_string(INT64_MAX))
    field.default_text = "no limit";
  field.usual_default = field.default_text;
  fields_.push_back(std::move(field));
}

void FieldList::add_table(const std::string& path, const OptionTable& table, void* defaults) {
  for (const Option& option : table.options()) {
    const std::string name = path.empty() ? option.name : path + "." + option.name;
    add_option(option, name, defaults);
    if (option.section != nullptr)
      add_table(name, *option.section, defaults != nullptr ? option.enter(defaults) : nullptr);
    if (name == "faults") add_faults();
    if (name == kUsualFailuresKey) {
      add(name + ".NAME", OptionType::kSection,
          "A usual failure by its id, such as `node-upgrade`, or `all`. The value `skip` leaves it out.");
      add_table(name + ".NAME", failure_limit_options());
    }
    if (option.type == OptionType::kSection && syntax_ != nullptr) syntax_->add_fields(name, *this);
  }
}

void FieldList::add_faults() {
  add_table("faults[]", fault_options());
  add_table("faults[]", time_trigger_options());
  add("faults[].on", OptionType::kSection,
      "Start the fault at an event, a milestone, a message or a disk operation. Short form: `on: EVENT`.");
  add_table("faults[].on", event_trigger_options());
  add("faults[].after", OptionType::kSection,
      "Start the fault relative to another fault. The short form `after: ID` starts it when that fault ends.");
  add_table("faults[].after", fault_trigger_options());
  add("faults[].for", OptionType::kDuration,
      "Duration of the fault. By default it lasts until all faults are healed at the end of the run.");
  add("faults[].restart_after", OptionType::kDuration,
      "Time until the node restarts, in kill, stop, power_off and replace. There, `for` means the same.");
  add("faults[].anchor", OptionType::kSection,
      "Written into reproducers: the event, in the form of `on`, at which a different build starts this fault.");
  add("faults[].until", OptionType::kText, "End the fault at this event, in the form of `on`, or after this duration.");
  for (const faults::FaultKind& kind : faults::all_fault_kinds()) {
    std::string summary(kind.summary);
    if (!kind.scalar_key.empty()) summary += fmt::format(" A plain value sets `{}`.", kind.scalar_key);
    if (const Option* const amount = amount_of(kind))
      summary += fmt::format(" If it is {}, it sets `{}`.", describe(amount->type), amount->name);
    const std::string path = fmt::format("faults[].{}", kind.name);
    add(path, OptionType::kSection, std::move(summary));
    add_table(path, *kind.arguments);
  }
  for (const KindAlias& alias : kKindAliases)
    add(fmt::format("faults[].{}", alias.name), OptionType::kSection,
        fmt::format("{} Another name for `{}`.", faults::find_fault_kind(alias.kind)->summary, alias.kind));
}

namespace {

/// Inserts a key of a later system behind the other keys of its top-level section.
void add_to_its_section(Field field, std::string_view system, std::vector<Field>& all) {
  const auto section_of = [](const Field& key) { return key.path.substr(0, key.path.find_first_of(".[")); };
  const std::string section = section_of(field);
  if (section == "cluster" || section == "expect" || section == "workload")
    field.summary = fmt::format("For {}: {}", system, field.summary);
  const auto last = std::ranges::find(all.rbegin(), all.rend(), section, section_of);
  all.insert(last == all.rend() ? all.end() : last.base(), std::move(field));
}

/// Makes `value` the usual default. The former one remains that of a file with this value of `key`.
void replace_usual_default(Field& field, std::string_view value, std::string_view key, std::string_view exception) {
  if (value != field.usual_default && !field.usual_default.empty())
    field.other_defaults.insert(
        0, fmt::format(" With `{}: {}`, the default is `{}`.", key, exception, field.usual_default));
  field.usual_default = value;
}

/// The keys of `kind`, whose usual defaults are those of its alias.
std::vector<Field> fields_with_alias(const SystemKind& kind) {
  std::vector<Field> fields = FieldList(kind).take();
  const std::optional<SystemAlias> alias = alias_of(kind);
  if (!alias) return fields;
  Scenario named(kind);
  CHECK(ScenarioTable(kind).set(named, alias->key, alias->value), "an alias changes a key");
  Scenario defaults(kind);
  syntax_extension_of(named)->adjust_defaults(defaults);
  const std::vector<Field> of_alias = FieldList(std::move(defaults)).take();
  for (size_t i = 0; i < fields.size(); ++i) {
    Field& field = fields[i];
    const std::string_view value = field.path == alias->key ? alias->value : of_alias[i].default_text;
    if (field.path == "system" && alias->name == kDefaultSystem)
      field.usual_default = field.default_text = alias->name;
    else
      replace_usual_default(field, value, "system", kind.name);
  }
  return fields;
}

/// The same with the defaults of production that a job gets if it states nothing.
std::vector<Field> fields_in_production(const Scenario& scenario) {
  std::vector<Field> fields = fields_with_alias(scenario.system.kind());
  Node root = parse_document("", "version: 2\njob: {}\n").root;
  for (const std::string& setting : add_production_defaults(root, scenario))
    if (const auto field = ranges::find(fields, key_of_setting(setting), &Field::path); field != fields.end())
      replace_usual_default(*field, setting.substr(field->path.size() + 1), "assume", kIdle);
  return fields;
}

}  // namespace

std::vector<Field> all_fields(std::span<const SystemKind> systems) {
  std::vector<Field> all;
  for (const SystemKind& kind : systems) {
    const bool first = all.empty();
    const Scenario scenario(kind);
    const ShortForms& short_forms = short_forms_of(scenario);
    const std::vector<std::string_view> assumed =
        kind.adviser != nullptr ? kind.adviser->assumed_keys(kind) : std::vector<std::string_view>();
    for (Field& field : fields_in_production(scenario)) {
      field.assumed = ranges::count(assumed, field.path) != 0;
      if (const std::string sentence = short_forms.describe(field.path); !sentence.empty())
        field.summary += " " + sentence;
      const auto same = ranges::find(all, field.path, &Field::path);
      if (same != all.end()) same->assumed |= field.assumed;
      if (first) {
        all.push_back(std::move(field));
      } else if (same == all.end()) {
        add_to_its_section(std::move(field), kind.name, all);
      } else if (field.path == "system") {
        same->choices = system_names(systems);
      } else if (same->summary.find(field.summary) == std::string::npos && field.type != OptionType::kSection) {
        same->summary += fmt::format(" For {}: {}", kind.name, field.summary);
        if (!field.usual_default.empty() && field.usual_default != same->usual_default)
          same->other_defaults +=
              fmt::format(" With `system: {}`, the default is `{}`.", kind.name, field.usual_default);
      }
    }
  }
  return all;
}

}  // namespace wavetank::harness
