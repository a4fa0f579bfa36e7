// What a scenario needs of a real run, and what of it cannot be done.
#pragma once

#include <vector>

#include "scenarios/text/problem.h"
#include "systems/pipeline/spec.h"
#include "wavetank/roster.h"

namespace wavetank::real {

/// The application's roles, in the order in which they start.
inline constexpr std::string_view kApplicationRoles[] = {"database", "service", "coordinator", "worker"};

/// Null unless `real` has a command for the role.
const pipeline::RealProcessSpec* process_of(const scenarios::Scenario& scenario, std::string_view role);

/// The simulation's nodes, and one for each role that only a real run has.
Roster real_roster(const scenarios::Scenario& scenario);

/// Whether a fault can stop a broker or a controller, or separate the two.
bool may_disturb_kafka(const scenarios::Scenario& scenario);

/// Why the scenario cannot run on real processes; empty if it can. The functions above require that.
std::vector<scenarios::Problem> obstacles(const scenarios::Scenario& scenario);

}  // namespace wavetank::real
