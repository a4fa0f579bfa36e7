// The phase that a result reports is that of the fault which began the chain behind the longest recovery.
#include "harness/run/phased_faults.h"

#include <algorithm>

#include "base/ranges.h"
#include "faults/cycle_wait.h"
#include "harness/cycle_extension.h"
#include "harness/reader/scale_extension.h"
#include "harness/run/simulation.h"

namespace wavetank::harness {
namespace {

/// The rest of the current cycle, the fault's own, and two for the rolled-back work and the next commit.
constexpr int64_t kCyclesOfInput = 4;

/// The index of the fault whose own trigger or phase decides when fault `index` starts.
size_t deciding_fault(const std::vector<faults::Fault>& plan, size_t index) {
  while (!plan[index].trigger.fault.empty() && !plan[index].trigger.cycle_phase.waits())
    index = static_cast<size_t>(ranges::find(plan, plan[index].trigger.fault, &faults::Fault::id) - plan.begin());
  return index;
}

/// Of the faults that took nodes away or have a phase, that with the longest recovery; the first of equals.
std::optional<size_t> costliest_fault(const std::vector<faults::Fault>& plan, const std::vector<faults::Harm>& harms,
                                      const RunResult& result) {
  std::optional<size_t> costliest;
  Duration longest;
  for (size_t i = 0; i < plan.size(); ++i) {
    const faults::LedgerEntry& entry = result.ledger[i];
    const bool outage =
        entry.touched > 0 && (harms[i].standstill == faults::Standstill::kWhileNodesAreAway || harms[i].isolates);
    if (!entry.started || !(outage || plan[i].trigger.cycle_phase.waits())) continue;
    if (!costliest) costliest = i;
    for (const faults::Recovery& episode : result.episodes)
      if (episode.total() > longest && ranges::count(episode.faults, entry.id) != 0) {
        longest = episode.total();
        costliest = i;
      }
  }
  return costliest;
}

/// Negative if the cycle began in the warm-up, whose times are not known, or if no round had ended yet.
Duration elapsed_at_fault(Simulation& simulation, const faults::Cycle& cycle, size_t fault) {
  const faults::Injector& injector = *simulation.injector();
  const faults::History& history = simulation.history();
  const auto start = ranges::find(history.marks(), injector.ledger()[fault].id, &faults::FaultMark::fault);
  const std::vector<NodeId>& targets = injector.harms()[fault].nodes;
  const std::optional<Event> end =
      faults::last_round_end(cycle, history, start->position,
                             cycle.per_node ? targets : faults::nodes_of_cycle(cycle, injector.population(), targets));
  return end && !simulation.scenario().in_warm_up(end->at) ? std::max(start->at - end->at, 0_s) : Duration{-1};
}

}  // namespace

std::optional<faults::Cycle> cycle_of(const Scenario& scenario) {
  const auto* const extension = dynamic_cast<const CycleExtension*>(scenario.system.get());
  return extension != nullptr ? extension->cycle() : std::nullopt;
}

bool extend_input(Scenario& scenario, Duration length) {
  auto* const extension = dynamic_cast<CycleExtension*>(scenario.system.get());
  const std::optional<CountRange>& delivered = scenario.expect.accounting.delivered;
  return extension != nullptr && !delivered && extension->extend_input(length);
}

std::vector<std::string> input_settings(const Scenario& scenario) {
  const auto* const extension = dynamic_cast<const CycleExtension*>(scenario.system.get());
  return extension != nullptr ? extension->input_settings() : std::vector<std::string>();
}

void move_to_any_phase(const FaultPhase& phase, Scenario& scenario) {
  for (faults::Fault& fault : scenario.faults.faults) {
    if (phase.fault != fault.id && !phase.fault.starts_with(fault.id + "#")) continue;
    // The wait must not take the input that the recovery had.
    if (!fault.trigger.cycle_phase.waits()) extend_input(scenario, scenario.system->duration() + phase.length * 2);
    fault.trigger.cycle_phase = {faults::CyclePhase::Kind::kAny};
  }
}

Duration input_for_phases(const Scenario& scenario) {
  Duration needed;
  for (const faults::Fault& fault : scenario.faults.faults)
    if (const auto cycle = fault.trigger.cycle_phase.waits() ? cycle_of(scenario) : std::nullopt)
      needed = std::max(needed, fault.trigger.at + cycle->length * kCyclesOfInput);
  return needed;
}

std::optional<Scenario> scenario_for_run(const Scenario& scenario, uint64_t seed) {
  std::optional<Scenario> extended;
  if (const Duration needed = input_for_phases(scenario); needed > scenario.system->duration())
    if (!extend_input(extended.emplace(scenario), needed)) extended.reset();
  std::optional<Scenario> derived = derive_for_run(extended ? *extended : scenario, seed);
  return derived ? std::move(derived) : std::move(extended);
}

std::optional<FaultPhase> measure_phase(Simulation& simulation, const RunResult& result) {
  const std::optional<faults::Cycle> cycle = cycle_of(simulation.scenario());
  if (!cycle) return {};
  const std::vector<faults::Fault>& plan = simulation.injector()->plan().faults;
  const std::optional<size_t> costliest = costliest_fault(plan, simulation.injector()->harms(), result);
  if (!costliest) return {};
  const size_t fault = deciding_fault(plan, *costliest);
  using Kind = faults::CyclePhase::Kind;
  const Kind asked = plan[fault].trigger.cycle_phase.kind;
  const Duration needed = input_for_phases(simulation.scenario());
  return FaultPhase{
      .fault = plan[fault].id,
      .cycle = std::string(cycle->name),
      .length = cycle->length,
      .elapsed = elapsed_at_fault(simulation, *cycle, fault),
      .worst = (asked == Kind::kAny ? faults::phase_of_seed(simulation.seed()).kind : asked) == Kind::kWorst,
      .varies = asked == Kind::kAny,
      .extended_input = needed == simulation.scenario().system->duration() ? needed : 0_s};
}

}  // namespace wavetank::harness
