// The cluster, nodes and ledger that a plan's faults share.
// keep.
#pragma once

#include <optional>
#include <utility>

#include "faults/fault_timer.h"
#include "faults/history.h"
#include "faults/ledger.h"
#include "faults/node_claims.h"
#include "faults/plan.h"
#include "faults/selector.h"
#include "faults/wire.h"
#include "wavetank/cluster.h"

namespace wavetank::faults {

struct InjectionContext {
  /// `caller` is notified when a timer fires. It, `world` and `history` (which may be null) are not owned.
  InjectionContext(Observer& caller, Cluster& world, FaultPlan faults, History* history, Roster roster)
      : caller(caller),
        cluster(world),
        plan(std::move(faults)),
        ledger(plan, history),
        population{.roster = roster.nodes.empty() ? roster_of(world.nodes()) : std::move(roster)},
        claims(world, history) {}

  /// This moment: inside an event, the event's own time.
  Time now() const { return event_at ? *event_at : cluster.now(); }
  void set_timer(size_t fault, FaultTimer what, Duration after) {
    cluster.call_at(now() + after, &caller, token_of(fault, what));
  }

  Observer& caller;
  Cluster& cluster;
  FaultPlan plan;
  Ledger ledger;
  Population population;
  NodeClaims claims;
  std::optional<Time> event_at;  ///< while an event is reported
  Duration unnoticed;            ///< nobody misses what comes later by so little
  Wire* wire = nullptr;
};

}  // namespace wavetank::faults
