// Which failures depend on which setting of Flink.
#include "systems/advice/setting_effects.h"

#include "systems/advice/settings.h"
#include "systems/barrier/traits.h"

namespace wavetank::barrier {
namespace {

bool restarted_job(const systems::UnresolvedUse& use) { return use.run.counts.restarts > 0; }

/// The scenario may have got its scheduler after the import.
bool lacks_reactive_mode(const systems::UnresolvedUse& use) {
  return use.settings.text("engine.scheduler.mode") != "reactive";
}
bool lacks_adaptive_mode(const systems::UnresolvedUse& use) {
  return use.settings.text("engine.scheduler.mode") == "default";
}

}  // namespace

const systems::SettingEffects& setting_effects() {
  using enum systems::AppliedSettings::Nature;
  static constexpr systems::AppliedSettings kApplied[] = {
      {"engine.checkpoint.mode", "crash", kGuarantee, "at_least_once exactly_once"},
      {"flink_high_availability", "coordinator", kGuarantee, "disabled unknown enabled"},
      {"engine.restart.strategy", "crash", kGuarantee, "none fixed,failure_rate,exponential"},
      {"engine.restart.attempts", "crash", kLimit, "0"},
      {"engine.restart.max engine.restart.multiplier_percent engine.restart.reset_after engine.restart.within", "crash",
       kPenalty},
      {"engine.checkpoint.timeout engine.checkpoint.tolerable_failures", "store", kLimit},
      {"engine.transaction_timeout engine.slots.request_timeout", "silent-machine", kLimit, "0s"},
      {"engine.heartbeat.timeout", "silent-machine freeze"},
      {"engine.heartbeat.*", "crash silent-machine"},
      {"engine.watermark_interval engine.channel.buffer_timeout", "crash", kPenalty},
      // The import warns of these, because the files do not settle them.
      {"not_simulated:*no?checkpoint?folder* not_simulated:*upgradeMode?is*", ""},
      {"engine.failover.*", "coordinator"},
      {"engine.profile engine.protocol engine.checkpoint.* engine.restart.* engine.slots.* engine.scheduler.* "
       "engine.local_recovery engine.load_balance engine.channel.buffer* engine.channel.credits "
       "",
       "crash"},
  };
  static constexpr systems::DormantSettings kDormant[] = {
      {"high.availability.*timeout high.availability.*deadline high.availability.*duration", systems::kWorkerLosses,
       systems::below_seconds<5>},
      {"high.availability.* job.result.store.* cleanup.strategy.*", systems::kWorkerLosses},
      {"akka.*timeout pekko.*timeout", systems::kWorkerExits, systems::below_seconds<10>},
      {"task.cancellation.timeout taskmanager.registration.timeout resourcemanager.job.timeout", systems::kWorkerExits,
       systems::below_seconds<30>},
      {"s3*timeout fs.*timeout gs.*timeout presto.s3.*timeout", systems::kWorkerLosses, systems::below_seconds<5>},
      {"s3*retr* s3*attempts* fs.*retr* fs.*attempts* gs.retry.* presto.s3.*retr*", systems::kWorkerLosses},
      {"restart.strategy* jobmanager.execution.failover.strategy slot.idle.timeout resourcemanager.taskmanager.timeout",
       "*:broker", restarted_job},
      {"scheduler.mode", "*", lacks_reactive_mode},
      {"jobmanager.scheduler", "*", lacks_adaptive_mode},
      {"job.upgrademode", "*:worker *:broker *:store kill:* power_off:* pause:* partition:*"},
      // The autoscaler itself is an unresolved setting, if it is enabled.
      {"job.autoscaler.restart.* jobmanager.execution.attempts.history.size", "*"},
  };
  static constexpr systems::SettingEffects kEffects{.applied = kApplied, .dormant = kDormant};
  return kEffects;
}

}  // namespace wavetank::barrier
