// Advice on faults that take machines away: after which the job waits for them, longer than it may, or which may strike
// idle ones.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>

#include "base/ranges.h"
#include "engine/common/model/job/plan.h"
#include "engine/flink/adapter/reader/lints.h"
#include "engine/flink/adapter/spec/copy_roster.h"
#include "engine/flink/model/control/restart.h"
#include "faults/pods.h"
#include "harness/reader/review.h"
#include "harness/reader/roster.h"

namespace wavetank::flink {
namespace {

struct Advice {
  std::string message;
  std::string hint;
};

/// The fault of a pod as the stop, kill or power failure that a run makes of it.
faults::Fault as_injected(const faults::Fault& written, const faults::Roster& roster) {
  faults::Fault fault = written;
  fault.kind = faults::effect_of(written);
  fault.lasting = faults::length_of(written, roster);
  return fault;
}

/// The nodes that a fault kills, stops or cuts off from all others, as the scenario names them. Of several groups that
/// are cut apart, any may be the one that goes on.
std::vector<std::string> nodes_taken(const faults::Fault& fault) {
  constexpr std::string_view kTaking[] = {"kill", "stop", "power_off", "replace", "pause", "partition"};
  if (ranges::find(kTaking, fault.kind) == std::end(kTaking)) return {};
  for (const Setting& setting : fault.arguments)
    if (setting.key == "nodes" || (setting.key == "groups" && setting.values.size() == 1)) return setting.values;
  return {};
}

/// How many nodes of `role` these are, in the copy that has most of them. Of `owner-of(…)` only the run knows: one
/// worker at least.
uint32_t count_of(std::string_view role, const std::vector<std::string>& selectors, const faults::Roster& roster) {
  std::map<uint32_t, std::set<NodeId>> by_copy;
  bool some_owner = false;
  Random chance(0);  // `any 2 of` are two, whichever
  for (const std::string& text : selectors) {
    some_owner |= role == "worker" && text.find("owner-of") != text.npos;
    if (const auto selector = faults::Selector::parse(text))
      for (const NodeId node : selector->resolve({.roster = roster}, chance))
        if (roster.nodes[node].role == role) by_copy[copy_of_node(roster, node)].insert(node);
  }
  auto most = static_cast<uint32_t>(some_owner);
  for (const auto& [copy, nodes] : by_copy) most = std::max(most, static_cast<uint32_t>(nodes.size()));
  return most;
}

/// How many workers leave enough of them: of more, a fault may take more, as that of a zone does.
uint32_t workers_enough(const harness::Scenario& scenario, const faults::Fault& fault, uint32_t needed) {
  harness::Scenario larger = scenario;
  adapter::WorkersSpec& workers = adapter::machines_of(larger).workers;
  const uint32_t left = (needed + workers.slots - 1) / workers.slots;
  // Of two zones one takes half.
  for (const uint32_t most = 2 * (workers.count + left); workers.count < most;) {
    const uint32_t enough = left + count_of("worker", nodes_taken(fault), harness::roster_of(larger));
    if (enough <= workers.count) break;
    workers.count = enough;
  }
  return workers.count;
}

/// A job whose workers that are left have too few slots waits for those that are away.
std::optional<Advice> waits_for_machines(const harness::Scenario& scenario, const faults::Fault& fault, uint32_t taken,
                                         uint32_t needed) {
  const adapter::WorkersSpec& workers = adapter::machines_of(scenario).workers;
  // To notice and to start again takes that long with spare slots, too; and a fault that takes all is meant to.
  const Duration anyway = adapter::engine_of(scenario).heartbeat.timeout + adapter::engine_of(scenario).restart.initial;
  const bool soon_back = !fault.permanent && fault.lasting && *fault.lasting <= anyway;
  if (soon_back || taken == 0 || taken >= workers.count) return std::nullopt;
  const uint32_t others = workers.count - taken;
  const uint64_t left = uint64_t{others} * workers.slots;
  if (left >= needed) return std::nullopt;
  const std::string away = fault.permanent ? "permanently"
                           : fault.lasting ? fmt::format("for {}", to_string(*fault.lasting))
                                           : "until all faults are healed";
  const bool by_region = engine::flink::restarts_by_region(adapter::engine_of(scenario)) &&
                         engine::make_plan(adapter::job_of(scenario)).regions > 1;
  return Advice{
      fmt::format(
          "fault {} takes down {} of {} workers {}, which leaves {} of the {} slots that the job needs, so {} {}",
          fault.id, taken, workers.count, away, left, needed,
          by_region ? "some regions are down and no checkpoint completes" : "the job is down",
          fault.permanent ? "from then on" : "until enough workers return"),
      fmt::format("to fail over without them, raise cluster.workers.count to {} or cluster.workers.slots to {}",
                  workers_enough(scenario, fault, needed), (needed + others - 1) / others)};
}

/// Slots are dealt to workers in turn: where the job needs fewer than there are workers, some run nothing.
std::optional<Advice> may_strike_idle_workers(const harness::Scenario& scenario, const faults::Fault& fault,
                                              uint32_t taken, uint32_t needed) {
  const uint32_t workers = adapter::machines_of(scenario).workers.count;
  const std::vector<std::string> selectors = nodes_taken(fault);
  const bool by_chance = ranges::any_of(selectors, [](const std::string& text) {
    return text.starts_with("any ") && text.find("owner-of") == text.npos;
  });
  if (!by_chance || taken == 0 || taken + needed > workers) return std::nullopt;
  return Advice{
      fmt::format(
          "fault {} may hit an idle worker and cause no failover: the job needs {} slots and there are {} workers",
          fault.id, needed, workers),
      fmt::format("use `any {} of owner-of(*)` to select only workers that run tasks", taken)};
}

/// A zone may hold most of a role where there are few zones.
std::optional<Advice> takes_a_quorum(const harness::Scenario& scenario, const faults::Fault& fault,
                                     const faults::Roster& roster) {
  const adapter::MachinesSpec& cluster = adapter::machines_of(scenario);
  if (!fault.permanent || ranges::count(scenario.expect.violated, "convergence") != 0) return std::nullopt;
  // Of more brokers than replicas it depends on which.
  const uint32_t brokers = cluster.brokers == cluster.replicas ? cluster.brokers : 1;
  for (const auto& [role, all] :
       {std::pair{"coordinator", cluster.coordinators}, {"broker", brokers}, {"store", cluster.stores}})
    if (const uint32_t taken = count_of(role, nodes_taken(fault), roster); all > 1 && 2 * taken > all)
      return Advice{
          fmt::format(
              "fault {} permanently takes down {} of {} {}s; the rest are not a quorum, so the job cannot continue",
              fault.id, taken, all, role),
          "select fewer nodes (surviving the loss of a zone needs three cluster.zones), or set expect.violated: "
          "[convergence] if the job is meant to stall"};
  return std::nullopt;
}

/// Without replicas a partition has one broker: as long as that is away nothing of it is read, and no restart helps.
std::optional<Advice> uses_up_the_limit(const harness::Scenario& scenario, const faults::Fault& fault,
                                        const faults::Roster& roster) {
  const std::optional<Duration> limit = scenario.expect.recovery_time.max;
  if (adapter::machines_of(scenario).replicas > 1 || !limit || !fault.lasting || *fault.lasting < *limit)
    return std::nullopt;
  const uint32_t brokers = count_of("broker", nodes_taken(fault), roster);
  if (brokers == 0) return std::nullopt;
  return Advice{
      fmt::format(
          "fault {} takes down {} for {}; without replicas the job cannot recover within expect.recovery_time.max ({})",
          fault.id, brokers == 1 ? "a broker" : fmt::format("{} brokers", brokers), to_string(*fault.lasting),
          to_string(*limit)),
      "shorten the fault, or raise the limit to cover the outage and the time to catch up"};
}

}  // namespace

WorkerLoss worst_worker_loss(const harness::Scenario& scenario) {
  const faults::Roster roster = harness::roster_of(scenario);
  WorkerLoss worst = WorkerLoss::kNone;
  for (const faults::Fault& written : scenario.faults.faults) {
    const faults::Fault fault = as_injected(written, roster);
    std::vector<std::string> nodes = nodes_taken(fault);
    if (const auto groups = ranges::find(fault.arguments, "groups", &Setting::key);
        groups != fault.arguments.end() && groups->values.size() == 2 && groups->values.back() == "rest")
      nodes = {groups->values.front()};
    const bool deploys = fault.kind == "rolling_deploy";
    if (deploys) nodes = ranges::find(fault.arguments, "nodes", &Setting::key)->values;
    if (count_of("worker", nodes, roster) == 0) continue;
    if (fault.kind == "kill" || fault.kind == "stop" || deploys)
      worst = std::max(worst, WorkerLoss::kCrash);
    else if (!fault.lasting || *fault.lasting >= adapter::engine_of(scenario).heartbeat.timeout)
      worst = WorkerLoss::kSilent;
  }
  return worst;
}

std::vector<harness::Problem> slot_lints(const harness::Scenario& scenario) {
  const uint32_t needed = engine::make_plan(adapter::job_of(scenario)).slots;
  const bool adapts = adapter::engine_of(scenario).scheduler.adapts();
  const faults::Roster roster = harness::roster_of(scenario);
  harness::AdviceList list(scenario);
  for (size_t i = 0; i < scenario.faults.faults.size(); ++i) {
    const faults::Fault fault = as_injected(scenario.faults.faults[i], roster);
    const auto advise = [&](std::optional<Advice> advice) {
      if (advice) list.at_fault(i, advice->message, std::move(advice->hint));
    };
    const uint32_t taken = count_of("worker", nodes_taken(fault), roster);
    advise(waits_for_machines(scenario, fault, taken, adapts ? 1 : needed));
    if (!adapts) advise(may_strike_idle_workers(scenario, fault, taken, needed));
    advise(takes_a_quorum(scenario, fault, roster));
    advise(uses_up_the_limit(scenario, fault, roster));
  }
  return std::move(list.problems);
}

}  // namespace wavetank::flink
