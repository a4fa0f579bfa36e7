// A kind of fault that is not known to be confined counts as affecting everything.
#include "faults/reach.h"

#include <string>

#include "base/ranges.h"
#include "faults/load_faults.h"
#include "faults/possible_nodes.h"

namespace wavetank::faults {
namespace {

bool serves_or_uses_log(NodeId node, const Roster& roster) {
  const Role& role = roster.role_of(node);
  return role.client || role.name == "broker" || role.name == "controller";
}

bool waits_for_event(const Fault& fault) {
  return fault.trigger.kind == Trigger::Kind::kEvent || (fault.until && fault.until->kind == Trigger::Kind::kEvent);
}

bool is_confined(const Fault& fault, const FaultPlan& plan, const Roster& roster) {
  if (waits_for_event(fault)) return false;
  if (is_load_fault(fault.kind) || fault.kind == "deploy") return true;
  const auto nodes = ranges::find(fault.arguments, "nodes", &Setting::key);
  if (nodes == fault.arguments.end()) return false;
  return ranges::all_of(nodes->values, [&](const std::string& selector) {
    // The fault that binds a name answers for its nodes.
    if (selector != fault.as && ranges::count(plan.faults, selector, &Fault::as) != 0) return true;
    return ranges::none_of(possible_nodes(selector, roster),
                           [&](NodeId node) { return serves_or_uses_log(node, roster); });
  });
}

}  // namespace

bool spares_log_and_network(const FaultPlan& plan, const Roster& roster) {
  return ranges::all_of(plan.faults, [&](const Fault& fault) { return is_confined(fault, plan, roster); });
}

FaultPlan sparing_nothing(FaultPlan plan) {
  Fault& fault = plan.faults.emplace_back();
  fault.id = "never";
  fault.trigger.kind = Trigger::Kind::kEvent;
  fault.trigger.disk = "list";
  fault.trigger.nth = UINT32_MAX;
  fault.kind = "pause";
  fault.arguments = {{"nodes", {"all"}}};
  fault.must_touch = false;
  return plan;
}

}  // namespace wavetank::faults
