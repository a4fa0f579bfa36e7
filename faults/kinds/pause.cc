// pause: a process stands still (as in a long collection of garbage) while clocks and sockets go on.
#include "faults/kind.h"

namespace wavetank::faults {

FaultKind pause_kind();

namespace {

struct PauseSettings {
  std::vector<std::string> nodes;
};

const OptionTable& pause_options() {
  static const OptionTable table("pause",
                                 {option("nodes", &PauseSettings::nodes,
                                         "The affected nodes, as selectors such as `worker-1` or `any 2 of workers`.")
                                      .must_be_given()});
  return table;
}

class Pause final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override {
    for (const std::string& text : settings_.nodes) check.selector("nodes", text);
  }
  Standstill standstill() const override { return Standstill::kWhileNodesAreAway; }
  void start(Injection& injection) override {
    for (NodeId node : choose_all(injection, settings_.nodes)) injection.pause(node);
  }

 private:
  PauseSettings settings_;
};

}  // namespace

FaultKind pause_kind() {
  return {"pause",
          "Pause processes, as a long garbage collection does. Connections stay open and clocks keep running.",
          &pause_options(),
          "nodes",
          "for",
          [] { return std::unique_ptr<FaultEffect>(new Pause()); }};
}

}  // namespace wavetank::faults
