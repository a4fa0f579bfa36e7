// The barrier engine stands for Flink under a Flink profile, and for no product otherwise.
#include "engine/flink/adapter/run/traits.h"

#include <fmt/format.h>

#include "base/ranges.h"
#include "engine/common/adapter/advice/setting_effects.h"
#include "engine/common/adapter/advice/settings.h"
#include "engine/common/adapter/keys/rows.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/flink/adapter/run/hazards.h"
#include "engine/flink/adapter/run/option_effects.h"
#include "engine/flink/adapter/search/job_generator.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/adapter/spec/pods.h"
#include "faults/deploy.h"
#include "harness/reader/defaults.h"

namespace wavetank::flink {
namespace {

constexpr adapter::SettingRow kSearchedSettings[] = {
    adapter::fixed("workload.columns", "each generated source has its own columns"),
    adapter::fixed("engine.restart.attempts|engine.restart.within|rescale*.attempts", adapter::kGivesUp),
    adapter::fixed("engine.checkpoint.sync_cost|engine.checkpoint.level_size|engine.checkpoint.compaction_cost|"
                   "engine.store.request_time",
                   "the Flink profiles set them"),
    {"cluster.replication",
     "kafka; cluster.brokers=3; cluster.replicas=3; cluster.min_in_sync=2|"
     "kafka; cluster.brokers=3; cluster.replicas=2; cluster.min_in_sync=1",
     25},
    // The job generator draws these too, and the search covers them in pairs.
    {"engine.protocol|engine.checkpoint.mode|engine.checkpoint.max_concurrent|engine.restart.scope|workload.bounded",
     "", 100},
    adapter::with_job(
        "cluster.brokers|cluster.coordinators|cluster.stores|cluster.workers.count|cluster.network.loss|"
        "engine.consensus|engine.transaction_timeout|engine.deployment|engine.checkpoint.timeout|engine.store|"
        "engine.heartbeat|engine.request.timeout|engine.request.delivery_timeout|engine.retention.time|"
        "engine.retention.size|engine.scheduler.mode|engine.channel.buffer|engine.costs.per_record"),
    {"cluster.workers.memory", "64KiB|1MiB"},
    {"engine.checkpoint.interval", "500ms|1s|2s"},
    {"engine.checkpoint.sync_time|engine.startup.snapshot", "20ms"},
    {"engine.checkpoint.async_cost", "1ns"},
    adapter::fixed("engine.checkpoint.observed|engine.checkpoint.turnover|engine.checkpoint.upload_time|"
                   "engine.checkpoint.upload_rate",
                   "they repeat what was measured on one real job"),
    {"engine.checkpoint.incremental|engine.local_recovery", "true", 35},
    {"engine.standby_workers", "1", 12},
    {"engine.startup.warmup_percent", "150"},
    {"engine.restart.multiplier_percent", "120|200"},
    {"engine.restart.strategy", "exponential|fixed"},
    {"engine.slots.request_timeout|engine.failover.lease", "5s|15s"},
    {"engine.scheduler.stabilization_timeout|engine.scheduler.cooldown|engine.scheduler.scale_up_delay", "1s|3s"},
    adapter::fixed("engine.kubernetes", "it times the faults of pods, which `explore` does not inject"),
    {"engine.failover.retry_period", "1s"},
    {"copies.count", "2", 5},
    {"copies.balance", "round_robin|least_busy|by_key", 50},
};

void refine_model(const adapter::ScenarioSettings& settings, adapter::Model& model) {
  const adapter::PipelineSpec& spec = adapter::pipeline_of(settings.scenario());
  const engine::EngineConfig& config = adapter::engine_of(settings.scenario());
  if (!config.models_flink()) return;
  model.title = "Flink";
  model.name = config.profile;
  model.is_product = true;
  model.version = settings.text("flink_version");
  if (model.version.empty() && config.profile == "flink-1.12") model.version = "1.12";
  model.set_in_job = settings.text("flink_set_in_job");
  model.role_names = {{"coordinator", "JobManager"}, {"worker", "TaskManager"}, {"store", "checkpoint storage"}};
  model.redeployed = {"coordinators", "workers"};
  model.redeploy_settings = {"flink_high_availability=enabled", "engine.slots.provider=on_demand"};
  model.deciding_keys.front().assumed = "Flink has no default";
  if (config.protocol == "unaligned") model.unmeasured.emplace_back("unaligned checkpoints");
  if (config.local_recovery) model.unmeasured.emplace_back("local recovery");
  if (!spec.rescale.empty() || settings.text("engine.scheduler.mode") != "default")
    model.unmeasured.emplace_back("rescaling");
}

adapter::ComparedSettings as_flink(const harness::Scenario& scenario, const adapter::IsGiven& is_given) {
  adapter::ComparedSettings settings;
  if (!adapter::engine_of(scenario).models_flink())
    settings.chosen.emplace_back("engine.profile=flink-2");
  else if (!is_given("engine.profile"))  // it may come from `system: flink`, which `compare` overrides
    settings.implied.push_back("engine.profile=" + adapter::engine_of(scenario).profile);
  if (adapter::engine_of(scenario).standby_workers != 0) settings.chosen.emplace_back("engine.standby_workers=0");
  return settings;
}

adapter::ComparedSettings without_standbys(const harness::Scenario& scenario, const adapter::IsGiven& /*is_given*/) {
  adapter::ComparedSettings settings{.implied = {"engine.profile=wavetank"}};
  if (adapter::engine_of(scenario).standby_workers != 0) settings.chosen.emplace_back("engine.standby_workers=0");
  return settings;
}

adapter::ComparedSettings with_standbys(const harness::Scenario& scenario, const adapter::IsGiven& /*is_given*/) {
  adapter::ComparedSettings settings{.implied = {"engine.profile=wavetank"}};
  const uint32_t workers = adapter::machines_of(scenario).workers.count;
  if (adapter::engine_of(scenario).standby_workers == 0)
    settings.chosen = {fmt::format("cluster.workers.count={}", 2 * workers),
                       fmt::format("engine.standby_workers={}", workers)};
  return settings;
}

/// The settings of Flink and the scenario keys that stand for them. A key that another one depends on comes first.
keys::Rows own_keys() {
  using enum keys::Form;
  using keys::only_with;
  using keys::set_as;
  constexpr std::string_view kExponential = "engine.restart.strategy=exponential";
  constexpr std::string_view kFixed = "engine.restart.strategy=fixed";
  constexpr std::string_view kFailureRate = "engine.restart.strategy=failure_rate";
  constexpr std::string_view kKubernetesLease = "engine.failover.service=kubernetes";
  constexpr std::string_view kAttempts = "2147483647=0 0>";
  return {
      {"engine.checkpoint.interval", "execution.checkpointing.interval", kTime, "0>"},
      {"engine.checkpoint.timeout", "execution.checkpointing.timeout", kTime},
      {"engine.checkpoint.min_pause", "execution.checkpointing.min-pause", kTime},
      {"engine.checkpoint.tolerable_failures", "execution.checkpointing.tolerable-failed-checkpoints", kCount},
      {"engine.checkpoint.max_concurrent", "execution.checkpointing.max-concurrent-checkpoints", kCount, "0>"},
      {"engine.checkpoint.mode", "execution.checkpointing.mode", kWord,
       "EXACTLY_ONCE=exactly_once AT_LEAST_ONCE=at_least_once"},
      {"engine.checkpoint.retained", "execution.checkpointing.num-retained", kCount, "0>",
       "state.checkpoints.num-retained", "1.20"},
      {"engine.checkpoint.incremental", "execution.checkpointing.incremental", kBoolean, "",
       "state.backend.incremental", "1.20"},
      {"engine.protocol", "execution.checkpointing.unaligned.enabled", kWord, "true=unaligned false=aligned",
       "execution.checkpointing.unaligned", "1.18"},
      only_with("engine.protocol=unaligned",
                {"engine.checkpoint.alignment_timeout", "execution.checkpointing.aligned-checkpoint-timeout", kTime, "",
                 "execution.checkpointing.alignment-timeout", "1.14"}),
      {"engine.local_recovery", "execution.state-recovery.from-local", kBoolean, "", "state.backend.local-recovery",
       "1.20"},
      {"engine.heartbeat.interval", "heartbeat.interval", kMillis, "0>"},
      {"engine.heartbeat.timeout", "heartbeat.timeout", kMillis, "0>"},
      {"engine.heartbeat.rpc_failures", "heartbeat.rpc-failure-threshold", kCount, "-1=1000000 0> <0"},
      {"engine.restart.scope", "jobmanager.execution.failover-strategy", kWord, "full=job region=region"},
      {"engine.restart.strategy", "restart-strategy.type", kWord,
       "fixed-delay=fixed exponential-delay=exponential failure-rate=failure_rate none=none fixeddelay>fixed "
       "exponentialdelay>exponential failurerate>failure_rate off>none disable>none false>none",
       "restart-strategy", "1.17"},
      only_with(kExponential, {"engine.restart.attempts",
                               "restart-strategy.exponential-delay.attempts-before-reset-backoff", kCount, kAttempts}),
      only_with(kExponential, {"engine.restart.initial", "restart-strategy.exponential-delay.initial-backoff", kTime}),
      only_with(kExponential, {"engine.restart.max", "restart-strategy.exponential-delay.max-backoff", kTime}),
      only_with(kExponential, {"engine.restart.multiplier_percent",
                               "restart-strategy.exponential-delay.backoff-multiplier", kFactor}),
      only_with(kExponential, {"engine.restart.jitter", "restart-strategy.exponential-delay.jitter-factor", kShare}),
      only_with(kExponential,
                {"engine.restart.reset_after", "restart-strategy.exponential-delay.reset-backoff-threshold", kTime}),
      only_with(kFixed, {"engine.restart.attempts", "restart-strategy.fixed-delay.attempts", kCount, kAttempts}),
      only_with(kFixed, {"engine.restart.initial", "restart-strategy.fixed-delay.delay", kTime}),
      only_with(kFailureRate, {"engine.restart.attempts", "restart-strategy.failure-rate.max-failures-per-interval",
                               kCount, kAttempts}),
      only_with(kFailureRate, {"engine.restart.within", "restart-strategy.failure-rate.failure-rate-interval", kTime}),
      only_with(kFailureRate, {"engine.restart.initial", "restart-strategy.failure-rate.delay", kTime}),
      {"engine.channel.buffer_timeout", "execution.buffer-timeout.interval", kTime, "0> -1>",
       "execution.buffer-timeout", "1.18"},
      {"engine.channel.buffer", "taskmanager.memory.segment-size", kBytes},
      {"engine.watermark_interval", "pipeline.auto-watermark-interval", kTime, "0>"},
      {"engine.load_balance", "taskmanager.load-balance.mode", kWord,
       "SLOTS=slots NONE=none true>slots false>none TASKS> MIN_RESOURCES>", "cluster.evenly-spread-out-slots"},
      {"engine.slots.request_timeout", "slot.request.timeout", kMillis, "0> <0s"},
      only_with(kKubernetesLease,
                {"engine.failover.lease", "high-availability.kubernetes.leader-election.lease-duration", kTime}),
      only_with("engine.failover.service=zookeeper",
                {"engine.failover.lease", "high-availability.zookeeper.client.session-timeout", kMillis}),
      only_with(kKubernetesLease, {"engine.failover.retry_period",
                                   "high-availability.kubernetes.leader-election.retry-period", kTime, "0>"}),
      {"engine.kubernetes.restart_failed", "kubernetes.operator.job.restart.failed", kBoolean},
      {"engine.kubernetes.reconcile_interval", "kubernetes.operator.reconcile.interval", kTime},
      {"cluster.workers.slots", "taskmanager.numberOfTaskSlots", kCount},
      {"job.sources.*.parallelism", "parallelism.default", kCount, "0> <0"},
      {"job.sources.*.idle_timeout", "table.exec.source.idle-timeout", kTime},
      {"job.max_parallelism", "pipeline.max-parallelism", kCount, "-1=0"},
      set_as("# Kafka sink: transaction.timeout.ms={}",
             {"engine.transaction_timeout", "transaction.timeout.ms", kMillis}),
  };
}

std::vector<keys::Supplement> flink_supplements() {
  return {
      {"job.sinks.*.mode=transactional",
       "# KafkaSink: setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE) and setTransactionalIdPrefix(\u2026)"},
      {"job.sinks.*.mode=transactional",
       "# SQL: 'sink.delivery-guarantee' = 'exactly-once' and 'sink.transactional-id-prefix', without 'sink.semantic'"},
      {"job.sinks.*.mode=transactional", "# Readers of the output: isolation.level=read_committed"},
      {"engine.failover.lease", "# On Kubernetes, keep leader-election.renew-deadline at or below the lease duration."},
  };
}

bool restarted_job(const adapter::UnresolvedUse& use) { return use.run.counts.restarts > 0; }

bool deploys_with_savepoint(const adapter::UnresolvedUse& use) {
  return deploys_in_mode(faults::kSavepointUpgrade, use.settings.scenario());
}
bool deploys_last_state(const adapter::UnresolvedUse& use) {
  return deploys_in_mode(faults::kLastStateUpgrade, use.settings.scenario());
}
bool deploys_with_state(const adapter::UnresolvedUse& use) {
  return deploys_with_savepoint(use) || deploys_last_state(use);
}

/// The operator's health check then replaces the cluster.
bool reached_restart_threshold(const adapter::UnresolvedUse& use) {
  uint64_t threshold = 0;
  return restarted_job(use) && (!parse_option(use.value, threshold) || use.run.counts.restarts >= threshold);
}

/// The pending commits of some connectors expire after ten minutes.
bool had_long_recovery(const adapter::UnresolvedUse& use) {
  return ranges::any_of(use.run.episodes, [](const faults::Recovery& episode) { return episode.total() > 5_min; });
}

/// The scenario may have got its scheduler after the import.
bool lacks_reactive_mode(const adapter::UnresolvedUse& use) {
  return use.settings.text("engine.scheduler.mode") != "reactive";
}
bool lacks_adaptive_mode(const adapter::UnresolvedUse& use) {
  return use.settings.text("engine.scheduler.mode") == "default";
}

/// Which failures depend on which setting of Flink.
const adapter::SettingEffects& setting_effects() {
  using enum adapter::AppliedSettings::Nature;
  static constexpr adapter::AppliedSettings kApplied[] = {
      {"engine.checkpoint.mode", "crash", kGuarantee, "at_least_once exactly_once"},
      {"flink_high_availability", "coordinator", kGuarantee, "disabled unknown enabled", kFlinkHighAvailability.name},
      {"flink_checkpoints_in_pod", "", kGuarantee, "true false", kFlinkPodCheckpoints.name},
      {"engine.restart.strategy", "crash", kGuarantee, "none fixed,failure_rate,exponential"},
      {"engine.restart.attempts", "crash", kLimit, "0"},
      {"engine.restart.max engine.restart.multiplier_percent engine.restart.reset_after engine.restart.within", "crash",
       kPenalty},
      {"engine.checkpoint.timeout engine.checkpoint.tolerable_failures", "store", kLimit},
      {"engine.transaction_timeout engine.slots.request_timeout", "silent-machine", kLimit, "0s"},
      {"engine.heartbeat.timeout", "silent-machine freeze"},
      {"engine.heartbeat.*", "crash silent-machine"},
      {"engine.watermark_interval engine.channel.buffer_timeout", "crash", kPenalty},
      {"flink_autoscaler_window", "", kLimit},
      {"engine.failover.*", "coordinator"},
      {"engine.kubernetes.upgrade_mode", "deploy"},
      {"engine.kubernetes.restart_failed", "crash", kGuarantee, "false true"},
      {"engine.kubernetes.node_timeout engine.kubernetes.toleration", "silent-machine silent-coordinator", kPenalty},
      {"engine.kubernetes.worker_toleration", "silent-machine", kPenalty},
      {"engine.kubernetes.*", "crash silent-machine deploy"},
      {"engine.profile engine.protocol engine.checkpoint.* engine.restart.* engine.slots.* engine.scheduler.* "
       "engine.local_recovery engine.load_balance engine.channel.buffer* engine.channel.credits "
       "",
       "crash"},
  };
  static constexpr adapter::DormantSettings kDormant[] = {
      {"high.availability.*timeout high.availability.*deadline high.availability.*duration", adapter::kWorkerLosses,
       adapter::below_seconds<5>},
      {"high.availability.* job.result.store.* cleanup.strategy.*", adapter::kWorkerLosses},
      {"akka.*timeout pekko.*timeout", adapter::kWorkerExits, adapter::below_seconds<10>},
      {"task.cancellation.timeout taskmanager.registration.timeout resourcemanager.job.timeout", adapter::kWorkerExits,
       adapter::below_seconds<30>},
      {"s3*timeout fs.*timeout gs.*timeout presto.s3.*timeout", adapter::kLossesBesideStore, adapter::below_seconds<5>},
      {"s3*retr* s3*attempts* fs.*retr* fs.*attempts* gs.retry.* presto.s3.*retr*", adapter::kLossesBesideStore},
      {"restart.strategy* jobmanager.execution.failover.strategy slot.idle.timeout resourcemanager.taskmanager.timeout",
       "*:broker", restarted_job},
      {"scheduler.mode", "*", lacks_reactive_mode},
      {"jobmanager.scheduler", "*", lacks_adaptive_mode},
      {"job.upgrademode", "*:worker *:broker *:store kill:* power_off:* pause:* partition:*"},
      {"kubernetes.operator.job.drain.on.savepoint.deletion "
       "kubernetes.operator.job.upgrade.last.state.fallback.enabled",
       "*", deploys_with_savepoint},
      {"kubernetes.operator.job.upgrade.last.state.max.allowed.checkpoint.age", "*", deploys_last_state},
      {"kubernetes.operator.deployment.readiness.timeout", "*", deploys_with_state},
      {"kubernetes.operator.cluster.health.check.restarts.threshold", "*", reached_restart_threshold},
      {"*.connector", "*", had_long_recovery},
      // The autoscaler itself is an unresolved setting, if it is enabled.
      {"job.autoscaler.restart.* jobmanager.execution.attempts.history.size", "*"},
  };
  static constexpr adapter::SettingEffects kEffects{.applied = kApplied, .dormant = kDormant, .bound = bound_of_option};
  return kEffects;
}

bool assumes_transaction_timeout(const harness::Scenario& scenario) {
  return harness::has_production_default(scenario, "engine.transaction_timeout") &&
         engine::has_kafka_transactions(adapter::job_of(scenario).vertices);
}

std::vector<adapter::AssumedKey> assumed_keys() {
  using Matters = adapter::AssumedKey::Matters;
  std::vector<adapter::AssumedKey> keys = assumed_kubernetes_keys();
  keys.push_back({"cluster.workers.memory", "{} of memory per worker", Matters::kRarely, "", "unlimited memory"});
  keys.push_back({"flink_state_backend", "RocksDB as the state backend", Matters::kWithState});
  keys.push_back({.key = "engine.transaction_timeout",
                  .description = "a transaction timeout of {}",
                  .used_by = assumes_transaction_timeout});
  return keys;
}

}  // namespace

const adapter::Traits& system_traits() {
  static const adapter::Traits kTraits{
      .model = {.title = "the `barrier` engine",
                .is_product = false,
                .deciding_keys = {{"engine.checkpoint.interval"},
                                  {"engine.heartbeat.interval"},
                                  {"engine.heartbeat.timeout"},
                                  {"engine.startup.process"}}},
      .refine_model = refine_model,
      .hazards = flink_hazards,
      .deploy_hazards = flink_deploy_hazards,
      .real_keys = {"barrier", "Flink", "{}: {}", keys::joined({own_keys(), keys::pod_keys()}), flink_supplements()},
      .setting_effects = &setting_effects(),
      .fidelity =
          {{.model = "flink-2",
            .version = "Flink 2.0.2 and Flink 2.1.1",
            .situations =
                "16 worker kills, 2 worker pauses, 5 job outcomes, 20 drawn plans, 7 worker partitions, 3 delays, "
                "16 usual failures, 1 savepoint, 3 JobManager failovers, 1 expired transaction",
            .fitted = "start-up times, the stall per checkpoint",
            .not_compared =
                "Kubernetes, large savepoints, disk faults, rescaling, unaligned checkpoints, delays between workers; "
                "broker faults only in single plans",
            // A duplicate needs no measurement, because TCP discards it.
            .measured =
                "kill:worker pause:worker power_off:worker stop:worker replace:worker partition:worker delay:node "
                "duplicate:node kill:coordinator"},
           {.model = "flink-1.12",
            .version = "Flink 1.12",
            .situations = "24 published worker kills",
            .fitted = "each job's capacity",
            .not_compared = "other faults, other checkpoint intervals than 60 s, the output",
            .measured = "kill:worker duplicate:node"},
           {.model = "barrier", .not_compared = "it is Wavetank's own design"}},
      .alias = "flink",
      .add_remedies = add_remedies,
      .searched_settings = kSearchedSettings,
      .generate_job = [](uint64_t seed) { return generate_job(seed); },
      .stream = {.elects_coordinator = true,
                 .reads_wall_clocks = false,
                 .startup_key = "engine.startup.process",
                 .compared = {{"flink", true, as_flink},
                              {"barrier", false, without_standbys},
                              {"active-passive", false, with_standbys}}},
      .assumed_keys = assumed_keys(),
  };
  return kTraits;
}

}  // namespace wavetank::flink
