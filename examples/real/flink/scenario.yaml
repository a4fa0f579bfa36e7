# A stateful Flink job on one JobManager, without high availability, and two TaskManagers. Build it first:
#   mvn compile dependency:copy-dependencies
version: 2
name: real-flink
summary: A TaskManager is killed between two checkpoints and restarts.
system: flink
assume: idle  # this program is nearly idle and starts without state; remove the line for your own job
cluster: {workers: {count: 2, slots: 1}, brokers: {count: 1, replication: kafka}}
job:
  sources: {orders: {partitions: 2, partition_by: key}}
  operators: {number: {from: orders, running_aggregate: {aggregate: count}}}
  sinks: {numbered: {from: number, partitions: 2}}
workload: {rate: 20/s, keys: {count: 12}, duration: 50s}
# As in config.yaml and Numbering.java.
engine:
  profile: flink-2
  checkpoint: {interval: 2s}
  heartbeat: {interval: 1s, timeout: 6s}
  restart: {strategy: fixed, initial: 1s, attempts: 100}
  transaction_timeout: 15min
faults:
  - {id: crash, on: {event: checkpoint.completed, nth: 5, after: 1s}, kill: owner-of(number/0), restart_after: 1s}
expect: {guarantee: exactly_once}
real:
  coordinator: {command: [sh, node.sh, JobManager], ready: Starting the resource manager}
  worker:
    command: [sh, node.sh, org.apache.flink.runtime.taskexecutor.TaskManagerRunner, --configDir, .]
    ready: Successful registration at resource manager
  verify: {by: query, sql: expected.sql, key: [id]}
