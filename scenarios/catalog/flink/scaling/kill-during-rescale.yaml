# yaml-language-server: $schema=../../scenario.schema.json
# `first` makes the savepoint fail: the job restarts with four tasks, and the console asks again. `second` kills the
# coordinator when that savepoint is durable but no sink has committed. The next leader deploys two tasks, which commit
# the transactions of all four.
version: 2
name: kill-during-rescale
summary: A worker dies during the savepoint and the coordinator right after it, and the job still scales down.
system: flink
tags: [scaling, savepoint, crash]
cluster:
  coordinators: 3
  workers: {count: 3, slots: 2}
job:
  busy: 25%
  sources:
    orders: {partitions: 4, parallelism: 4, out_of_order: 500ms}
  operators:
    per_customer: {from: orders, running_aggregate: {aggregate: sum}}
  sinks:
    totals: {from: per_customer, partitions: 2}
workload: {rate: 100/s, keys: {count: 100}, duration: 4min, out_of_order: 400ms}
engine:
  checkpoint: {interval: 2s}
rescale:
  - {at: 7s, parallelism: 2, retry_after: 3s}
faults:
  - {id: first, on: {event: savepoint.triggered}, kill: worker-2, restart_after: 2s}
  - {id: second, on: {event: savepoint.completed}, kill: "leader-of(coordinator-*)", restart_after: 2s}
expect:
  guarantee: exactly_once
  accept: [flink-savepoint-stop]
