// Which failures depend on which setting of Spark.
#include "systems/advice/setting_effects.h"

#include "systems/spark/traits.h"

namespace wavetank::spark {
namespace {

bool restarted_query(const systems::UnresolvedUse& use) { return use.run.counts.restarts > 0; }
bool below_rpc_time(const systems::UnresolvedUse& use) { return systems::may_be_shorter(use, 30_s, 1_s); }

}  // namespace

const systems::SettingEffects& setting_effects() {
  using enum systems::AppliedSettings::Nature;
  static constexpr systems::AppliedSettings kApplied[] = {
      {"spark.fail_on_data_loss", "crash", kGuarantee, "false true"},
      {"spark.supervise", "coordinator", kGuarantee, "false true"},
      {"spark.task_max_failures spark.stage_max_attempts spark.min_batches_to_retain", "crash", kLimit},
      {"spark.max_executor_failures", "crash", kLimit, "0"},
      {"spark.executor_failures_validity", "crash", kPenalty, "0s"},
      {"spark.network_timeout", "silent-machine freeze"},
      {"spark.heartbeat_interval", "silent-machine"},
      {"spark.timeout_check_interval", "silent-machine", kPenalty},
      {"spark.polling_delay spark.locality_wait", "crash", kPenalty},
      // A fetch is retried only if its executor dies between two stages, and deltas pile up over hours.
      {"spark.shuffle.max_retries spark.shuffle.retry_wait spark.state.*", "crash", kPenalty},
      {"spark.driver_timeout", "silent-coordinator", kPenalty},
      {"spark.cluster_manager spark.startup.driver spark.startup.first_batch", "coordinator"},
      {"spark.storage_timeout", "store", kLimit},
      {"spark.*", "crash"},
  };
  static constexpr systems::DormantSettings kDormant[] = {
      {"*restartpolicy* *onfailureretr* *onsubmissionfailureretr* spark.yarn.maxappattempts "
       "spark.yarn.am.attemptfailures* spark.deploy.recovery* spark.sql.streaming.stop*",
       systems::kWorkerLosses, restarted_query},
      {"*decommission*", systems::kAbruptWorkerLosses},
      {"spark.rpc.*timeout spark.files.fetchtimeout", systems::kWorkerExits, below_rpc_time},
      {"spark.executor.heartbeat.maxfailures spark.port.maxretries spark.kafka.*cache.timeout", systems::kWorkerLosses},
  };
  static constexpr systems::SettingEffects kEffects{.applied = kApplied, .dormant = kDormant};
  return kEffects;
}

}  // namespace wavetank::spark
