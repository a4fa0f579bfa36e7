// Caveats: what a run depended on that the simulation does not model.
#pragma once

#include <string>
#include <vector>

#include "engine/job/plan.h"
#include "faults/finding.h"
#include "faults/history.h"
#include "systems/barrier/spec.h"

namespace wavetank::barrier {

/// The parts of a finished run from which its caveats follow.
struct FinishedRun {
  const engine::Plan& plan;
  const std::vector<std::string>& node_names;  ///< by NodeId
  const faults::History& history;
  const std::vector<faults::LedgerEntry>& ledger;
};

/// One sentence for each entry of the scenario's `not_simulated` and, under a Flink profile, for each difference from
/// Flink and Kafka that this run reached. A sentence does not vary with the seed, so a suite can list each one once.
std::vector<std::string> find_caveats(const scenarios::Scenario& scenario, const FinishedRun& run);

}  // namespace wavetank::barrier
