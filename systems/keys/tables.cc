// The key table of each system. A key that another one depends on comes first.
#include "systems/keys/real_keys.h"

namespace wavetank::keys {
namespace {

using enum Form;
using Rows = std::vector<RealKey>;

constexpr std::string_view kExponential = "engine.restart.strategy=exponential";
constexpr std::string_view kFixed = "engine.restart.strategy=fixed";
constexpr std::string_view kFailureRate = "engine.restart.strategy=failure_rate";
constexpr std::string_view kClassic = "consumer.group_protocol=classic";
constexpr std::string_view kNewProtocol = "consumer.group_protocol=consumer";
constexpr std::string_view kRabbitMq = "celery.broker.transport=rabbitmq";
constexpr std::string_view kAttempts = "2147483647=0 0>";
constexpr std::string_view kOffsetReset = "earliest=earliest latest=latest none=none smallest>earliest largest>latest";
constexpr std::string_view kAcks = "all=all 1=1 0=0 -1>all";
constexpr std::string_view kPythonBoolean = "True=true False=false 1>true 0>false None>false";

RealKey only_with(std::string_view when, RealKey key) {
  key.when = when;
  return key;
}

RealKey by_default(std::string_view usual, RealKey key) {
  key.usual = usual;
  return key;
}

RealKey set_as(std::string_view line, RealKey key) {
  key.line = line;
  return key;
}

Rows flink_keys() {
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
      {"engine.failover.lease", "high-availability.kubernetes.leader-election.lease-duration", kTime},
      {"engine.failover.lease", "high-availability.zookeeper.client.session-timeout", kMillis},
      {"cluster.workers.slots", "taskmanager.numberOfTaskSlots", kCount},
      {"job.sources.*.parallelism", "parallelism.default", kCount, "0> <0"},
      {"job.sources.*.idle_timeout", "table.exec.source.idle-timeout", kTime},
      {"job.max_parallelism", "pipeline.max-parallelism", kCount, "-1=0"},
      set_as("# Kafka sink: transaction.timeout.ms={}",
             {"engine.transaction_timeout", "transaction.timeout.ms", kMillis}),
  };
}

Rows kafka_streams_keys() {
  return {
      {"streams.processing_guarantee", "processing.guarantee", kWord,
       "at_least_once=at_least_once exactly_once_v2=exactly_once_v2 exactly_once_beta>exactly_once_v2 "
       "exactly_once>exactly_once_v2"},
      {"streams.commit_interval", "commit.interval.ms", kMillis, "0>1ms <0s"},
      {"streams.threads", "num.stream.threads", kCount},
      {"streams.standbys", "num.standby.replicas", kCount},
      {"streams.session_timeout", "consumer.session.timeout.ms", kMillis},
      {"streams.heartbeat_interval", "consumer.heartbeat.interval.ms", kMillis},
      {"streams.max_poll_interval", "consumer.max.poll.interval.ms", kMillis},
      {"streams.max_poll_records", "consumer.max.poll.records", kCount},
      {"streams.static_membership", "consumer.group.instance.id", kName},
      {"streams.leave_on_close", "consumer.internal.leave.group.on.close", kBoolean},
      only_with("streams.processing_guarantee=exactly_once_v2",
                {"streams.transaction_timeout", "producer.transaction.timeout.ms", kMillis}),
      {"streams.linger", "producer.linger.ms", kMillis},
      {"streams.task_timeout", "task.timeout.ms", kMillis},
      {"streams.cache_size", "statestore.cache.max.bytes", kBytes, "", "cache.max.bytes.buffering", "3.4"},
      {"streams.cache", "statestore.cache.max.bytes", kWord, "0=false"},
      {"streams.acceptable_recovery_lag", "acceptable.recovery.lag", kCount},
      {"streams.max_warmups", "max.warmup.replicas", kCount},
      {"streams.probing_interval", "probing.rebalance.interval.ms", kMillis},
      {"job.sources.*.offset_reset", "consumer.auto.offset.reset", kWord, kOffsetReset},
      {"kafka.acks", "producer.acks", kWord, kAcks},
      {"kafka.delivery_timeout", "producer.delivery.timeout.ms", kMillis},
  };
}

Rows kafka_consumer_keys() {
  return {
      {"consumer.commit", "enable.auto.commit", kWord,
       "true=auto false=after_processing false<before_processing false<transaction"},
      only_with("consumer.commit=auto", {"consumer.auto_commit_interval", "auto.commit.interval.ms", kMillis}),
      {"consumer.group_protocol", "group.protocol", kWord, "classic=classic consumer=consumer"},
      only_with(kClassic, {"consumer.partition_assignment_strategy", "partition.assignment.strategy", kWord,
                           "org.apache.kafka.clients.consumer.RangeAssignor=range "
                           "org.apache.kafka.clients.consumer.RoundRobinAssignor=round_robin "
                           "org.apache.kafka.clients.consumer.CooperativeStickyAssignor=cooperative_sticky "
                           "org.apache.kafka.clients.consumer.StickyAssignor> range>range roundrobin>round_robin "
                           "cooperative-sticky>cooperative_sticky"}),
      {"consumer.static_membership", "group.instance.id", kName},
      only_with(kClassic, {"consumer.session_timeout", "session.timeout.ms", kMillis}),
      only_with(kClassic, {"consumer.heartbeat_interval", "heartbeat.interval.ms", kMillis, "0> <0s"}),
      set_as("# Brokers: group.consumer.session.timeout.ms={}",
             only_with(kNewProtocol, {"consumer.session_timeout", "group.consumer.session.timeout.ms", kMillis})),
      set_as("# Brokers: group.consumer.heartbeat.interval.ms={}",
             only_with(kNewProtocol,
                       {"consumer.heartbeat_interval", "group.consumer.heartbeat.interval.ms", kMillis, "0> <0s"})),
      {"consumer.max_poll_interval", "max.poll.interval.ms", kMillis},
      {"consumer.max_poll_records", "max.poll.records", kCount},
      {"consumer.linger", "linger.ms", kMillis},
      only_with("consumer.commit=transaction", {"consumer.transaction_timeout", "transaction.timeout.ms", kMillis}),
      {"job.sources.*.offset_reset", "auto.offset.reset", kWord, kOffsetReset},
      {"kafka.acks", "acks", kWord, kAcks},
      {"kafka.delivery_timeout", "delivery.timeout.ms", kMillis},
  };
}

Rows kafka_client_keys() {
  return {
      {"kafka.request_timeout", "request.timeout.ms", kMillis},
      {"kafka.metadata_max_age", "metadata.max.age.ms", kMillis},
      {"kafka.retry_backoff", "retry.backoff.ms", kMillis},
      {"kafka.retry_backoff_max", "retry.backoff.max.ms", kMillis},
      {"kafka.reconnect_backoff", "reconnect.backoff.ms", kMillis},
      {"kafka.reconnect_backoff_max", "reconnect.backoff.max.ms", kMillis},
      {"kafka.connection_setup_timeout", "socket.connection.setup.timeout.ms", kMillis},
      {"kafka.connection_setup_timeout_max", "socket.connection.setup.timeout.max.ms", kMillis},
  };
}

Rows spark_keys() {
  return {
      set_as("writeStream.trigger(processingTime=\"{} milliseconds\")", {"spark.trigger", "processingTime", kMillis}),
      set_as("readStream.option(\"maxOffsetsPerTrigger\", {})",
             {"spark.max_offsets_per_trigger", "maxOffsetsPerTrigger", kCount, "0> <0"}),
      set_as("readStream.option(\"failOnDataLoss\", \"{}\")", {"spark.fail_on_data_loss", "failOnDataLoss", kBoolean}),
      {"spark.polling_delay", "spark.sql.streaming.pollingDelay", kTime},
      {"spark.no_data_batches", "spark.sql.streaming.noDataMicroBatches.enabled", kBoolean},
      {"spark.min_batches_to_retain", "spark.sql.streaming.minBatchesToRetain", kCount},
      {"spark.task_max_failures", "spark.task.maxFailures", kCount},
      {"spark.stage_max_attempts", "spark.stage.maxConsecutiveAttempts", kCount},
      {"spark.locality_wait", "spark.locality.wait", kTime},
      {"spark.heartbeat_interval", "spark.executor.heartbeatInterval", kTime},
      {"spark.network_timeout", "spark.network.timeout", kTimeout},
      {"spark.timeout_check_interval", "spark.network.timeoutInterval", kTime},
      {"spark.max_executor_failures", "spark.executor.maxNumFailures", kCount, "0> <0",
       "spark.yarn.max.executor.failures", "3.5"},
      {"spark.executor_failures_validity", "spark.executor.failuresValidityInterval", kTime, "-1>0s <0s",
       "spark.yarn.executor.failuresValidityInterval", "3.5"},
      by_default("false", only_with("spark.cluster_manager=standalone",
                                    {"spark.supervise", "spark.driver.supervise", kBoolean})),
      {"spark.driver_timeout", "spark.worker.timeout", kSeconds},
      by_default("200", {"spark.shuffle.partitions", "spark.sql.shuffle.partitions", kCount, "0> <0"}),
      {"spark.shuffle.max_retries", "spark.shuffle.io.maxRetries", kCount},
      {"spark.shuffle.retry_wait", "spark.shuffle.io.retryWait", kTimeout},
      {"spark.state.maintenance_interval", "spark.sql.streaming.stateStore.maintenanceInterval", kTime},
      {"spark.state.min_deltas_for_snapshot", "spark.sql.streaming.stateStore.minDeltasForSnapshot", kCount},
      {"cluster.workers.count", "spark.executor.instances", kCount},
      {"cluster.workers.cores", "spark.executor.cores", kCount},
  };
}

Rows storm_keys() {
  return {
      {"storm.ackers", "topology.acker.executors", kCount, "0> <0"},
      {"storm.acking", "topology.acker.executors", kWord, "0=false null=true"},
      {"storm.workers", "topology.workers", kCount, "0> <0"},
      {"storm.message_timeout", "topology.message.timeout.secs", kSeconds},
      {"storm.max_spout_pending", "topology.max.spout.pending", kCount, "null=0"},
      set_as("# Kafka spout: setOffsetCommitPeriodMs({})",
             {"storm.offset_commit_period", "setOffsetCommitPeriodMs", kMillis}),
      {"storm.watermark_interval", "topology.bolts.watermark.event.interval.ms", kMillis},
      {"storm.state.checkpoint_interval", "topology.state.checkpoint.interval.ms", kMillis},
      {"storm.state.provider", "topology.state.provider", kWord,
       "org.apache.storm.state.InMemoryKeyValueStateProvider=memory "
       "org.apache.storm.redis.state.RedisKeyValueStateProvider=redis"},
      {"storm.nimbus.monitor_interval", "nimbus.monitor.freq.secs", kSeconds},
      {"storm.nimbus.task_timeout", "nimbus.task.timeout.secs", kSeconds},
      {"storm.nimbus.task_launch", "nimbus.task.launch.secs", kSeconds},
      {"storm.nimbus.session_timeout", "storm.zookeeper.session.timeout", kMillis},
      {"storm.worker.refresh_interval", "task.refresh.poll.secs", kSeconds},
      {"storm.worker.receive_buffer", "topology.executor.receive.buffer.size", kCount},
  };
}

Rows celery_keys() {
  return {
      set_as("broker_url = \"{}://\u2026\"", {"celery.broker.transport", "broker_url", kWord,
                                              "amqp=rabbitmq redis=redis sqs=sqs amqps>rabbitmq pyamqp>rabbitmq "
                                              "librabbitmq>rabbitmq rediss>redis redis+socket>redis sentinel>redis"}),
      {"celery.acks_late", "task_acks_late", kWord, kPythonBoolean, "acks_late"},
      {"celery.reject_on_worker_lost", "task_reject_on_worker_lost", kWord, kPythonBoolean, "reject_on_worker_lost"},
      {"celery.acks_on_failure", "task_acks_on_failure_or_timeout", kWord, kPythonBoolean,
       "acks_on_failure_or_timeout"},
      {"celery.prefetch_multiplier", "worker_prefetch_multiplier", kCount},
      {"cluster.workers.concurrency", "worker_concurrency", kCount},
      {"celery.cancel_on_connection_loss", "worker_cancel_long_running_tasks_on_connection_loss", kWord,
       kPythonBoolean},
      only_with(kRabbitMq, {"celery.heartbeat", "broker_heartbeat", kSeconds, "0> None>"}),
      {"celery.connection_max_retries", "broker_connection_max_retries", kCount, "None>2147483647"},
      set_as("task_default_queue_type = \"{}\"", only_with(kRabbitMq, {"celery.broker.queue", "task_default_queue_type",
                                                                       kWord, "classic=classic quorum=quorum"})),
      set_as("broker_transport_options = {{\"visibility_timeout\": {}}}",
             {"celery.broker.visibility_timeout", "broker_transport_options.visibility_timeout", kSeconds, "0> <0s",
              "visibility_timeout"}),
      set_as("broker_transport_options = {{\"confirm_publish\": {}}}",
             only_with(kRabbitMq, {"celery.confirm_publish", "broker_transport_options.confirm_publish", kWord,
                                   kPythonBoolean, "confirm_publish"})),
      set_as("task_publish_retry_policy = {{\"max_retries\": {}}}",
             {"celery.publish_retries", "task_publish_retry_policy.max_retries", kCount, "None>2147483647"}),
      set_as("# rabbitmq.conf: consumer_timeout = {}",
             only_with(kRabbitMq, {"celery.broker.consumer_timeout", "consumer_timeout", kMillis})),
      set_as("@app.task(max_retries={})", {"celery.task.max_retries", "max_retries", kCount}),
      set_as("@app.task(default_retry_delay={})", {"celery.task.retry_delay", "default_retry_delay", kSeconds}),
  };
}

Rows pod_keys() {
  return {
      set_as("# Pod: terminationGracePeriodSeconds: {}",
             {"faults.*.stop.grace", "terminationGracePeriodSeconds", kSeconds}),
      set_as("# Pod: terminationGracePeriodSeconds: {}",
             {"faults.*.rolling_deploy.grace", "terminationGracePeriodSeconds", kSeconds}),
  };
}

Rows joined(std::initializer_list<Rows> parts) {
  Rows all;
  for (const Rows& part : parts) all.insert(all.end(), part.begin(), part.end());
  return all;
}

}  // namespace

std::span<const KeyTable> key_tables() {
  static const KeyTable kTables[] = {
      {"barrier", "Flink", "{}: {}", joined({flink_keys(), pod_keys()})},
      {"kafka-streams", "Kafka Streams", "{}={}", joined({kafka_streams_keys(), kafka_client_keys(), pod_keys()})},
      {"kafka-consumer", "Kafka's consumer", "{}={}", joined({kafka_consumer_keys(), kafka_client_keys(), pod_keys()})},
      {"spark", "Spark", "--conf {}={}", joined({spark_keys(), pod_keys()})},
      {"storm", "Storm", "{}: {}", storm_keys()},
      {"celery", "Celery", "{} = {}", joined({celery_keys(), pod_keys()})},
  };
  return kTables;
}

}  // namespace wavetank::keys
