// power_off: a machine loses its power: nothing survives but what was synced, and no peer is told.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

class PowerOff final : public EffectOn<NodeMatch> {
 public:
  Standstill standstill() const override { return Standstill::kWhileNodesAreAway; }
  void start(Injection& injection) override {
    for (NodeId node : choose_all(injection, settings_.nodes)) injection.take_down(node, true);
  }
};

}  // namespace

FaultKind power_off_kind() {
  static const OptionTable options("power_off", {nodes_option<NodeMatch>()});
  return {"power_off",     "Cut the power of machines. Only synced writes survive, and peers are not notified.",
          &options,        "nodes",
          "restart_after", make_effect<PowerOff>};
}

}  // namespace wavetank::faults
