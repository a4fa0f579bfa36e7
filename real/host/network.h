// Network: a network namespace for each node. The sandbox's own namespace routes between them, and drops or shapes
// their packets. No interface leads to the host.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "faults/link_rule.h"
#include "real/host/sandbox.h"
#include "verify/sources/descriptor.h"
#include "wavetank/roster.h"

namespace wavetank::real {

inline constexpr size_t kMostNodes = 250;

std::string address_of(NodeId node);
/// The inverse, for an IPv4 address in host byte order.
constexpr NodeId node_at(uint32_t address) { return (address >> 8) & 0xFF; }

/// By sender and receiver.
using LinkLimits = std::map<std::pair<NodeId, NodeId>, faults::LinkLimit>;

/// Only inside a sandbox, which it abandons if the system refuses.
class Network {
 public:
  /// The nodes' names become host names.
  Network(const Sandbox& sandbox, const Roster& roster);

  /// Replaces all limits. An error says that `purpose` is impossible.
  void limit(const LinkLimits& limits, std::string_view purpose);
  bool is_cut(NodeId from, NodeId to) const;
  /// Whether `from` has a TCP connection with `to`, or tries to open one.
  bool is_connected(NodeId from, NodeId to) const;

  /// Sockets, threads and processes that `action` creates belong to `node`.
  void within(NodeId node, const std::function<void()>& action) const;
  int namespace_of(NodeId node) const { return nodes_.at(node).number(); }

 private:
  verify::Descriptor router_;
  std::vector<verify::Descriptor> nodes_;
  LinkLimits limits_;
};

}  // namespace wavetank::real
