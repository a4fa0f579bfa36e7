// Proxy: stands in front of each broker, inside its network namespace, and asks before it forwards a frame.
#pragma once

#include <functional>
#include <memory>

#include "real/host/network.h"
#include "real/kafka/protocol.h"
#include "wavetank/cluster.h"

namespace wavetank::real {

inline constexpr uint16_t kProxyPort = 9092;
inline constexpr uint16_t kProxiedPort = 19092;  ///< on the broker's loopback interface

class Proxy {
 public:
  /// May inject faults. TCP cannot skip bytes, so a dropped frame takes all later ones of its direction with it, and
  /// the client times out.
  using Judge = std::function<RuleAction(NodeId from, NodeId to, const Frame& frame)>;
  /// A frame that has triggered a partition or a pause is already in the proxy, and waits there while this is true.
  using Holds = std::function<bool(NodeId from, NodeId to)>;

  /// `network` must outlive the proxy.
  Proxy(const Network& network, Judge judge, Holds holds);
  ~Proxy();

  void listen(NodeId broker);
  /// Refuses new connections. Existing ones end when the broker's side does.
  void stop_listening(NodeId broker);
  /// The proxy has no thread: it works only during this call.
  void run_for(Duration time);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace wavetank::real
