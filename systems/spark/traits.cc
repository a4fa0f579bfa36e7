// The traits and the remedies of Spark.
#include "systems/spark/traits.h"

#include "systems/advice/stream_remedies.h"

namespace wavetank::spark {
namespace {

constexpr systems::SettingRow kSearchedSettings[] = {
    systems::fixed("job.*.top_n|job.*.NAME.timeout|job.*.temporal_join|job.*.join.ttl", systems::kLacking),
    systems::fixed("spark.supervise", systems::kGivesUp),
    {"cluster.workers.memory", "1GiB"},
    {"spark.trigger", "0s|1s|1s|2s|3s", 95},
    systems::fixed("spark.observed_batch_time", "it changes only a caveat"),
    {"spark.polling_delay", "100ms", 80},
    {"spark.max_offsets_per_trigger", "400|1000", 40},
    {"spark.min_batches_to_retain", "2|3|5", 75},
    {"spark.state.min_deltas_for_snapshot", "1|1|2|5", 90},
    {"spark.state.maintenance_interval|spark.timeout_check_interval", "500ms|1s|4s", 90},
    {"spark.network_timeout", "4s|10s", 95},
    {"spark.storage_timeout|spark.driver_timeout", "5s|15s", 70},
    {"spark.startup|spark.shuffle.retry_wait", "200ms|1s", 90},
    {"spark.no_data_batches", "false", 15},
    {"spark.max_executor_failures", "20"},
};

void propose_shorter_network_timeout(systems::RemedyList& remedies) {
  const Duration detect = remedies.episode().phases.detect;
  const auto timeout = remedies.settings().get<Duration>("spark.network_timeout");
  if (!remedies.phases_are_known() || remedies.worker_loss() == nullptr || detect * 2 <= timeout ||
      timeout <= remedies.settings().get<Duration>("spark.heartbeat_interval") * 4)
    return;
  scenarios::Remedy& remedy = systems::propose_earlier_detection(remedies, detect / 2, "network timeout");
  remedies.halve(remedy, "spark.network_timeout");
  remedies.halve(remedy, "spark.timeout_check_interval");
  remedies.attribute(systems::Phase::kDetect, remedies.settings().quoted("spark.network_timeout"));
}

void add_remedies(systems::RemedyList& remedies) {
  using systems::Phase;
  systems::propose_later_watermark(remedies);
  if (remedies.hit("coordinator")) {
    remedies.attribute(Phase::kDetect, "the time until a new driver started");
    remedies.attribute(Phase::kRestart, remedies.settings().quoted("spark.startup.driver"));
  } else {
    propose_shorter_network_timeout(remedies);
  }
  systems::propose_faster_download(remedies);
  for (const Phase phase : {Phase::kReplay, Phase::kCatchUp})
    remedies.attribute_to_timer(phase, "spark.trigger", "twice as many batches and state files");
}

}  // namespace

const systems::Traits& system_traits() {
  static const systems::Traits kTraits{
      .model = {.title = "Spark",
                .role_names = {{"worker", "executor"}, {"coordinator", "driver"}},
                .deciding_keys = {{"spark.trigger", "", "0s (batches run back to back)"},
                                  {"spark.network_timeout"},
                                  {"spark.batch_overhead", "an estimate"},
                                  {"spark.startup.executor", "an estimate"}},
                .transactional_sink = "a table such as Delta Lake (Spark cannot write to Kafka exactly once)",
                .redeployed = {"coordinators", "workers"},
                .redeploy_settings = {"spark.supervise=true"}},
      .real_keys = real_key_table(),
      .setting_effects = &setting_effects(),
      .fidelity = {{.model = "spark",
                    .version = "Spark 4.0.0",
                    .situations = "3 driver kills",
                    .fitted = "start-up times, batch durations",
                    .not_compared = "executor loss, broker failures, network and disk faults",
                    .measured = "kill:coordinator"}},
      .cautions = {{"spark.shuffle.partitions",
                    "# An existing checkpoint keeps its own number of shuffle partitions; use a new location."}},
      .add_remedies = add_remedies,
      .searched_settings = kSearchedSettings,
      .searched_ratios = {{"spark.network_timeout", 4, "spark.heartbeat_interval"},
                          {"spark.network_timeout", 1, "spark.timeout_check_interval"}},
      .stream = {.section = "spark",
                 .ignored_keys = {{"cluster.workers.slots", "",
                                   "an executor runs one task per core; use cluster.workers.cores"},
                                  {"job.max_parallelism", "", "this system has no key groups"},
                                  {"job.sources.*.idle_timeout", "", "this system has no idleness detection"},
                                  {"job.sources.*.offset_reset", "",
                                   "Spark manages its own offsets; use spark.fail_on_data_loss"},
                                  {"job.sources.*.discovery_interval", "", "each batch or round reads all partitions"},
                                  {"job.sinks.*.parallelism", "", "a sink runs in the tasks of its input"}},
                 .roles_without_cpu_time = {"store"},
                 .discovers_partitions = false,
                 .startup_key = "spark.startup.executor",
                 .compared = {{"spark"}}},
  };
  return kTraits;
}

}  // namespace wavetank::spark
