# yaml-language-server: $schema=../../scenario.schema.json
version: 2
name: torn-uploads-of-concurrent-checkpoints
summary: The store's disk fails during concurrent checkpoints, whose partial files must be deleted when they are aborted.
system: flink
assume: idle
tags: [store, disk, checkpoint, storage]
cluster: {workers: {count: 3}, brokers: 2, disk: {capacity: 200MB}}
job:
  sources: {events: {partitions: 4, out_of_order: 300ms}}
  operators: {per_key: {from: events, window: {tumbling: 1h, aggregate: sum}, parallelism: 2}}
  sinks: {totals: {from: per_key, partitions: 2}}
workload: {rate: 400/s, keys: {count: 2k}, duration: 1min, out_of_order: 200ms}
engine: {weight: {state: 1000}, checkpoint: {interval: 4s, timeout: 10s, max_concurrent: 2}, restart: {max: 2s}}
faults:
  - {id: refuses, on: {event: checkpoint.triggered, nth: 5, after: 400ms}, fail_disk: store-1, for: 15s}
expect: {guarantee: exactly_once, recovery_time: {max: 3min}, converge_within: 10min}
