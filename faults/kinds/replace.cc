// replace: a machine is lost with its disk, and a new one takes its name.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

class Replace final : public EffectOn<NodeMatch> {
 public:
  Standstill standstill() const override { return Standstill::kWhileNodesAreAway; }
  void start(Injection& injection) override {
    for (NodeId node : choose_all(injection, settings_.nodes)) {
      if (injection.cluster().state(node) == NodeState::kDown) injection.touched();  // it has a disk to lose
      injection.take_down(node, true);
      injection.cluster().replace(node);
    }
  }
};

}  // namespace

FaultKind replace_kind() {
  static const OptionTable options("replace", {nodes_option<NodeMatch>()});
  return {"replace",       "Replace machines by new ones with the same names and empty disks.",
          &options,        "nodes",
          "restart_after", make_effect<Replace>};
}

}  // namespace wavetank::faults
