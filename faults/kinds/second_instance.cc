// second_instance: a supervisor takes a process for dead and starts another, while the first one runs on.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

class SecondInstance final : public EffectOn<NodeMatch> {
 public:
  Standstill standstill() const override { return Standstill::kWhileNodesAreAway; }
  /// The first one lives on, so it finishes what it is doing.
  void start(Injection& injection) override {
    nodes_ = choose_all(injection, settings_.nodes);
    // What an observer has read is the evidence of the run, and has one writer.
    std::erase_if(nodes_, [&](NodeId node) { return injection.roster().role_of(node).observer; });
    injection.again_after(1_ns);
  }
  void again(Injection& injection) override {
    for (const NodeId node : nodes_) injection.start_second(node);
  }
  void end(Injection& injection) override {
    for (const NodeId node : nodes_) injection.cluster().end_displaced(node);
  }

 private:
  std::vector<NodeId> nodes_;
};

}  // namespace

FaultKind second_instance_kind() {
  static const OptionTable options("second_instance", {nodes_option<NodeMatch>()});
  return {"second_instance",
          "Start a second process that takes over a node's address and disk while the first keeps running.",
          &options,
          "nodes",
          "for",
          make_effect<SecondInstance>};
}

}  // namespace wavetank::faults
