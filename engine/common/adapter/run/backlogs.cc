// The fault-free run has the scenario's surges and rescales too, so their backlogs need a further run without them.
#include "engine/common/adapter/run/backlogs.h"

#include <fmt/format.h>

#include "engine/common/adapter/run/pipeline_run.h"
#include "faults/injector.h"
#include "faults/load_faults.h"
#include "faults/output_recovery.h"
#include "harness/run/fault_free_run.h"

namespace wavetank::adapter {
namespace {

/// From the request of a step until the job next runs. Nothing if it was not restarted within `step`.
std::optional<faults::Recovery> downtime_of_step(const faults::History& history, Interval step) {
  const faults::History& milestones = history.milestones().outline();
  std::optional<Time> deployed;
  for (size_t i = 0; i < milestones.size(); ++i) {
    const Time at = milestones[i].at;
    const Milestone milestone = faults::milestone_of(milestones[i]);
    if (at < step.began || milestone.supporting || milestone.unit != 0) continue;
    if (!deployed && at < step.ended && milestone.kind == Milestone::kRestarting && milestone.epoch > 1) deployed = at;
    if (deployed && milestone.kind == Milestone::kServing)
      return faults::Recovery{.faults = {},
                              .began = step.began,
                              .ended = at,
                              .attempts = 1,
                              .phases = {.restart = *deployed - step.began, .restore = at - *deployed}};
  }
  return {};
}

/// Each step that stopped the job counts as a fault with the id "rescale#N".
void add_rescales(const harness::Scenario& scenario, const faults::History& history, LoadChanges& changes) {
  const std::vector<RescaleStep>& steps = pipeline_of(scenario).rescale;
  for (size_t i = 0; i < steps.size(); ++i) {
    const Time next = i + 1 < steps.size() ? Time{} + steps[i + 1].at : Time::never();
    std::optional<faults::Recovery> downtime = downtime_of_step(history, {Time{} + steps[i].at, next});
    if (!downtime) continue;
    downtime->faults = {fmt::format("rescale#{}", i + 1)};
    changes.faults.push_back({.id = downtime->faults.front(),
                              .kind = "rescale",
                              .first_effect = downtime->began,
                              .start = downtime->began,
                              .end = downtime->ended,
                              .touched = 1,
                              .what = ""});
    changes.downtime.push_back(std::move(*downtime));
  }
}

}  // namespace

harness::Scenario without_changes(harness::Scenario scenario) {
  std::erase_if(scenario.faults.faults, [](const faults::Fault& fault) { return faults::is_load_fault(fault.kind); });
  pipeline_of(scenario).rescale.clear();
  return scenario;
}

std::optional<LoadChanges> load_changes(harness::Simulation& simulation, const faults::History& history) {
  const harness::Scenario& scenario = simulation.scenario();
  // A search without a limit has no use for the figure.
  if (scenario.load_after_recovery == harness::kSearchLoadAfterRecovery && !scenario.expect.recovery_time.max)
    return {};
  LoadChanges changes{.faults = faults::effective_faults(simulation.injector()->ledger())};
  std::erase_if(changes.faults, [](const faults::LedgerEntry& fault) { return !faults::is_load_fault(fault.kind); });
  add_rescales(scenario, history, changes);
  if (changes.faults.empty()) return {};
  if (simulation.driver().convergence().converged == Time::never()) changes.gave_up_at = simulation.cluster().now();
  return changes;
}

std::optional<std::vector<faults::Recovery>> PipelineRun::backlogs() {
  harness::Simulation& simulation = context_.simulation;
  const std::optional<LoadChanges> changes = load_changes(simulation, history());
  if (!changes) return {};
  const harness::Scenario unchanged = without_changes(simulation.scenario());
  harness::Simulation reference(unchanged, simulation.seed(), {.faults = false});
  const harness::FaultFreeRun run = harness::simulate_fault_free(reference);
  const UsualRun usual{decode<OutputTimes>(run.output).value(),
                       dynamic_cast<PipelineRun&>(reference.instance()).deployment().inputs, run.progress};
  return output_recovery().backlogs(usual, *changes, simulation.injector()->ledger());
}

}  // namespace wavetank::adapter
