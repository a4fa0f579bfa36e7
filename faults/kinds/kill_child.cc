// kill_child: a child process dies, as by the OOM killer, while its parent keeps running.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

struct KillChildSettings : NodeMatch {
  uint32_t count = 1;
};

class KillChild final : public EffectOn<KillChildSettings> {
 public:
  void check(SettingsCheck& check) const override {
    settings_.check(check);
    if (settings_.count == 0) check.mistake("count", "`count` must be at least 1");
  }
  void start(Injection& injection) override {
    for (const NodeId node : choose_all(injection, settings_.nodes)) {
      if (!injection.roster().role_of(node).child_processes) continue;
      for (uint32_t killed = 0; killed < settings_.count; ++killed) {
        const std::vector<ActorId> children = injection.cluster().children(node);
        if (children.empty()) break;
        injection.cluster().kill_child(node, children[injection.random().below(children.size())]);
        injection.touched();
      }
    }
  }
};

}  // namespace

FaultKind kill_child_kind() {
  static const OptionTable options(
      "kill_child", {nodes_option<KillChildSettings>(),
                     option("count", &KillChildSettings::count, "How many children of each node are killed.")});
  return {
      "kill_child", "Kill a random child process of each node, busy or idle. Its parent is notified and keeps running.",
      &options,     "nodes",
      "",           make_effect<KillChild>};
}

}  // namespace wavetank::faults
