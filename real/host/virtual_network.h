// VirtualNetwork: the nodes of a run in virtual time. Their namespaces are not connected, because the supervisor
// carries every connection.
#pragma once

#include "real/host/network.h"

namespace wavetank::real {

/// Only in the supervisor's harness.
class VirtualNetwork final : public HostNetwork {
 public:
  VirtualNetwork(const Sandbox& sandbox, const Roster& roster);

  std::string add_alias(const std::string& host) override;
  std::string outer_address_of(NodeId node) override;
  bool intercept(NodeId node, uint16_t port) override;
  NodeId behind_interception(NodeId node) const override { return node; }
  void limit(const LinkLimits& limits, std::string_view purpose) override;

 private:
  void add_address(NodeId node, const std::string& address) const;

  size_t node_count_;
  LinkLimits applied_;
};

}  // namespace wavetank::real
