# yaml-language-server: $schema=../../scenario.schema.json
# Replays a CSV file through three faults. `crash` is triggered by an event: it fires when
# the third checkpoint has completed and the sinks have not yet been told to commit.
version: 2
name: worker-crash-partition
summary: Order totals survive a crash, a partition and delays.
system: flink
tags: [demo, crash, partition, example]
cluster:
  coordinators: 1
  workers: {count: 3, slots: 2, cores: 2}
  stores: 1
  network: {latency: "lognormal(p50: 1ms, p99: 8ms)", bandwidth: 1Gbit/s}
job:
  sources:
    orders: {partitions: 4, out_of_order: 3s}
  operators:
    paid: {from: orders, filter: {at_least: 1}}
    per_customer: {from: paid, window: {tumbling: 10s, aggregate: sum}, parallelism: 4}
  sinks:
    totals: {from: per_customer, partitions: 2}
workload: {file: ../../orders.csv, key: customer, time: time, value: amount}
engine:
  checkpoint: {interval: 3s}
  heartbeat: {interval: 500ms, timeout: 3s}  # far below the defaults, so that all three faults fit into the short file
faults:
  - {id: crash, on: {event: checkpoint.completed, nth: 3, phase: before-notify}, kill: worker-2, restart_after: 4s}
  - {id: cut-off, at: 35s, partition: [coordinator-1, rest], direction: both, for: 5s}
  - {id: slow, at: 30s, delay: {link: worker-* -> broker-*, add: 100ms}, for: 20s}
expect:
  guarantee: exactly_once
  recovery_time: {max: 1min}
