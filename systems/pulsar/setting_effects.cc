// Which failures depend on which setting of Pulsar.
#include "systems/advice/setting_effects.h"

#include "systems/pulsar/traits.h"

namespace wavetank::pulsar {

const systems::SettingEffects& setting_effects() {
  using enum systems::AppliedSettings::Nature;
  static constexpr systems::AppliedSettings kApplied[] = {
      {"pulsar.journal_sync pulsar.deduplication pulsar.auto_recovery", "crash", kGuarantee, "false true"},
      {"pulsar.write_quorum pulsar.ack_quorum", "crash", kGuarantee},
      {"pulsar.* client.* zookeeper.* cluster.*.count", "crash silent-machine"},
  };
  static constexpr systems::SettingEffects kEffects{.applied = kApplied};
  return kEffects;
}

}  // namespace wavetank::pulsar
