// Finding a system by its name or alias, and applying the alias's default.
#include "harness/reader/system_alias.h"

#include <fmt/format.h>

#include <memory>

#include "harness/reader/defaults.h"
#include "harness/reader/override.h"

namespace wavetank::harness {
namespace {

/// -1 for `--set`, 0 for the scenario's own file, and more for each further base.
int source_depth(const Node& node) { return node.line < 0 ? -1 : node.line / Sources::kLinesPerFile; }

}  // namespace

std::optional<SystemAlias> alias_of(const SystemKind& kind) {
  const std::unique_ptr<System> system = kind.make();
  const auto* const extension = dynamic_cast<const AliasExtension*>(system.get());
  if (extension == nullptr) return std::nullopt;
  return extension->alias();
}

std::vector<std::string> system_names(std::span<const SystemKind> systems) {
  std::vector<std::string> all;
  std::vector<std::string> last;
  for (const SystemKind& kind : systems) {
    const std::optional<SystemAlias> alias = alias_of(kind);
    all.emplace_back(alias ? alias->name : kind.name);
    if (alias) last.emplace_back(kind.name);
  }
  all.append_range(last);
  return all;
}

const SystemKind* find_system(std::span<const SystemKind> systems, std::string_view name) {
  for (const SystemKind& kind : systems)
    if (kind.name == name) return &kind;
  for (const SystemKind& kind : systems)
    if (const std::optional<SystemAlias> alias = alias_of(kind); alias && alias->name == name) return &kind;
  return nullptr;
}

std::string_view name_in_files(const Scenario& scenario) {
  const auto* const extension = dynamic_cast<const AliasExtension*>(scenario.system.get());
  return extension != nullptr && extension->alias().applies ? extension->alias().name : scenario.system.kind().name;
}

void expand_alias(Node& root, const SystemKind& kind, SectionReader& reader) {
  const Node* const name = root.find("system");
  if (name != nullptr && name->text == kind.name) return;
  const std::optional<SystemAlias> alias = alias_of(kind);
  if (!alias || alias->name != (name != nullptr ? name->text : kDefaultSystem)) return;
  const Node* const given = given_value(&root, alias->key);
  const std::string setting = fmt::format("{}={}", alias->key, alias->value);
  if (name == nullptr) {
    if (given == nullptr) apply_override(root, setting, -root.line, reader.problems());
    return;
  }
  if (given != nullptr && given->text != alias->incompatible) return;
  if (given == nullptr || source_depth(*given) > source_depth(*name))
    apply_override(root, setting, -name->line, reader.problems());
  else
    reader.report(place_of(*given),
                  fmt::format("the system {} cannot have `{}: {}`", alias->name, alias->key, alias->incompatible),
                  fmt::format("remove {}, or use the system {}", alias->key, kind.name));
}

std::string explain_system(std::span<const SystemKind> systems, std::string_view name) {
  const SystemKind* const kind = find_system(systems, name);
  if (kind == nullptr) return {};
  std::string text = fmt::format("system: {}\n", name);
  if (const std::optional<SystemAlias> alias = alias_of(*kind); alias && alias->name == name)
    text += fmt::format("  {}\n  `{}` defaults to `{}`, and only the system `{}` accepts `{}`.\n", alias->summary,
                        alias->key, alias->value, kind->name, alias->incompatible);
  else if (!kind->summary.empty())
    text += fmt::format("  {}\n", kind->summary);
  return text + fmt::format("  `wavetank init{}` writes a starter scenario.\n",
                            systems.size() > 1 ? fmt::format(" --system {}", name) : std::string());
}

}  // namespace wavetank::harness
