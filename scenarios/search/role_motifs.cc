// Absences that outlast the failure detection, and crashes with unfinished work.
#include "scenarios/search/role_motifs.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/search/draws.h"
#include "scenarios/search/fault_pairs.h"

namespace wavetank::scenarios::search {
namespace {

Duration time_between(Duration least, Duration most) {
  return 1_ms * between(std::max<int64_t>(least / 1_ms, 1), std::max<int64_t>(most / 1_ms, 1));
}

faults::Fault& add_fault(faults::FaultPlan& plan, const std::string& kind, const std::string& nodes, Duration lasting) {
  return plan.faults.emplace_back(fault_of(fmt::format("F{}", plan.faults.size() + 1), kind, nodes, lasting));
}

/// Nodes are declared dead and then return, some with their old state.
faults::FaultPlan long_absences(const Reach& reach) {
  faults::FaultPlan plan;
  for (int64_t remaining = between(1, 3); remaining > 0; --remaining) {
    const auto kind = any_of<std::string>({"pause", "pause", "partition", "partition", "kill", "power_off", "stop"});
    const std::string node = any_of(reach.nodes);
    const Duration lasting = std::min(time_between(reach.timeout, reach.timeout * 5 / 2), reach.outage);
    faults::Fault& fault = add_fault(plan, kind, node, lasting);
    if (kind == "partition") fault.arguments = {{"groups", {node, one_in(2) ? "rest" : any_of(reach.targets.roles)}}};
    if (plan.faults.size() == 1)
      fault.trigger.at = time_between(reach.input / 8, reach.input / 2);
    else
      fault.trigger = follow("F1", faults::Trigger::Kind::kFaultStart, time_between(1_ms, reach.input / 2));
  }
  return plan;
}

/// The writes or messages of some nodes are held up while their peers continue or retry; then those nodes crash.
faults::FaultPlan crash_with_unfinished_work(const Reach& reach) {
  const std::string nodes = one_in(2) ? any_of(reach.targets.roles) : any_of(reach.nodes);
  const std::string peers = any_of(reach.targets.roles);
  const Duration held = std::min(time_between(reach.timeout / 8, reach.timeout), reach.longest);
  const bool has_disk = std::ranges::count(reach.targets.disks, nodes.substr(0, nodes.rfind('-')) + "-*") != 0;
  const bool on_disk = has_disk && one_in(2);
  faults::FaultPlan plan;
  faults::Fault& hold = add_fault(plan, on_disk ? "stall_disk" : "drop", nodes, held);
  hold.trigger.at = time_between(reach.input / 8, reach.input * 2 / 3);
  if (!on_disk) hold.arguments = {{"link", {nodes + (one_in(3) ? " <-> " : " -> ") + peers}}};
  if (on_disk && !one_in(3)) hold.arguments.push_back({"operation", {"sync"}});
  if (!on_disk && one_in(3)) hold.arguments.push_back({"share", {"30%"}});
  const auto after = [](Duration delay) { return follow("F1", faults::Trigger::Kind::kFaultStart, delay); };
  if (one_in(2)) {
    faults::Fault& reset = add_fault(plan, "reset_connections", nodes, {});
    reset.arguments = {{"link", {nodes + " <-> " + any_of(reach.roles)}}};
    reset.lasting.reset();
    reset.trigger = after(time_between(held / 8, held / 2));
  }
  if (on_disk && one_in(2)) add_fault(plan, "kill", peers, held).trigger = after({});
  const std::string kind = on_disk || one_in(3) ? "power_off" : "kill";
  faults::Fault& crash = add_fault(plan, kind, nodes, time_up_to(reach.longest));
  crash.trigger = after(time_between(held / 2, held));
  return plan;
}

}  // namespace

void aim_at_roles(Reach& reach) {
  reach.motifs.insert(reach.motifs.begin(), {{5, long_absences, true}, {4, crash_with_unfinished_work, true}});
  constexpr uint32_t kFrequent = 8;
  constexpr size_t kFurtherEntries = 3;
  for (const EventPlace& place : std::vector(reach.events))
    if (place.most >= kFrequent) reach.events.insert(reach.events.end(), kFurtherEntries, place);
  for (const auto& [name, count] : reach.effect_counts)
    if (count >= kFrequent && std::ranges::count(reach.messages, name) != 0)
      reach.messages.insert(reach.messages.end(), kFurtherEntries, name);
}

}  // namespace wavetank::scenarios::search
