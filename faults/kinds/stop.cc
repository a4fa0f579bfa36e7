// stop: a process is ended on purpose, as for an upgrade: it is told so, and has a little time to hand its work over.
#include <utility>

#include "faults/kind.h"

namespace wavetank::faults {
namespace {

struct StopSettings : NodeMatch {
  Duration grace = 500_ms;
};

class Stop final : public EffectOn<StopSettings> {
 public:
  Standstill standstill() const override { return Standstill::kWhileNodesAreAway; }
  void start(Injection& injection) override {
    nodes_ = choose_all(injection, settings_.nodes);
    for (const NodeId node : nodes_) injection.cluster().post({node, kRoleActor}, {.type = kTerminate});
    injection.again_after(settings_.grace);
  }
  void again(Injection& injection) override {
    for (const NodeId node : std::exchange(nodes_, {})) injection.take_down(node, false);
  }
  /// No process that was told lives on.
  void end(Injection& injection) override { again(injection); }

 private:
  std::vector<NodeId> nodes_;  ///< that have yet to end
};

}  // namespace

FaultKind stop_kind() {
  static const OptionTable options(
      "stop", {nodes_option<StopSettings>(),
               option("grace", &StopSettings::grace,
                      "Time from the shutdown signal until the process exits. It counts towards `restart_after`.")});
  return {
      "stop",          "Shut processes down gracefully. Brokers first transfer partition leadership to other replicas.",
      &options,        "nodes",
      "restart_after", make_effect<Stop>};
}

}  // namespace wavetank::faults
