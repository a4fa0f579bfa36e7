// Which failures depend on which setting of Celery.
#include "systems/advice/setting_effects.h"

#include "systems/advice/settings.h"
#include "systems/celery/traits.h"

namespace wavetank::celery {
namespace {

/// A worker polls Redis with a call that blocks for a second.
bool below_reply_time(const systems::UnresolvedUse& use) { return systems::may_be_shorter(use, 2_s, 1_s); }

bool has_failing_calls(const systems::UnresolvedUse& use) {
  return use.settings.get<Probability>("celery.service.errors").ppb != 0 ||
         use.settings.text("celery.service.latency") != "0s";
}

}  // namespace

const systems::SettingEffects& setting_effects() {
  using enum systems::AppliedSettings::Nature;
  static constexpr systems::AppliedSettings kApplied[] = {
      {"celery.acks_late celery.reject_on_worker_lost celery.task.idempotency_key cluster.workers.supervised", "crash",
       kGuarantee, "false true"},
      {"celery.confirm_publish celery.broker.dead_letter", "broker", kGuarantee, "false true"},
      {"celery.broker.queue", "broker", kGuarantee, "classic quorum"},
      {"celery.broker.append_fsync", "silent-broker", kGuarantee, "everysec always"},
      {"celery.publish_retries celery.connection_max_retries", "broker", kLimit},
      {"celery.cancel_on_connection_loss", "broker"},
      {"celery.broker.transport", "crash broker"},
      {"celery.heartbeat", "silent-machine freeze"},
      {"celery.broker.consumer_timeout celery.broker.delivery_limit", "crash", kLimit},
      {"celery.task.max_retries", "service", kLimit},
      {"celery.task.retry_* celery.acks_on_failure celery.service.*", "service"},
      {"celery.* cluster.workers.concurrency", "crash"},
  };
  static constexpr systems::DormantSettings kDormant[] = {
      {"*broker.connection.timeout *socket.timeout *socket.connect.timeout", systems::kWorkerLosses, below_reply_time},
      {"*broker.connection.retry *broker.channel.error.retry *broker.failover.strategy *task.publish.retry* "
       "*default.delivery.mode *broker.transport.options.*retr* *redis.retry.on.timeout",
       systems::kWorkerLosses},
      {"*broker.heartbeat", systems::kWorkerExits},
      {"*soft.shutdown* remap.sigterm", systems::kAbruptWorkerLosses},
      {"*task.default.retry.delay *task.max.retries *task.retry.*", systems::kWorkerLosses, has_failing_calls},
  };
  static constexpr systems::SettingEffects kEffects{.applied = kApplied, .dormant = kDormant};
  return kEffects;
}

}  // namespace wavetank::celery
