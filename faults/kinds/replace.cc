// replace: a machine is lost with its disk, and a new one takes its name.
#include "faults/kind.h"

namespace wavetank::faults {

FaultKind replace_kind();

namespace {

struct ReplaceSettings {
  std::vector<std::string> nodes;
};

const OptionTable& replace_options() {
  static const OptionTable table("replace",
                                 {option("nodes", &ReplaceSettings::nodes,
                                         "The affected nodes, as selectors such as `worker-1` or `any 2 of workers`.")
                                      .must_be_given()});
  return table;
}

class Replace final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override {
    for (const std::string& text : settings_.nodes) check.selector("nodes", text);
  }
  Standstill standstill() const override { return Standstill::kWhileNodesAreAway; }
  void start(Injection& injection) override {
    for (NodeId node : choose_all(injection, settings_.nodes)) {
      if (injection.cluster().state(node) == NodeState::kDown) injection.touched();  // it has a disk to lose
      injection.take_down(node, true);
      injection.cluster().replace(node);
    }
  }

 private:
  ReplaceSettings settings_;
};

}  // namespace

FaultKind replace_kind() {
  return {"replace",          "Replace machines by new ones with the same names and empty disks.",
          &replace_options(), "nodes",
          "restart_after",    [] { return std::unique_ptr<FaultEffect>(new Replace()); }};
}

}  // namespace wavetank::faults
