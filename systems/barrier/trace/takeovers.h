// Takeovers: how long others took to do the work of a leader that was lost, phase by phase.
#pragma once

#include <string>
#include <vector>

#include "faults/history.h"
#include "scenarios/result.h"
#include "systems/barrier/evidence/evidence.h"

namespace wavetank::barrier {

/// One for each time that a coordinator or a broker which led went away, and another was wanted in its place. Of the
/// evidence it reads who was away, the names of tasks, and when observation ended. Nodes are named by number.
std::vector<scenarios::Takeover> find_takeovers(const faults::History& history, const Evidence& evidence,
                                                const std::vector<std::string>& node_names, Duration election_timeout);

}  // namespace wavetank::barrier
