// Relay: carries TCP connections between nodes, and asks what to do with each frame. It knows no protocol.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "real/host/network.h"
#include "real/proxy/action.h"
#include "real/proxy/protocol.h"

namespace wavetank::real {

struct Endpoint {
  NodeId node = kNoNode;  ///< in whose network namespace the address is
  std::string address;
  uint16_t port = 0;
};

struct Route {
  Endpoint entrance;
  std::vector<Endpoint> servers;  ///< a connection goes to the next one that is available
  std::function<std::unique_ptr<Protocol>()> protocol;
  bool local = false;  ///< only the entrance's own node can reach it
};

class RelayRules {
 public:
  virtual ~RelayRules() = default;
  /// The node that has opened a connection from `peer`, whose `node` is that of the entrance; kNoNode refuses it.
  /// `local` is the route's.
  virtual NodeId client_at(const Endpoint& peer, bool local) const = 0;
  /// The frame's exchange has its nodes and its connection. May inject faults.
  virtual Action decide(Frame& frame) = 0;
  /// A frame that has triggered a partition or a pause is already in the relay, and waits there while this is true.
  virtual bool holds(NodeId from, NodeId to) const = 0;
  /// The client has closed its end of a connection.
  virtual void client_left(uint32_t connection) = 0;
};

class Relay {
 public:
  /// Both must outlive the relay.
  Relay(const Network& network, RelayRules& rules);
  ~Relay();

  /// Its entrance refuses connections while none of its servers is available.
  void add(Route route);
  /// Existing connections end when the server's side does.
  void set_available(NodeId server, bool available);
  /// Resets the connections on which a frame was dropped for `cause`.
  void reset_dropped(const void* cause);
  /// Forwards the frames that are held for `cause`.
  void release(const void* cause);
  /// Resets the connections to a server.
  void reset_server(NodeId server);
  void reset_between(NodeId one, NodeId other);
  bool is_connected(NodeId one, NodeId other) const;

  /// The relay has no thread: it works only during this call.
  void run_for(Duration time);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace wavetank::real
