// Injector: carries out a fault plan in a world, on time or at the system's events, and heals it again.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "faults/cycle.h"
#include "faults/finding.h"
#include "faults/history.h"
#include "faults/ledger.h"
#include "faults/plan.h"
#include "faults/selector.h"
#include "wavetank/cluster.h"
#include "wavetank/random.h"

namespace wavetank::faults {

class Wire;

/// Use: make it with all nodes added, watch(history), then arm(), then run the cluster. It must outlive every run.
/// An event trigger without an offset acts inside the report, that is between two effects of the engine; one that waits
/// for an effect acts before it.
class Injector final : public Observer {
 public:
  /// `plan` is expanded and valid; chance (`any 2 of`, shares of messages) comes from `random`, by fault id. `history`
  /// is not owned; it may be null if no fault needs events or milestones. An empty `roster` means the cluster's nodes.
  Injector(Cluster& cluster, const FaultPlan& plan, const Random& random, History* history = nullptr,
           Roster roster = {});
  ~Injector() override;

  /// Says that nobody misses a message or an answer that comes later by so little. Before arm().
  void overlook(Duration delay);

  /// Gives the connections of the system's Kafka clients. `wire` may be null, and is not owned. Before arm().
  void connect(Wire* wire);

  /// Gives the system's cycle, and the seed that decides `phase: any`. Before arm(), and only with a history. Without a
  /// cycle, a fault does not wait for its phase.
  void follow(const Cycle& cycle, uint64_t seed);

  /// Watches the cluster and asks for its times. Once, before the cluster runs.
  void arm();

  /// Counts the events and effects that the faults of `plans` wait for, and injects nothing. `due` is called once per
  /// plan, just before the step that triggers one of its faults; faults with a time trigger are the caller's to watch.
  /// `releasable` is false if that step was caused by another fault in the same instant; such a plan must not be
  /// released. Once, after arm() and before the cluster runs.
  void hold(std::vector<FaultPlan> plans, std::function<void(size_t plan, bool releasable)> due);
  /// Appends a held plan to the injector's own, as if it had been armed with it. Allowed until `due` has returned for
  /// that plan. `call_at` must schedule due(token) for each of its time triggers.
  void release(size_t plan, const std::function<void(Time at, uint64_t token)>& call_at);
  /// Stops counting for a held plan.
  void discard(size_t plan);

  void observe(const Event& event) override;
  void about_to(const Effect& effect) override;
  void due(uint64_t token) override;

  /// Ends trouble: withdraws rules, resumes, restores speed and clocks, starts what is down. Faults marked permanent
  /// stay; nothing starts any more.
  void heal();
  bool healed() const;

  /// When the last fault whose start is known will be over: those that start by the clock, those that have started, and
  /// those that follow them. It may grow when an engine event triggers a fault.
  Time last_planned_end() const;

  /// With the plans that have been released.
  const FaultPlan& plan() const;
  /// What each fault has done so far, in the order of the plan.
  const std::vector<LedgerEntry>& ledger() const;
  /// By fault, in the order of the plan.
  const std::vector<Harm>& harms() const;
  /// For stories: who leads, who owns which task, what is bound.
  const Population& population() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace wavetank::faults
