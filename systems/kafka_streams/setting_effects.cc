// Which failures depend on which setting of Kafka Streams.
#include "systems/advice/setting_effects.h"

#include "systems/kafka_streams/traits.h"

namespace wavetank::kafka_streams {

const systems::SettingEffects& setting_effects() {
  using enum systems::AppliedSettings::Nature;
  static constexpr systems::AppliedSettings kApplied[] = {
      {"streams.processing_guarantee", "crash", kGuarantee, "at_least_once exactly_once_v2"},
      {"streams.session_timeout", "crash freeze"},
      {"streams.transaction_timeout", "silent-machine freeze", kPenalty},
      {"streams.max_poll_interval", "crash freeze", kLimit},
      {"streams.task_timeout", "silent-broker", kLimit},
      {"streams.static_membership streams.leave_on_close", "deploy crash"},
      {"streams.standbys streams.acceptable_recovery_lag streams.max_warmups", "spot-reclaim deploy"},
      {"streams.probing_interval", "spot-reclaim", kPenalty},
      {"faults.*.rolling_deploy.disk", "", kLimit, "keep"},
      {"streams.linger", "crash", kPenalty},
      {"streams.*", "crash"},
  };
  static constexpr systems::SettingEffects kEffects{.applied = kApplied,
                                                    .uses_kafka_clients = true,
                                                    .transactions_key = "streams.processing_guarantee",
                                                    .transactions_value = "exactly_once_v2"};
  return kEffects;
}

}  // namespace wavetank::kafka_streams
