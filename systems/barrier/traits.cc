// The barrier engine stands for Flink under a Flink profile, and for no product otherwise.
#include "systems/barrier/traits.h"

#include <fmt/format.h>

#include "systems/advice/settings.h"
#include "systems/barrier/search/job_generator.h"
#include "systems/pipeline/machines.h"

namespace wavetank::barrier {
namespace {

constexpr systems::SettingRow kSearchedSettings[] = {
    systems::fixed("workload.columns", "each generated source has its own columns"),
    systems::fixed("engine.restart.attempts|engine.restart.within|rescale*.attempts", systems::kGivesUp),
    {"cluster.replication",
     "kafka; cluster.brokers=3; cluster.replicas=3; cluster.min_in_sync=2|"
     "kafka; cluster.brokers=3; cluster.replicas=2; cluster.min_in_sync=1",
     25},
    // The job generator draws these too, and the search covers them in pairs.
    {"engine.protocol|engine.checkpoint.mode|engine.checkpoint.max_concurrent|engine.restart.scope|workload.bounded",
     "", 100},
    systems::with_job(
        "cluster.brokers|cluster.coordinators|cluster.stores|cluster.workers.count|cluster.network.loss|"
        "engine.consensus|engine.transaction_timeout|engine.deployment|engine.checkpoint.timeout|engine.store|"
        "engine.heartbeat|engine.request.timeout|engine.request.delivery_timeout|engine.retention.time|"
        "engine.retention.size|engine.scheduler.mode|engine.channel.buffer|engine.costs.per_record"),
    {"cluster.workers.memory", "64KiB|1MiB"},
    {"engine.checkpoint.interval", "500ms|1s|2s"},
    {"engine.checkpoint.sync_time|engine.startup.snapshot", "20ms"},
    {"engine.checkpoint.async_cost", "1ns"},
    {"engine.checkpoint.incremental|engine.local_recovery", "true", 35},
    {"engine.standby_workers", "1", 12},
    {"engine.startup.warmup_percent", "150"},
    {"engine.restart.multiplier_percent", "120|200"},
    {"engine.restart.strategy", "exponential|fixed"},
    {"engine.slots.request_timeout|engine.failover.lease", "5s|15s"},
    {"engine.scheduler.stabilization_timeout|engine.scheduler.cooldown|engine.scheduler.scale_up_delay", "1s|3s"},
    {"copies.count", "2", 5},
    {"copies.balance", "round_robin|least_busy|by_key", 50},
};

void refine_model(const systems::ScenarioSettings& settings, systems::Model& model) {
  const pipeline::PipelineSpec& spec = pipeline::pipeline_of(settings.scenario());
  const engine::EngineConfig& config = pipeline::engine_of(settings.scenario());
  if (!config.models_flink()) return;
  model.title = "Flink";
  model.name = config.profile;
  model.is_product = true;
  model.version = settings.text("flink_version");
  if (model.version.empty() && config.profile == "flink-1.12") model.version = "1.12";
  model.set_in_job = settings.text("flink_set_in_job");
  model.role_names = {{"coordinator", "JobManager"}};
  model.redeployed = {"coordinators", "workers"};
  model.redeploy_settings = {"flink_high_availability=enabled", "engine.failover.lease=0s",
                             "engine.slots.provider=on_demand"};
  model.deciding_keys.front().assumed = "Flink has no default";
  if (config.protocol == "unaligned") model.unmeasured.emplace_back("unaligned checkpoints");
  if (config.local_recovery) model.unmeasured.emplace_back("local recovery");
  if (!spec.rescale.empty() || settings.text("engine.scheduler.mode") != "default")
    model.unmeasured.emplace_back("rescaling");
}

systems::ComparedSettings as_flink(const scenarios::Scenario& scenario, const systems::IsGiven& is_given) {
  systems::ComparedSettings settings;
  if (!pipeline::engine_of(scenario).models_flink())
    settings.chosen.emplace_back("engine.profile=flink-2");
  else if (!is_given("engine.profile"))  // it may come from `system: flink`, which `compare` overrides
    settings.implied.push_back("engine.profile=" + pipeline::engine_of(scenario).profile);
  if (pipeline::engine_of(scenario).standby_workers != 0) settings.chosen.emplace_back("engine.standby_workers=0");
  return settings;
}

systems::ComparedSettings without_standbys(const scenarios::Scenario& scenario, const systems::IsGiven& /*is_given*/) {
  systems::ComparedSettings settings{.implied = {"engine.profile=wavetank"}};
  if (pipeline::engine_of(scenario).standby_workers != 0) settings.chosen.emplace_back("engine.standby_workers=0");
  return settings;
}

systems::ComparedSettings with_standbys(const scenarios::Scenario& scenario, const systems::IsGiven& /*is_given*/) {
  systems::ComparedSettings settings{.implied = {"engine.profile=wavetank"}};
  const uint32_t workers = pipeline::machines_of(scenario).workers.count;
  if (pipeline::engine_of(scenario).standby_workers == 0)
    settings.chosen = {fmt::format("cluster.workers.count={}", 2 * workers),
                       fmt::format("engine.standby_workers={}", workers)};
  return settings;
}

}  // namespace

const systems::Traits& system_traits() {
  static const systems::Traits kTraits{
      .model = {.title = "the `barrier` engine",
                .is_product = false,
                .deciding_keys = {{"engine.checkpoint.interval"},
                                  {"engine.heartbeat.interval"},
                                  {"engine.heartbeat.timeout"},
                                  {"engine.startup.process"}}},
      .refine_model = refine_model,
      .real_keys = real_key_table(),
      .setting_effects = &setting_effects(),
      .fidelity = {{.model = "flink-2",
                    .version = "Flink 2.0.2",
                    .situations = "16 worker kills, 2 worker pauses, 5 job outcomes, 10 drawn plans",
                    .fitted = "start-up times, the stall per checkpoint",
                    .not_compared =
                        "JobManager failures, disk faults, rescaling, unaligned checkpoints; broker and network faults "
                        "only in single plans",
                    .measured = "kill:worker pause:worker"},
                   {.model = "flink-1.12",
                    .version = "Flink 1.12",
                    .situations = "24 published worker kills",
                    .fitted = "each job's capacity",
                    .not_compared = "other faults, other checkpoint intervals than 60 s, the output",
                    .measured = "kill:worker"},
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
  };
  return kTraits;
}

}  // namespace wavetank::barrier
