# yaml-language-server: $schema=../../scenario.schema.json
version: 2
name: state-misread-once
summary: The store briefly returns corrupt reads during a restore, and the tasks retry without a second restart.
system: barrier
assume: idle
tags: [disk, store, crash]
cluster: {workers: {count: 3}}
job:
  sources: {events: {partitions: 2}}
  operators: {per_key: {from: events, window: {tumbling: 5s, aggregate: sum}}}
  sinks: {totals: {from: per_key, partitions: 2}}
workload: {rate: 300/s, keys: {count: 50}, duration: 15s}
engine: {checkpoint: {interval: 2s}}
faults:
  - {id: crash, at: 9s, kill: owner-of(per_key/0), restart_after: 1s}
  - {id: misread, on: task.restoring, misread_disk: store-1, for: 40ms}
expect: {recovery_time: {max: 3500ms}}
