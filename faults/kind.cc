// Choosing nodes and links for a fault.
#include "faults/kind.h"

#include <algorithm>

#include "base/check.h"
#include "base/ranges.h"

namespace wavetank::faults {
namespace {

std::vector<bool> membership(Injection& injection, const Selector& selector) {
  std::vector<bool> members(injection.cluster().nodes().size());
  for (NodeId node : injection.choose(selector)) members[node] = true;
  return members;
}

bool needs(const Role& role, const Role& peer) {
  return !role.needed_peers || ranges::count(*role.needed_peers, peer.name) != 0;
}

/// Each role once.
std::vector<const Role*> roles_among(const Roster& roster, const std::vector<bool>& members) {
  std::vector<const Role*> roles;
  for (NodeId node = 0; node < members.size(); ++node)
    if (members[node] && ranges::count(roles, &roster.role_of(node)) == 0) roles.push_back(&roster.role_of(node));
  return roles;
}

/// Whether progress depends on some link between the two sets of nodes.
bool any_link_needed(const Roster& roster, const std::vector<bool>& from, const std::vector<bool>& to) {
  const std::vector<const Role*> receivers = roles_among(roster, to);
  for (const Role* sender : roles_among(roster, from))
    for (const Role* receiver : receivers)
      if (needs(*sender, *receiver) && needs(*receiver, *sender)) return true;
  return false;
}

}  // namespace

std::vector<NodeId> choose_all(Injection& injection, const std::vector<std::string>& selectors) {
  std::vector<NodeId> nodes;
  for (const std::string& text : selectors) {
    const auto selector = Selector::parse(text);
    CHECK(selector.has_value(), "selector `{}` was not validated: {}", text, selector.error().message);
    nodes.append_range(injection.choose(*selector));
  }
  std::sort(nodes.begin(), nodes.end());
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  return nodes;
}

void spare_engine(Injection& injection, const std::vector<NodeId>& nodes) {
  const auto outside = [&](NodeId node) { return injection.roster().role_of(node).client; };
  if (std::all_of(nodes.begin(), nodes.end(), outside)) injection.harmless(0_s);
}

LinkSet::LinkSet(Injection& injection, const std::string& link) {
  const auto selector = LinkSelector::parse(link);
  CHECK(selector.has_value(), "link `{}` was not validated: {}", link, selector.error().message);
  from_ = membership(injection, selector->from);
  to_ = selector->alone ? std::vector<bool>(from_.size(), true) : membership(injection, selector->to);
  both_ways_ = selector->both_ways || selector->alone;
  injection.describe(link);
  if (!any_link_needed(injection.roster(), from_, to_)) injection.harmless(0_s);
}

bool LinkSet::covers(NodeId from, NodeId to) const {
  return (has(from_, from) && has(to_, to)) || (both_ways_ && has(from_, to) && has(to_, from));
}

}  // namespace wavetank::faults
