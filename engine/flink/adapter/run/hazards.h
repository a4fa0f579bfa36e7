// The failures of a Flink job that its settings prove, or that replacing it with an edited one proves.
#pragma once

#include <string_view>
#include <vector>

#include "harness/answer_parts.h"
#include "harness/scenario.h"

namespace wavetank::flink {

/// As Traits::hazards. None unless the scenario has a Flink profile.
std::vector<harness::Hazard> flink_hazards(const harness::Scenario& scenario);

/// Whether one of the scenario's faults is a deploy with this upgrade mode.
bool deploys_in_mode(std::string_view mode, const harness::Scenario& scenario);

/// As Traits::deploy_hazards. Each is named by its edit, as KEY=VALUE, so that accepting it accepts no later one.
std::vector<harness::Hazard> flink_deploy_hazards(const harness::Scenario& before, const harness::Scenario& now);

}  // namespace wavetank::flink
