// stop: a process is ended on purpose, as for an upgrade: it is told so, and has a little time to hand its work over.
#include <utility>

#include "faults/kind.h"

namespace wavetank::faults {

FaultKind stop_kind();

namespace {

struct StopSettings {
  std::vector<std::string> nodes;
  Duration grace = 500_ms;
};

const OptionTable& stop_options() {
  static const OptionTable table(
      "stop", {option("nodes", &StopSettings::nodes,
                      "The affected nodes, as selectors such as `worker-1` or `any 2 of workers`.")
                   .must_be_given(),
               option("grace", &StopSettings::grace,
                      "Time from the shutdown signal until the process exits. It counts towards `restart_after`.")});
  return table;
}

class Stop final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override {
    for (const std::string& text : settings_.nodes) check.selector("nodes", text);
  }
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
  StopSettings settings_;
  std::vector<NodeId> nodes_;  ///< that have yet to end
};

}  // namespace

FaultKind stop_kind() {
  return {
      "stop",          "Shut processes down gracefully. Brokers first transfer partition leadership to other replicas.",
      &stop_options(), "nodes",
      "restart_after", [] { return std::unique_ptr<FaultEffect>(new Stop()); }};
}

}  // namespace wavetank::faults
