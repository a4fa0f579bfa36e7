// ProcessCluster: the Cluster of a real run, so that the simulation's injector carries out the same plan.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "real/host/process.h"
#include "real/kafka/proxy.h"
#include "real/kafka/steps.h"
#include "wavetank/check.h"
#include "wavetank/cluster.h"

namespace wavetank::real {

/// What can be seen of processes from outside.
class ProcessWatcher {
 public:
  virtual ~ProcessWatcher() = default;
  virtual void started(NodeId node) = 0;
  virtual void logged(NodeId node, const std::string& line) = 0;
  /// No fault asked for it. The node counts as up, and has no process until the next launch().
  virtual void exited(NodeId node, const std::string& how) = 0;
  /// `step` is the frame's name; "" if it has none.
  virtual void exchanged(NodeId client, const Frame& frame, std::string_view step) = 0;
};

class ProcessCluster final : public Cluster {
 public:
  /// All references must outlive the cluster.
  ProcessCluster(const Sandbox& sandbox, Network& network, std::vector<ProtocolStep> steps, ProcessWatcher& watcher);

  /// In the order of the roster. A node without a command stays down, so no fault can hit it.
  void add_process(const NodePlace& node, Command command);
  const NodeProcess& process(NodeId node) const { return nodes_.at(node).process; }
  /// Starts the process of a node that is up and has none.
  void launch(NodeId node);
  /// Makes this moment time 0, and returns it by scenarios::wall_clock().
  Time reset_clock();
  /// Passes an event to the observers.
  void report(NodeId node, Event event);

  std::span<const NodeSpec> nodes() const override { return specs_; }
  NodeState state(NodeId node) const override { return nodes_.at(node).state; }
  uint32_t incarnation(NodeId node) const override { return nodes_.at(node).incarnation; }
  void start(NodeId node) override;
  void kill(NodeId node) override;
  /// Only for `replace`: the node falls silent, but loses no unsynced write.
  void power_off(NodeId node) override;
  void pause(NodeId node) override;
  void resume(NodeId node) override;
  void replace(NodeId node) override { nodes_.at(node).process.erase_data(); }
  /// Only the shutdown signal.
  void post(Address to, Message message) override;
  void add_rule(MessageRule* rule) override;
  void remove_rule(MessageRule* rule) override;
  Time now() const override;
  void watch(Observer* observer) override { observers_.push_back(observer); }
  void watch_effects(Observer* observer) override { effect_observers_.push_back(observer); }
  void call_at(Time at, Observer* observer, uint64_t token) override { calls_.insert({at, {observer, token}}); }
  /// Calls that are due, logs and exits are handled only at the end, so keep the steps short.
  bool run_until(Time until) override;

  // obstacles() refuses the faults that need these.
  NodeId add_node(NodeSpec /*spec*/) override { only_simulated(); }
  void start_second(NodeId /*node*/) override { only_simulated(); }
  void end_displaced(NodeId /*node*/) override { only_simulated(); }
  uint64_t corrupt_disk(NodeId /*node*/, const DiskDamage& /*damage*/, Random& /*random*/) override {
    only_simulated();
  }
  void add_rule(DiskRule* /*rule*/) override { only_simulated(); }
  void remove_rule(DiskRule* /*rule*/) override { only_simulated(); }
  void skew_clock(NodeId /*node*/, Duration /*offset*/) override { only_simulated(); }
  void slow_cpu(NodeId /*node*/, uint32_t /*percent*/) override { only_simulated(); }
  void reset_connections(NodeId /*a*/, NodeId /*b*/) override { only_simulated(); }
  Random random(std::string_view /*name*/) const override { only_simulated(); }
  void stop() override { only_simulated(); }
  std::vector<ActorId> children(NodeId /*node*/) const override { only_simulated(); }
  void kill_child(NodeId /*node*/, ActorId /*child*/) override { only_simulated(); }

 private:
  struct Node {
    NodeProcess process;
    NodeState state = NodeState::kDown;
    uint32_t incarnation = 0;
    bool running = false;
    bool stopping = false;
    bool silent = false;
  };

  [[noreturn]] static void only_simulated() { abandon("a fault needs an operation that only the simulator has"); }
  RuleAction judge(NodeId from, NodeId to, const Frame& frame);
  void apply_limits();
  void look_for_traffic();

  const Sandbox& sandbox_;
  Network& network_;
  std::vector<ProtocolStep> steps_;
  ProcessWatcher& watcher_;
  Proxy proxy_;
  std::vector<NodeSpec> specs_;
  std::deque<Node> nodes_;
  std::vector<faults::LinkRule*> rules_;
  std::vector<faults::LinkRule*> unused_limits_;  // no covered link has had a connection yet
  Time next_traffic_check_;
  std::vector<Observer*> observers_;
  std::vector<Observer*> effect_observers_;
  std::multimap<Time, std::pair<Observer*, uint64_t>> calls_;
  Time origin_;
};

}  // namespace wavetank::real
