// Which failures depend on which setting of Storm.
#include "systems/advice/setting_effects.h"

#include "systems/storm/traits.h"

namespace wavetank::storm {

const systems::SettingEffects& setting_effects() {
  using enum systems::AppliedSettings::Nature;
  static constexpr systems::AppliedSettings kApplied[] = {
      {"storm.acking", "crash", kGuarantee, "false true"},
      {"storm.state.provider", "crash", kGuarantee, "memory redis"},
      {"storm.message_timeout", "crash freeze"},
      {"storm.nimbus.task_timeout", "silent-machine freeze"},
      {"storm.nimbus.* storm.worker.refresh_interval", "silent-machine", kPenalty},
      {"storm.watermark_interval", "crash", kPenalty},
      {"storm.*", "crash"},
  };
  static constexpr systems::SettingEffects kEffects{.applied = kApplied};
  return kEffects;
}

}  // namespace wavetank::storm
