// slow_cpu: everything a node computes takes longer.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

struct SlowCpuSettings : NodeMatch {
  uint32_t percent = 200;
};

class SlowCpu final : public EffectOn<SlowCpuSettings> {
 public:
  void check(SettingsCheck& check) const override {
    settings_.check(check);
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
};

}  // namespace

FaultKind slow_cpu_kind() {
  static const OptionTable options(
      "slow_cpu", {nodes_option<SlowCpuSettings>(),
                   option("percent", &SlowCpuSettings::percent,
                          "Processing time as a percentage of the normal time. 200 means half speed.")});
  return {"slow_cpu", "Slow down the CPU of nodes.", &options, "nodes", "for", make_effect<SlowCpu>};
}

}  // namespace wavetank::faults
