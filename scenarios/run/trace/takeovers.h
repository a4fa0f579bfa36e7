// Takeovers: how long others took to do the work of a leader that was lost, phase by phase.
#pragma once

#include <string>
#include <vector>

#include "faults/evidence.h"
#include "faults/history.h"
#include "scenarios/result.h"

namespace wavetank::scenarios {

/// One for each time that a coordinator or a broker which led went away, and a leader was elected after that. `away`:
/// of each node, in the order of time. Names are by number.
std::vector<Takeover> find_takeovers(const faults::History& history, const std::vector<faults::NodeAway>& away,
                                     const std::vector<std::string>& node_names,
                                     const std::vector<std::string>& task_names);

}  // namespace wavetank::scenarios
