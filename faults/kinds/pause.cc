// pause: a process stands still (as in a long collection of garbage) while clocks and sockets go on.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

class Pause final : public EffectOn<NodeMatch> {
 public:
  Standstill standstill() const override { return Standstill::kWhileNodesAreAway; }
  void start(Injection& injection) override {
    for (NodeId node : choose_all(injection, settings_.nodes)) injection.pause(node);
  }
};

}  // namespace

FaultKind pause_kind() {
  static const OptionTable options("pause", {nodes_option<NodeMatch>()});
  return {
      "pause",  "Pause processes, as a long garbage collection does. Connections stay open and clocks keep running.",
      &options, "nodes",
      "for",    make_effect<Pause>};
}

}  // namespace wavetank::faults
