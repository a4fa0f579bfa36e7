// Which stream engine reads which top-level key.
#include "systems/pipeline/text/foreign_sections.h"

#include <fmt/format.h>

#include <algorithm>

#include "wavetank/system.h"

namespace wavetank::pipeline {
namespace {

struct OwnedSection {
  std::string_view key;
  std::string_view system;
};

constexpr OwnedSection kOwnedSections[] = {{"streams", "kafka-streams"},
                                           {"consumer", "kafka-consumer"},
                                           {"spark", "spark"},
                                           {"storm", "storm"},
                                           {"replicas", "active-replicas"}};

}  // namespace

std::vector<std::string_view> engine_section_keys() {
  std::vector<std::string_view> keys;
  for (const OwnedSection& owned : kOwnedSections) keys.push_back(owned.key);
  return keys;
}

bool is_foreign_section(const scenarios::Scenario& scenario, std::string_view key) {
  return std::ranges::any_of(kOwnedSections, [&](const OwnedSection& owned) {
    return owned.key == key && owned.system != scenario.system.kind().name;
  });
}

std::vector<scenarios::IgnoredKey> foreign_sections(const scenarios::Scenario& scenario) {
  std::vector<scenarios::IgnoredKey> sections;
  for (const auto& [key, system] : kOwnedSections)
    if (is_foreign_section(scenario, key))
      sections.push_back(
          {.key = std::string(key),
           .hint = fmt::format("it applies with `system: {}`, and in `wavetank compare --systems`", system)});
  return sections;
}

}  // namespace wavetank::pipeline
