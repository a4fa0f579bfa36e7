// slow_cpu: everything a node computes takes longer.
#include "faults/kind.h"

namespace wavetank::faults {

FaultKind slow_cpu_kind();

namespace {

struct SlowCpuSettings {
  std::vector<std::string> nodes;
  uint32_t percent = 200;
};

const OptionTable& slow_cpu_options() {
  static const OptionTable table("slow_cpu",
                                 {option("nodes", &SlowCpuSettings::nodes,
                                         "The affected nodes, as selectors such as `worker-1` or `any 2 of workers`.")
                                      .must_be_given(),
                                  option("percent", &SlowCpuSettings::percent,
                                         "Processing time as a percentage of the normal time. 200 means half speed.")});
  return table;
}

class SlowCpu final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override {
    for (const std::string& text : settings_.nodes) check.selector("nodes", text);
    if (settings_.percent <= 100) check.mistake("percent", "`percent` must be greater than 100; 200 means half speed");
  }
  void start(Injection& injection) override {
    const std::vector<NodeId> nodes = choose_all(injection, settings_.nodes);
    spare_engine(injection, nodes);
    if (settings_.percent <= kHardlySlower) injection.harmless(0_s);
    for (NodeId node : nodes) injection.slow_cpu(node, settings_.percent);
  }

 private:
  /// Such machines are sold: an engine must work on them, too.
  static constexpr uint32_t kHardlySlower = 125;

  SlowCpuSettings settings_;
};

}  // namespace

FaultKind slow_cpu_kind() {
  return {"slow_cpu", "Slow down the CPU of nodes.", &slow_cpu_options(), "nodes", "for", [] {
            return std::unique_ptr<FaultEffect>(new SlowCpu());
          }};
}

}  // namespace wavetank::faults
