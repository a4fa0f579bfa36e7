// Which failures depend on which setting of Kafka's consumer.
#include "systems/advice/setting_effects.h"

#include "systems/kafka_consumer/traits.h"

namespace wavetank::kafka_consumer {

const systems::SettingEffects& setting_effects() {
  using enum systems::AppliedSettings::Nature;
  static constexpr systems::AppliedSettings kApplied[] = {
      {"consumer.commit", "crash", kGuarantee, "before_processing auto,after_processing transaction"},
      {"consumer.idempotence consumer.await_sends", "crash", kGuarantee, "false true"},
      {"consumer.auto_offset_store", "crash", kGuarantee, "true false"},
      {"consumer.isolation_level", "crash", kGuarantee, "read_uncommitted read_committed"},
      {"job.sources.*.offset_reset", "crash", kGuarantee, "latest,auto earliest,none"},
      {"consumer.session_timeout", "crash freeze"},
      {"consumer.transaction_timeout", "silent-machine freeze", kPenalty},
      {"consumer.max_poll_interval", "crash freeze", kLimit},
      {"consumer.static_membership consumer.group_protocol consumer.partition_assignment_strategy "
       "consumer.heartbeat_interval consumer.commit_on_revoke",
       "deploy crash"},
      {"consumer.linger", "crash", kPenalty},
      {"consumer.*", "crash"},
  };
  static constexpr systems::SettingEffects kEffects{.applied = kApplied,
                                                    .uses_kafka_clients = true,
                                                    .transactions_key = "consumer.commit",
                                                    .transactions_value = "transaction"};
  return kEffects;
}

}  // namespace wavetank::kafka_consumer
