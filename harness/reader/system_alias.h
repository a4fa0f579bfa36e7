// SystemAlias: a second name of a system, which also changes the default of one of its keys.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "harness/reader/document.h"
#include "harness/reader/section_reader.h"
#include "harness/scenario.h"
#include "wavetank/system.h"

namespace wavetank::harness {

/// Only the reader resolves an alias: a Scenario and its results have the system's own name.
struct SystemAlias {
  std::string_view name;
  std::string_view summary;       ///< one sentence
  std::string_view key;           ///< dotted
  std::string_view value;         ///< the default of `key` under this name
  std::string_view incompatible;  ///< the value of `key` that contradicts this name
  bool applies = false;           ///< whether this name suits the settings of the System that returned the alias
};

/// Implemented by a System that has an alias.
class AliasExtension {
 public:
  virtual ~AliasExtension() = default;
  virtual SystemAlias alias() const = 0;
};

std::optional<SystemAlias> alias_of(const SystemKind& kind);

/// Every value that `system` accepts. An alias takes the place of its system's own name, which comes last.
std::vector<std::string> system_names(std::span<const SystemKind> systems);

/// The system with this name or alias; null if there is none.
const SystemKind* find_system(std::span<const SystemKind> systems, std::string_view name);

/// The alias of the scenario's system where it applies, and otherwise the system's own name.
std::string_view name_in_files(const Scenario& scenario);

/// If `root` names `kind` by its alias, or names no system and the alias is the default one, gives the alias's key its
/// default. The incompatible value is replaced if a name overrides the file that has the value, and is reported if it
/// does not.
void expand_alias(Node& root, const SystemKind& kind, SectionReader& reader);

/// What `explain` prints for the name or the alias of a system; "" for any other word.
std::string explain_system(std::span<const SystemKind> systems, std::string_view name);

}  // namespace wavetank::harness
