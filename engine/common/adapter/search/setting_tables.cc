// The rows that all stream systems share, and how rows become rules.
#include "engine/common/adapter/search/setting_tables.h"

#include <string>

#include "base/text.h"

namespace wavetank::adapter {
namespace {

constexpr SettingRow kPipeline[] = {
    fixed("scale|start|job.state|job.busy|job.busy_on|job.operators.NAME.state|workload.record_size",
          "it describes a job of production size; generated jobs are small"),
    fixed("flink_version", "it selects how a release of Flink behaves on Kubernetes"),
    fixed("flink_set_in_job|flink_sampled_cost", "it changes only the advice"),
    fixed("flink_checkpoints_in_pod|flink_state_backend|flink_heap|flink_disk|flink_autoscaler_window",
          "it changes the verdict, and not the run"),
    fixed("flink_high_availability", kGivesUp),
    fixed("workload.file|workload.format|workload.key|workload.time|workload.value|workload.time_format|"
          "workload.separator|workload.header|workload.encoding|workload.decimal*|workload.pace|workload.bad_lines",
          "it applies to event files"),
    fixed("cluster.workers.zones", "random faults select nodes, not zones"),
    fixed("cluster.workers.deployed_cores", "it changes only the cost in a sizing"),
    fixed("job.sinks.NAME.connector|job.sinks.NAME.flush_rows|job.sinks.NAME.flush_interval|"
          "job.sinks.NAME.commit_time|job.sinks.NAME.roll_interval",
          "it describes a connector of a real job"),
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
    {"kafka.delivery_timeout", "20s|30s|1min", 20},
    {"kafka.leader_rebalance_interval|kafka.metadata_max_age", "3s|10s", 50},
    {"kafka.high_watermark_checkpoint_interval|kafka.transaction_sweep_interval|kafka.cleaner_interval", "1s|3s", 60},
    {"kafka.segment_size", "1KiB|8KiB", 60},
    {"kafka.broker_startup|kafka.initial_rebalance_delay", "0s|500ms", 75},
    {"kafka.eligible_leader_replicas", "true", 30},
    fixed("kafka.offsets_replicas|kafka.transaction_replicas|kafka.group_coordinator",
          "fewer replicas only add outages that the faults of a plan do not allow for"),
    {"kafka.flush_interval", "0s|2s", 30},
};

constexpr SettingRow kStream[] = {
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

}  // namespace

void add_settings(std::span<const SettingRow> rows, const std::vector<SettingRatio>& ratios,
                  harness::search::SearchSpace& space) {
  for (const SettingRow& row : rows)
    for (const std::string& key : wavetank::words_of(row.keys, "|"))
      space.rules.push_back({key, wavetank::words_of(row.values, "|"), row.percent, row.reason});
  space.ratios.insert(space.ratios.end(), ratios.begin(), ratios.end());
}

void add_generated_job_settings(harness::search::SearchSpace& space) { add_settings(kStream, {}, space); }

void add_pipeline_settings(harness::search::SearchSpace& space) {
  add_settings(kPipeline,
               {{"kafka.broker_session_timeout", 4, "kafka.broker_heartbeat_interval"},
                {"kafka.replica_lag_time", 4, "kafka.replica_fetch_wait"},
                {"kafka.delivery_timeout", 2, "kafka.request_timeout"},
                {"engine.consensus.election_timeout", 5, "engine.consensus.heartbeat"}},
               space);
}

}  // namespace wavetank::adapter
