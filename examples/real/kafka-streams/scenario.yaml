# A stateful Kafka Streams application, judged by the job below. Build it first:
#   mvn compile dependency:copy-dependencies
version: 2
name: real-kafka-streams
system: kafka-streams
assume: idle  # this program is nearly idle and starts without state; remove the line for your own job
summary: A Kafka Streams instance is killed and restarts.
cluster: {workers: {count: 2}, brokers: {count: 1}}
job:
  sources: {orders: {partitions: 2, partition_by: key}}
  operators:
    per_key: {from: orders, running_aggregate: {aggregates: {n: count(), total: sum(value)}}}
  sinks: {totals: {from: per_key, partitions: 2}}
workload: {rate: 20/s, keys: {count: 12}, duration: 40s}
kafka: {initial_rebalance_delay: 500ms, transaction_sweep_interval: 1s}
# As in Totals.java.
streams:
  processing_guarantee: exactly_once_v2
  commit_interval: 500ms
  session_timeout: 6s
  heartbeat_interval: 1s
  cache: false
faults:
  - {id: crash, at: 10s, kill: owner-of(orders/0), restart_after: 1s}
expect: {guarantee: exactly_once}
real:
  worker: {command: [java, "@jvm.options", -cp, "build/classes:build/dependency/*", Totals]}
  verify: {by: job}
