// kill: the process of a node dies; with restart_after it comes back, its disk as it was.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

class Kill final : public EffectOn<NodeMatch> {
 public:
  Standstill standstill() const override { return Standstill::kWhileNodesAreAway; }
  void start(Injection& injection) override {
    for (NodeId node : choose_all(injection, settings_.nodes)) injection.take_down(node, false);
  }
};

}  // namespace

FaultKind kill_kind() {
  static const OptionTable options("kill", {nodes_option<NodeMatch>()});
  return {"kill",          "Kill processes. Unsynced writes in the page cache survive.",
          &options,        "nodes",
          "restart_after", make_effect<Kill>};
}

}  // namespace wavetank::faults
