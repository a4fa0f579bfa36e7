// The traits and the remedies of a plain Kafka consumer.
#include "systems/kafka_consumer/traits.h"

#include "systems/advice/stream_remedies.h"

namespace wavetank::kafka_consumer {
namespace {

constexpr systems::SettingRow kSearchedSettings[] = {
    systems::fixed(
        "job.*.lookup|job.*window|job.*join|job.*.running_aggregate|job.*.deduplicate|job.*.top_n|job.*.timeout",
        systems::kLacking),
    {"job.*.function.backoff_max", "500ms", 30},
    {"job.*.cost", "100us|2ms", 50},
    systems::with_job("job.*.function"),
    {"consumer.commit", "auto|before_processing|after_processing|transaction|transaction", 90},
    {"consumer.client", "librdkafka; consumer.auto_offset_store=false; consumer.idempotence=true", 30},
    systems::fixed("consumer.auto_offset_store|consumer.idempotence|consumer.isolation_level",
                   "the other value breaks the guarantee, as it does in Kafka"),
    {"consumer.aborted_input", "10%; consumer.isolation_level=read_committed"},
    {"consumer.blocking_call", "1ms"},
    {"consumer.revoke_time|consumer.assign_time", "200ms|1s"},
    {"consumer.auto_commit_interval", "500ms|2s", 60},
    {"consumer.group_protocol", "classic|consumer", 60},
    {"consumer.partition_assignment_strategy", "range|round_robin|cooperative_sticky|cooperative_sticky", 70},
    {"consumer.static_membership|consumer.commit_on_revoke|consumer.close_on_error", "true|false", 50},
    {"consumer.session_timeout", "6s; consumer.heartbeat_interval=1s|10s; consumer.heartbeat_interval=3s", 90},
    {"consumer.max_poll_interval|consumer.transaction_timeout", "15s|30s", 60},
    {"consumer.max_poll_records", "10|50", 40},
    {"consumer.handoff_queue", "20|200"},
    systems::fixed("consumer.framework", "a long consumer.max_poll_interval gives the same runs"),
    systems::fixed("consumer.concurrency", "further workers give the same groups"),
    {"consumer.restart_delay", "500ms|3s", 70},
};

constexpr const char* kOneMemberPerWorker = "each worker runs one consumer; use cluster.workers.count";

void add_remedies(systems::RemedyList& remedies) {
  if (remedies.phases_are_known()) systems::propose_for_group_member(remedies, "consumer");
  if (remedies.settings().text("consumer.commit") == "auto")
    remedies.attribute_to_timer(systems::Phase::kReplay, "consumer.auto_commit_interval", "twice as many commits");
}

}  // namespace

const systems::Traits& system_traits() {
  static const systems::Traits kTraits{
      .model = {.title = "Kafka's consumer",
                .deciding_keys = {{"consumer.session_timeout"}, {"consumer.max_poll_interval"}}},
      .real_keys = real_key_table(),
      .setting_effects = &setting_effects(),
      .fidelity = {{.model = "kafka-consumer",
                    .version = "confluent-kafka 2.16.2 and the Java client on Kafka 4.0.2",
                    .situations = "20 drawn plans",
                    .fitted = "the start-up time, CPU costs",
                    .not_compared =
                        "several brokers, the consumer protocol, databases, disk faults; pauses, broker and "
                        "network faults only in single plans",
                    .measured = "kill:worker"}},
      .stands_in_for = {{"kafka-connect",
                         "Kafka Connect is not modelled. kafka-consumer can stand in for the tasks of a sink "
                         "connector, without Connect's own rebalancing of tasks, but not for a source connector"}},
      .add_remedies = add_remedies,
      .searched_settings = kSearchedSettings,
      .searched_ratios = {{"consumer.session_timeout", 3, "consumer.heartbeat_interval"}},
      .stream = {.section = "consumer",
                 .ignored_keys = {{"cluster.coordinators", "", "the brokers coordinate the members"},
                                  {"cluster.stores", "", "this system has no snapshot store"},
                                  {"cluster.store_disk", "", "this system has no snapshot store"},
                                  {"cluster.object_store", "", "this system has no snapshot store"},
                                  {"cluster.workers.slots", "", kOneMemberPerWorker},
                                  {"job.sources.*.parallelism", "", kOneMemberPerWorker},
                                  {"job.operators.*.parallelism", "", kOneMemberPerWorker},
                                  {"job.sinks.*.parallelism", "", kOneMemberPerWorker},
                                  {"job.max_parallelism", "", "this system has no key groups"},
                                  {"job.sources.*.idle_timeout", "", "this system has no watermarks"}},
                 .uses_kafka_coordinators = true,
                 .partitions_by_key = true,
                 .startup_key = "consumer.startup"},
  };
  return kTraits;
}

}  // namespace wavetank::kafka_consumer
