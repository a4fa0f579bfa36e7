// Values are ones that an operator could run. Short timeouts are frequent, so that faults outlast them, and so are safe
// settings, because a loss that a setting explains can hide a bug.
#include "systems/search/setting_tables.h"

#include <span>
#include <sstream>
#include <string>
#include <vector>

namespace wavetank::systems {
namespace {

/// A SettingRule for each of `keys`. Keys and values are separated by |.
struct Row {
  const char* keys;
  const char* values;
  uint32_t percent = 0;
  const char* reason = "";
};

constexpr Row fixed(const char* keys, const char* reason) { return {keys, "", 0, reason}; }
/// The job generator draws these, together with what they depend on.
constexpr Row with_job(const char* keys) { return {keys, ""}; }

constexpr const char* kLacking = "this system does not have it";
constexpr const char* kGivesUp = "random faults would end the job permanently";

constexpr Row kPipeline[] = {
    fixed("scale|start|job.state|job.busy|job.operators.NAME.state|workload.record_size",
          "it describes a job of production size; generated jobs are small"),
    fixed("flink_version|flink_set_in_job", "it changes only the advice"),
    fixed("workload.file|workload.format|workload.key|workload.time|workload.value|workload.time_format|"
          "workload.separator|workload.header|workload.encoding|workload.decimal*|workload.pace|workload.bad_lines",
          "it applies to event files"),
    fixed("cluster.workers.zones", "random faults select nodes, not zones"),
    fixed("job.sinks.NAME.primary_key", "it is correct only for some jobs"),
    {"cluster.workers.count", "3|4", 25},
    {"cluster.workers.slots", "4"},
    {"cluster.workers.cores", "4"},
    {"cluster.workers.speed", "[1, 2]"},
    {"cluster.coordinators|cluster.stores|cluster.controllers", "3", 12},
    {"cluster.clients", "1|2"},
    with_job("cluster.replicas|cluster.min_in_sync"),
    {"cluster.store_disk|cluster.object_store", "1Gbit/s"},
    {"job.sources.NAME.offset_reset", "earliest|none"},
    {"job.sources.NAME.discovery_interval", "2s"},
    {"job.sources.NAME.partition_by", "key"},
    {"job.sources.NAME.idle_timeout", "2s"},
    {"job.sources.NAME.deletes", "20%"},
    {"job.*.cost", "5us", 20},
    {"job.*.entry_size", "100B", 20},
    {"job.*.map.add", "1", 20},
    {"job.*.filter.at_most", "90", 20},
    {"job.*.filter.field", "value", 20},
    {"job.*.filter.remainder", "0", 20},
    {"job.*.filter.modulo", "2|3", 20},
    {"job.*.aggregate", "count|sum|min|max", 10},
    {"job.*.function.backoff_max", "500ms", 30},
    {"job.*.lookup.backoff", "50ms", 30},
    {"job.*.lookup.timeout", "1min", 30},
    {"job.*.lookup.service_capacity", "1000", 30},
    fixed("job.*.lookup.by|job.*.flat_map.index", "it names a column"),
    {"job.max_parallelism", "16|128"},
    {"workload.late.share", "2%; workload.late.by=3s|10%; workload.late.by=1s", 15},
    {"workload.keys.active", "3; workload.keys.burst=2s"},
    {"workload.value_max", "1000"},
    {"workload.bounded", "true|false"},
    with_job("job|workload|rescale*|engine.weight"),
    fixed("engine.replication.unclean_election|kafka.unclean_election|kafka.acks",
          "a log that loses acknowledged records fails most checks of the job, which hides bugs"),
    {"engine.retention.time", "10min"},
    {"engine.retention.size", "100MB"},
    fixed("engine.retention.waits_for_job", "an outage would delete unread input"),
    {"engine.consensus.election_timeout", "500ms|1s"},
    {"engine.queues.client_batches", "4|16"},
    {"engine.queues", "100"},
    {"engine.request.delivery_timeout", "15s|2min"},
    {"kafka.broker_session_timeout", "2s|4s", 75},
    {"kafka.broker_heartbeat_interval", "500ms"},
    {"kafka.replica_lag_time", "2s|5s|10s", 75},
    {"kafka.replica_socket_timeout|kafka.request_timeout", "3s|10s", 60},
    {"kafka.delivery_timeout", "30s|1min"},
    {"kafka.leader_rebalance_interval|kafka.metadata_max_age", "3s|10s", 50},
    {"kafka.high_watermark_checkpoint_interval|kafka.transaction_sweep_interval|kafka.cleaner_interval", "1s|3s", 60},
    {"kafka.segment_size", "1KiB|8KiB", 60},
    {"kafka.broker_startup|kafka.initial_rebalance_delay", "0s|500ms", 75},
    {"kafka.eligible_leader_replicas", "true", 30},
    {"kafka.flush_interval", "0s|2s", 30},
};

constexpr Row kBarrier[] = {
    fixed("workload.columns", "each generated source has its own columns"),
    fixed("engine.restart.attempts|engine.restart.within|rescale*.attempts", kGivesUp),
    {"cluster.replication",
     "kafka; cluster.brokers=3; cluster.replicas=3; cluster.min_in_sync=2|"
     "kafka; cluster.brokers=3; cluster.replicas=2; cluster.min_in_sync=1",
     25},
    with_job("workload.bounded|cluster.brokers|cluster.coordinators|cluster.stores|cluster.workers.count|cluster."
             "network.loss|"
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

constexpr Row kStream[] = {
    fixed("rescale*|job.*.lookup|job.*.function|job.*.cdc|job.*.table_rows|job.*.chunk_rows|job.*.read_rate|"
          "job.*.deletes|cluster.workers.memory",
          kLacking),
    fixed("cluster.replication|engine.replication", "these systems are searched on Kafka's replication"),
    fixed("kafka.flush_interval", "without fsync, a random power failure would lose records"),
    fixed("engine.weight", "generated jobs are small enough without weights"),
    {"cluster.brokers", "2|3; cluster.replicas=3; cluster.min_in_sync=2|3; cluster.replicas=3; cluster.min_in_sync=2",
     45},
    {"job.*.parallelism", "1|2|3", 40},
    {"job.sinks.NAME.mode", "plain|upsert", 15},
    {"workload.silent.partitions", "1; workload.silent.after=5s"},
    {"workload.value_min", "2"},
};

constexpr Row kKafkaStreams[] = {
    fixed("job.*.deduplicate|job.*.top_n|job.*.NAME.timeout", kLacking),
    {"streams.processing_guarantee", "exactly_once_v2|at_least_once", 100},
    {"streams.commit_interval", "300ms|1s|3s", 95},
    {"streams.session_timeout", "6s|10s", 95},
    {"streams.heartbeat_interval", "500ms|2s", 30},
    {"streams.max_poll_interval|streams.task_timeout", "15s|40s", 50},
    {"streams.threads", "1|2", 30},
    {"streams.standbys", "1|1|2", 50},
    {"streams.static_membership|streams.leave_on_close|streams.cache", "true|false", 50},
    {"streams.emit", "final|updates", 50},
    {"streams.cache_size", "256B|4KiB", 30},
    {"streams.grace", "500ms|2s", 30},
    {"streams.max_poll_records", "5|50", 30},
    {"streams.acceptable_recovery_lag", "10|100", 50},
    {"streams.probing_interval", "5s|1min", 75},
    {"streams.preload.entries", "200"},
    {"streams.costs.commit", "1ms"},
    {"streams.costs.restore", "1ms", 20},
};

constexpr Row kKafkaConsumer[] = {
    fixed("job.*.lookup|job.*window|job.*join|job.*.running_aggregate|job.*.deduplicate|job.*.top_n|job.*.timeout",
          kLacking),
    {"job.*.function.backoff_max", "500ms", 30},
    {"job.*.cost", "100us|2ms", 50},
    with_job("job.*.function"),
    {"consumer.commit", "auto|before_processing|after_processing|transaction|transaction", 90},
    {"consumer.auto_commit_interval", "500ms|2s", 60},
    {"consumer.group_protocol", "classic|consumer", 60},
    {"consumer.partition_assignment_strategy", "range|round_robin|cooperative_sticky|cooperative_sticky", 70},
    {"consumer.static_membership|consumer.commit_on_revoke|consumer.close_on_error", "true|false", 50},
    {"consumer.session_timeout", "6s; consumer.heartbeat_interval=1s|10s; consumer.heartbeat_interval=3s", 90},
    {"consumer.max_poll_interval|consumer.transaction_timeout", "15s|30s", 60},
    {"consumer.max_poll_records", "10|50", 40},
    {"consumer.handoff_queue", "20|200"},
    {"consumer.restart_delay", "500ms|3s", 70},
};

constexpr Row kSpark[] = {
    fixed("job.*.top_n|job.*.NAME.timeout|job.*.temporal_join|job.*.join.ttl", kLacking),
    fixed("spark.supervise", kGivesUp),
    {"cluster.workers.memory", "1GiB"},
    {"spark.trigger", "0s|1s|1s|2s|3s", 95},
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

constexpr Row kStorm[] = {
    fixed("job.*join|job.*.session_window|job.*.deduplicate|job.*.top_n|job.*.NAME.timeout", kLacking),
    {"storm.acking", "false", 20},
    {"storm.message_timeout", "10s|15s", 90},
    {"storm.max_spout_pending", "20|100|1000", 45},
    {"storm.offset_commit_period|storm.nimbus.monitor_interval|storm.worker.refresh_interval", "1s|3s", 90},
    {"storm.nimbus.task_timeout|storm.nimbus.session_timeout", "5s|10s", 90},
    {"storm.nimbus.task_launch", "10s|20s", 90},
    {"storm.state.provider", "redis", 90},
    {"storm.late_tuple_stream", "true", 60},
    {"storm.ackers|storm.workers", "1|2", 25},
    {"storm.worker.receive_buffer", "64|1024", 25},
};

constexpr Row kActiveReplicas[] = {
    fixed("job.*.idle_timeout", kLacking),          {"cluster.zones", "[a, b]|[a, b, c]", 40},
    {"cluster.workers.slots", "3|4", 50},           {"replicas.copies", "1|2|3|3", 40},
    {"replicas.round_interval", "200ms|400ms", 85}, {"replicas.round_records", "100|1000", 40},
    {"replicas.retention", "16KiB|1MiB", 30},       {"replicas.heartbeat_timeout", "1500ms|3s", 80},
};

constexpr Row kZooKeeper[] = {
    {"cluster.zookeepers.count", "1|3|5|5", 30},
    {"workload.duration", "10s|20s", 90},
    {"workload.work", "100ms|1s", 40},
    {"zookeeper.tick_time", "200ms|500ms|1s", 80},
    {"zookeeper.snap_count", "10|40|200", 75},
    {"client.session_timeout", "2s|4s", 80},
    {"client.reads", "sync", 50},
    {"client.fencing", "true", 60},
    {"client.on_suspended", "recipe|stop|stop|continue", 50},
};

constexpr Row kPulsar[] = {
    {"cluster.zookeepers.count", "1|1|3", 70},
    {"cluster.bookies.count", "4|5", 50},
    {"cluster.brokers.count", "2", 50},
    {"workload.duration", "8s|15s; expect.guarantee=at_least_once|10s; expect.guarantee=at_least_once", 95},
    {"workload.rate", "10/s|30/s", 95},
    {"workload.producers|pulsar.partitions", "1|2|3", 40},
    {"pulsar.ensemble_size", "3|3; pulsar.write_quorum=3|3; pulsar.write_quorum=3; pulsar.ack_quorum=3", 50},
    {"pulsar.deduplication", "true", 65},
    {"pulsar.deduplication_interval", "5|30", 75},
    {"pulsar.ledger_entries", "10; pulsar.ledger_min_age=0s|50; pulsar.ledger_min_age=2s", 65},
    {"pulsar.session_timeout|pulsar.bookie_timeout", "4s|6s", 95},
    {"client.send_timeout", "0s|0s|5s", 70},
    {"client.batch_delay", "20ms|200ms", 40},
    {"client.operation_timeout|client.connection_timeout|client.keep_alive|client.max_backoff", "3s|6s", 85},
    {"zookeeper.tick_time", "500ms|1s", 70},
    {"zookeeper.snap_count", "10|100", 40},
};

constexpr Row kCelery[] = {
    {"workload.rate", "2/s|5/s", 100},
    {"workload.duration", "15s|30s", 100},
    {"workload.backlog", "10|40", 25},
    {"workload.countdown", "1s|5s", 25},
    {"cluster.brokers", "3; celery.broker.queue=quorum", 30},
    {"cluster.workers.count|cluster.workers.concurrency", "2|3", 40},
    {"cluster.workers.supervised|celery.acks_late|celery.reject_on_worker_lost|celery.confirm_publish", "true", 80},
    {"celery.task.idempotency_key|celery.broker.dead_letter", "true", 65},
    {"celery.cancel_on_connection_loss|celery.acks_on_failure", "true|false", 40},
    {"celery.heartbeat", "2s|6s", 80},
    {"celery.publish_retries", "100", 50},
    {"celery.task.duration", "20ms|200ms|500ms", 70},
    {"celery.task.effect_at", "10%|50%", 40},
    {"celery.task.retry_delay|celery.task.retry_backoff_max|celery.service.circuit_breaker.reset_after", "1s|3s", 95},
    {"celery.task.retry_backoff", "1s", 30},
    {"celery.broker.transport",
     "redis; celery.broker.visibility_timeout=15s; celery.broker.restore_interval=3s|"
     "sqs; celery.broker.visibility_timeout=15s",
     40},
    {"celery.broker.visibility_timeout|celery.broker.consumer_timeout", "20s|1min", 25},
    {"celery.broker.queue", "quorum", 25},
    {"celery.broker.append_fsync", "always", 60},
    {"celery.broker.delivery_limit", "2|5", 30},
    {"celery.broker.high_watermark", "20|100", 15},
    {"celery.service.latency", "20ms|100ms", 40},
    {"celery.service.errors", "5%|30%", 40},
    {"celery.service.circuit_breaker.failures", "3", 20},
};

struct Table {
  std::string_view name;
  std::span<const Row> rows;
  std::vector<SettingRatio> ratios = {};
};

std::vector<Table> setting_tables() {
  return {
      {"pipeline",
       kPipeline,
       {{"kafka.broker_session_timeout", 4, "kafka.broker_heartbeat_interval"},
        {"kafka.replica_lag_time", 4, "kafka.replica_fetch_wait"},
        {"kafka.delivery_timeout", 2, "kafka.request_timeout"},
        {"engine.consensus.election_timeout", 5, "engine.consensus.heartbeat"}}},
      {"stream", kStream},
      {"barrier", kBarrier},
      {"kafka-streams",
       kKafkaStreams,
       {{"streams.session_timeout", 3, "streams.heartbeat_interval"},
        {"streams.transaction_timeout", 3, "streams.commit_interval"}}},
      {"kafka-consumer", kKafkaConsumer, {{"consumer.session_timeout", 3, "consumer.heartbeat_interval"}}},
      {"spark",
       kSpark,
       {{"spark.network_timeout", 4, "spark.heartbeat_interval"},
        {"spark.network_timeout", 1, "spark.timeout_check_interval"}}},
      {"storm", kStorm, {{"storm.message_timeout", 4, "storm.state.checkpoint_interval"}}},
      {"active-replicas", kActiveReplicas, {{"replicas.heartbeat_timeout", 4, "replicas.heartbeat_interval"}}},
      {"zookeeper", kZooKeeper, {{"client.session_timeout", 2, "zookeeper.tick_time"}}},
      {"pulsar", kPulsar, {{"pulsar.session_timeout", 2, "zookeeper.tick_time"}}},
      {"celery", kCelery},
  };
}

std::vector<std::string> alternatives(const char* text) {
  std::vector<std::string> parts;
  std::istringstream rest(text);
  for (std::string part; std::getline(rest, part, '|');) parts.push_back(part);
  return parts;
}

}  // namespace

void add_setting_table(std::string_view name, scenarios::search::SearchSpace& space) {
  for (const Table& table : setting_tables()) {
    if (table.name != name) continue;
    for (const Row& row : table.rows)
      for (const std::string& key : alternatives(row.keys))
        space.rules.push_back({key, alternatives(row.values), row.percent, row.reason});
    space.ratios.insert(space.ratios.end(), table.ratios.begin(), table.ratios.end());
  }
}

}  // namespace wavetank::systems
