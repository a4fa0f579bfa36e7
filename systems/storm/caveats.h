// Where the model differs from Storm.
#pragma once

#include <span>
#include <vector>

#include "engine/storm/roles.h"
#include "faults/finding.h"
#include "faults/history.h"
#include "scenarios/scenario.h"
#include "wavetank/system.h"

namespace wavetank::storm {

/// What happened in a run, as far as a difference depends on it and the node marks do not show it.
struct Exposure {
  Time first_commit = Time::never();  ///< of a stateful bolt
  Duration longest_commit;
  Duration longest_head_start;  ///< for which a restarted worker ran while another was missing
  bool worker_restarted = false;
  bool row_on_boundary = false;  ///< of a window
};

struct FinishedTopology {
  const Setup& setup;
  const scenarios::Scenario& scenario;
  const Exposure& met;
  std::span<const faults::NodeMark> marks;
  std::span<const faults::LedgerEntry> ledger;
  Time end;
  bool finished = false;  ///< no stage exceeded its limit
};

std::vector<DifferenceName> difference_names();

void add_caveats(const FinishedTopology& run, Details& details);

}  // namespace wavetank::storm
