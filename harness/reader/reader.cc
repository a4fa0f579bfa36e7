// Reading a whole scenario: its files, its system, the overrides and the keys.
#include "harness/reader/reader.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>

#include <algorithm>
#include <filesystem>

#include "harness/reader/adviser.h"
#include "harness/reader/defaults.h"
#include "harness/reader/extends.h"
#include "harness/reader/migrations.h"
#include "harness/reader/name.h"
#include "harness/reader/override.h"
#include "harness/reader/reading.h"
#include "harness/reader/real_settings.h"
#include "harness/reader/scale_extension.h"
#include "harness/reader/secrets_from.h"
#include "harness/reader/short_forms.h"
#include "harness/reader/syntax_extension.h"
#include "harness/reader/system_alias.h"
#include "harness/reader/tree_writer.h"
#include "harness/reader/without_effect.h"

namespace wavetank::harness {
namespace {

/// The value of `system` that takes effect: the last `--set`, or else that of the first file that has one.
std::optional<Node> system_node(const Sources& sources, std::span<const std::string> overrides) {
  constexpr std::string_view kOverride = "system=";
  for (size_t i = overrides.size(); i-- > 0;)
    if (overrides[i].starts_with(kOverride))
      return Node{.kind = Node::Kind::kScalar,
                  .text = overrides[i].substr(kOverride.size()),
                  .line = -static_cast<int>(i) - 1,
                  .column = static_cast<int>(kOverride.size()) + 1};
  for (size_t i = 0; i < sources.files.size(); ++i)
    if (const Node* const given = sources.files[i].root.find("system")) {
      Node node = *given;
      node.line += static_cast<int>(i) * Sources::kLinesPerFile;
      return node;
    }
  return std::nullopt;
}

/// Null after reporting an unknown system. A value that is not a name is left to the option table.
const SystemKind* choose_system(std::span<const SystemKind> systems, const Sources& sources,
                                std::span<const std::string> overrides, SectionReader& reader) {
  const std::optional<Node> given = system_node(sources, overrides);
  if (!given || given->kind != Node::Kind::kScalar) return &default_system(systems);
  if (const SystemKind* const kind = find_system(systems, given->text)) return kind;
  const std::vector<std::string> names = system_names(systems);
  std::string hint = did_you_mean(as_scenario_name(given->text), names);  // in lower case, like all systems
  for (const SystemKind& kind : systems)
    if (kind.adviser != nullptr)
      if (std::string own = kind.adviser->hint_for_name(kind, given->text); !own.empty()) hint = std::move(own);
  if (given->text == "application") hint = "a real application has no model to simulate; run it with `wavetank test`";
  if (hint.empty())
    hint = "it is not modelled; if it is your own, run the scenario with the program that contains its system";
  reader.report(place_of(*given),
                fmt::format("unknown system '{}'; this program has: {}", given->text, fmt::join(names, ", ")),
                std::move(hint));
  return nullptr;
}

/// Applies the overrides and removes retired keys.
void prepare_tree(Node& root, const Scenario& scenario, std::span<const std::string> overrides, SectionReader& reader,
                  ReadResult& result) {
  if (const SyntaxExtension* const syntax = syntax_extension_of(scenario))
    syntax->apply_overrides(root, overrides, reader, result.problems);
  else
    for (size_t i = 0; i < overrides.size(); ++i)
      apply_override(root, overrides[i], static_cast<int>(i) + 1, result.problems);
  if (scenario.system.kind().adviser != nullptr)
    std::ranges::move(remove_retired_keys(root, reader), std::back_inserter(result.notes));
}

/// A value that an override sets, by its key or with a whole section, is no longer a guess.
void forget_guesses(Scenario& scenario, std::span<const std::string> overrides) {
  for (const std::string& setting : overrides) {
    const std::string key = setting.substr(0, setting.find('='));
    std::erase_if(scenario.guessed, [&](const std::string& guess) {
      return guess.starts_with(key + ".") || ::fnmatch(guess.c_str(), key.c_str(), 0) == 0;
    });
  }
}

}  // namespace

const SystemKind& default_system(std::span<const SystemKind> systems) {
  const SystemKind* const named = find_system(systems, kDefaultSystem);
  return named != nullptr ? *named : systems.front();
}

ReadResult read_scenario_text(std::span<const SystemKind> systems, const std::string& path, std::string_view text,
                              const std::vector<std::string>& overrides) {
  ReadResult result;
  Sources sources{{parse_scenario_document(path, text)}};
  result.problems = sources.files.front().problems;
  SectionReader first_reader(sources, overrides);
  const bool complete = sources.files.front().root.kind == Node::Kind::kMap && read_bases(sources, result.problems);
  const SystemKind* const kind = complete ? choose_system(systems, sources, overrides, first_reader) : nullptr;
  std::ranges::move(first_reader.problems(), std::back_inserter(result.problems));
  if (kind == nullptr) return result;
  Scenario scenario(*kind);
  Node root = merged_tree(sources, scenario);
  migrate_stored_run(sources.files.front(), *kind, root);
  const std::vector<std::string> long_overrides = short_forms_of(scenario).long_overrides(root, overrides);
  RealFileReport linked = merge_real_files(root, sources, kind->name, long_overrides);
  if (!linked.problems.empty()) return {std::nullopt, std::move(linked.problems)};
  result.notes = std::move(linked.notes);
  scenario.linked_lines = std::move(linked.lines);
  std::ranges::move(restore_secrets(root, sources, scenario), std::back_inserter(result.notes));
  const std::vector<std::string> settings = translate_overrides(root, kind->name, long_overrides, result.problems);
  SectionReader reader(sources, settings);
  scenario.path = path;
  scenario.overrides = overrides;
  scenario.linked_settings = std::move(linked.settings);
  scenario.linked_keys = std::move(linked.keys);
  scenario.linked_hazards = std::move(linked.hazards);
  scenario.text = sources.files.size() == 1 ? std::string(text) : yaml_of(root);
  reader.suggest_keys_of(*kind);
  prepare_tree(root, scenario, settings, reader, result);
  // Whatever is added to the tree from here on is a default.
  scenario.stated = stated_keys(root);
  expand_alias(root, *kind, reader);
  scenario.production_defaults = add_production_defaults(root, scenario);
  Reading reading(root, reader, std::filesystem::path(path).parent_path(), scenario);
  const bool knows_inputs = reading.read();
  reading.check_accepted(systems);
  forget_guesses(scenario, settings);
  if (result.problems.empty() && reader.reported() == 0) {
    record_ignored_settings(root, reader, scenario);
    if (const ScaleExtension* const scale = scale_extension_of(scenario))
      scale->derive_costs(reading, settings, [&](const std::vector<std::string>& kept) {
        return read_scenario_text(systems, path, text, kept).scenario;
      });
    result.scenario = std::move(scenario);
  } else if (knows_inputs) {
    result.draft = std::move(scenario);
  }
  result.problems.insert(result.problems.end(), reader.problems().begin(), reader.problems().end());
  sort_by_position(result.problems);
  if (const size_t omitted = reader.reported() - reader.problems().size(); omitted != 0)
    result.problems.push_back({path, 0, 0, fmt::format("{} more not shown", omitted), {}, {}});
  return result;
}

ReadResult read_back(const Scenario& scenario) {
  return read_scenario_text({&scenario.system.kind(), 1}, "", write_scenario(scenario));
}

ReadResult read_scenario(std::span<const SystemKind> systems, const std::string& path,
                         const std::vector<std::string>& overrides) {
  const Result<std::string> text = read_scenario_file(path);
  if (!text) return {std::nullopt, {{path, 0, 0, "cannot read the file: " + text.error().message, {}, {}}}};
  return read_scenario_text(systems, path, *text, overrides);
}

}  // namespace wavetank::harness
