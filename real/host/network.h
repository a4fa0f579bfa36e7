// Network: a network namespace for each node. The sandbox's own namespace routes between them, and drops or shapes
// their packets. No interface leads to the host. A sandbox without namespaces gives each node a loopback address.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "faults/link_rule.h"
#include "io/descriptor.h"
#include "real/host/sandbox.h"
#include "wavetank/roster.h"

namespace wavetank::real {

inline constexpr size_t kMostNodes = 250;

/// By sender and receiver.
using LinkLimits = std::map<std::pair<NodeId, NodeId>, faults::LinkLimit>;

/// The inodes of the TCP sockets whose own port is `port`, in the namespace of the calling thread.
std::vector<std::string> sockets_with_port(uint16_t port);

/// Only inside a sandbox, which it abandons if the system refuses.
class Network {
 public:
  /// The nodes' names become host names if `sandbox`, which must outlive the network, is isolated.
  Network(const Sandbox& sandbox, const Roster& roster);

  std::string address_of(NodeId node) const;
  /// A loopback address of the node, for a server that is reached only through the relay.
  std::string hidden_address_of(NodeId node) const;
  /// The inverse of address_of(); kNoNode for any other address.
  NodeId node_at(const std::string& address) const;
  /// Makes a host name or an IPv4 address local to every node, and returns the address at which to listen for it.
  std::string add_alias(const std::string& host);

  /// Replaces all limits. An error says that `purpose` is impossible.
  void limit(const LinkLimits& limits, std::string_view purpose);
  bool is_cut(NodeId from, NodeId to) const;
  /// Whether `from` has a TCP connection with `to`, or tries to open one.
  bool is_connected(NodeId from, NodeId to) const;

  /// Whether a server accepts connections on the node's 127.0.0.1.
  bool accepts(NodeId node, uint16_t port) const;

  /// The ports on which other nodes can reach a server of this one.
  std::set<uint16_t> listening_ports(NodeId node) const;

  /// Sockets, threads and processes that `action` creates belong to `node`.
  void within(NodeId node, const std::function<void()>& action) const;
  /// -1 without namespaces.
  int namespace_of(NodeId node) const { return sandbox_.isolated ? nodes_.at(node).number() : -1; }

 private:
  void create_namespaces(const Roster& roster);
  void claim_loopback_range();
  std::string cut_commands(std::string_view verb, const LinkLimits& limits, const LinkLimits& except) const;
  std::string shaping_commands(const LinkLimits& limits, NodeId receiver) const;
  void write_hosts() const;

  const Sandbox& sandbox_;
  std::string prefix_ = "10.77";
  std::map<std::string, std::string> hosts_;  // addresses, by name
  io::Descriptor range_lock_;
  io::Descriptor router_;
  std::vector<io::Descriptor> nodes_;
  LinkLimits limits_;
};

}  // namespace wavetank::real
