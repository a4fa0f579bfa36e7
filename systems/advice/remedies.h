// The changes that people make against what a run's faults cost. Each list has the most important first.
#pragma once

#include <vector>

#include "systems/advice/settings.h"

namespace wavetank::systems {

std::vector<scenarios::Remedy> stream_remedies(const ScenarioSettings& settings, const scenarios::RunResult& run);
std::vector<scenarios::Remedy> task_remedies(const ScenarioSettings& settings, const scenarios::RunResult& run);

}  // namespace wavetank::systems
