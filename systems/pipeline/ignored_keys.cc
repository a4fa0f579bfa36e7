// Which system reads which section.
#include "systems/pipeline/ignored_keys.h"

#include <algorithm>

#include "systems/pipeline/stream_system.h"
#include "systems/pipeline/text/foreign_sections.h"

namespace wavetank::pipeline {

bool ignores_key(const scenarios::Scenario& scenario, std::string_view key) {
  if (dynamic_cast<const PipelineSystem*>(scenario.system.get()) == nullptr) return false;
  const std::string_view section = key.substr(0, key.find('.'));
  const std::string_view rest = key.substr(std::min(section.size() + 1, key.size()));
  if (section == "kafka") return !machines_of(scenario).replicates_as_kafka();
  if (section == "engine")
    return dynamic_cast<const StreamSystem*>(scenario.system.get()) != nullptr &&
           std::ranges::count(kSharedEngineKeys, rest.substr(0, rest.find('.'))) == 0;
  return is_foreign_section(scenario, section);
}

}  // namespace wavetank::pipeline
