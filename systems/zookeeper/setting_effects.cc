// Which failures depend on which setting of ZooKeeper.
#include "systems/advice/setting_effects.h"

#include "systems/zookeeper/traits.h"

namespace wavetank::zookeeper {

const systems::SettingEffects& setting_effects() {
  using enum systems::AppliedSettings::Nature;
  static constexpr systems::AppliedSettings kApplied[] = {
      {"client.fencing", "coordinator", kGuarantee, "false true"},
      {"zookeeper.* client.* cluster.zookeepers.count", "coordinator silent-machine freeze"},
  };
  static constexpr systems::SettingEffects kEffects{.applied = kApplied};
  return kEffects;
}

}  // namespace wavetank::zookeeper
