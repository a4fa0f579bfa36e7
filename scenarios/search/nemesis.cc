// Faults that recur, and faults that stay.
#include "scenarios/search/nemesis.h"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/search/draws.h"
#include "scenarios/search/fault_pairs.h"

namespace wavetank::scenarios::search {
namespace {

std::string some_victims(const Reach& reach) {
  switch (between(1, 8)) {
    case 1:
      return any_of(reach.roles);
    case 2:
      return "leader-of(coordinator-*)";
    case 3:
      return any_of(reach.nodes);
    default:
      return "any 1 of " + any_of<std::string>({"coordinator-*", "worker-*", "broker-*", "broker-*", "store-*"});
  }
}

Setting share_up_to(int64_t percent) { return {"share", {fmt::format("{}%", between(1, percent))}}; }

std::string spread_up_to(Duration most) {
  return format_option(Distribution::uniform(1_ms, 2_ms + (one_in(2) ? most : time_up_to(most))));
}

}  // namespace

faults::Fault some_recurring_fault(const Reach& reach, std::string id) {
  const Duration period = 1_ms * (reach.input / 1_ms / between(3, 12));
  const auto kind = any_of<std::string>({"kill", "kill", "power_off", "power_off", "pause", "partition", "partition"});
  const std::string victims = some_victims(reach);
  const Duration longest = std::min(period, reach.longest);
  faults::Fault fault = fault_of(std::move(id), kind, victims, one_in(2) ? longest * 3 / 4 : time_up_to(longest));
  if (kind == "partition")
    fault.arguments = {{"groups", {victims, "rest"}},
                       {"direction", {any_of<std::string>({"both", "both", "forward", "backward"})}}};
  fault.trigger.kind = faults::Trigger::Kind::kPeriod;
  fault.trigger.period = period;
  fault.trigger.jitter = period / 3;
  return fault;
}

faults::FaultPlan leaders_cut_off(const Reach& reach) {
  faults::FaultPlan plan;
  const auto cut_off = [&](const std::string& node) -> faults::Trigger& {
    const Duration lasting = 1_ms * between(reach.longest / 4_ms, reach.longest / 1_ms);
    plan.faults.push_back(fault_of(fmt::format("F{}", plan.faults.size() + 1), "partition", node, lasting));
    plan.faults.back().arguments = {{"groups", {node, "rest"}}};
    return plan.faults.back().trigger;
  };
  cut_off("any 1 of broker-*").at = 1_ms * between(reach.input / 4_ms, reach.input / 1_ms);
  // The first elections are those at the start, one for each partition.
  for (int64_t i = between(0, 2); i > 0; --i) {
    faults::Trigger& elected = cut_off("here");
    elected.kind = faults::Trigger::Kind::kEvent;
    elected.event = "consensus.elected";
    elected.by = "broker-*";
    elected.nth = static_cast<uint32_t>(between(3, 16));
  }
  return plan;
}

faults::FaultPlan transactions_expire(const Reach& reach) {
  faults::Fault outage = fault_of("F1", one_in(2) ? "kill" : "power_off", "coordinator-*", reach.expiry);
  outage.trigger.kind = faults::Trigger::Kind::kEvent;
  outage.trigger.event = "checkpoint.completed";
  outage.trigger.phase = "before-notify";
  outage.trigger.nth = static_cast<uint32_t>(between(1, std::max<int64_t>(reach.input / reach.checkpoint, 1)));
  return {{outage}};
}

faults::Fault some_background_fault(const Reach& reach, std::string id) {
  const auto kind = any_of<std::string>({"duplicate", "echo", "echo", "delay", "drop", "slow_disk", "fail_disk"});
  const auto disks = any_of<std::string>({"coordinator-*", "broker-*", "store-*"});
  faults::Fault fault = fault_of(std::move(id), kind, disks, std::min(reach.input + reach.longest, reach.outage));
  std::vector<Setting>& settings = fault.arguments;
  if (kind.ends_with("_disk")) {
    // Where only some operations fail, many of them may: also those that clean up after the others.
    const bool few_operations = kind == "fail_disk" && one_in(2);
    if (few_operations) {
      const auto write = any_of<std::string>({"append", "sync", "rename"});
      settings.push_back({"operation", {write, any_of<std::string>({"truncate", "remove"})}});
    }
    settings.push_back(share_up_to(few_operations ? 60 : kind == "fail_disk" ? 15 : 100));
    if (kind == "slow_disk") settings.push_back({"add", {spread_up_to(200_ms)}});
    return fault;
  }
  settings = {{"link", {"all"}}};
  if (kind == "echo") {
    // Long enough for copies to meet the next attempt, and the next leader.
    const Duration within = any_of<Duration>({reach.checkpoint * 2, reach.heartbeat * 4, reach.input + 5_s});
    settings.push_back({"copies", {any_of<std::string>({"10", "30", "100"})}});
    settings.push_back({"after", {format_option(Distribution::uniform(1_ms, within))}});
    return fault;
  }
  const bool few_types = one_in(2) && kind != "duplicate";
  if (few_types) settings.push_back({"type", some_of(reach.messages)});
  if (kind != "duplicate") settings.push_back(share_up_to(few_types ? 60 : 15));
  if (kind != "drop") settings.push_back({kind == "delay" ? "add" : "after", {spread_up_to(reach.longest)}});
  return fault;
}

}  // namespace wavetank::scenarios::search
