# yaml-language-server: $schema=../../scenario.schema.json
version: 2
name: store-misreads-now-and-then
summary: The store misreads 3% of all chunks, and retries still restore a large state.
system: barrier
assume: idle
tags: [disk, store, checkpoint]
cluster: {workers: {count: 3}, brokers: 2}
job:
  sources: {events: {partitions: 2, out_of_order: 300ms}}
  operators:
    some: {from: events, filter: {at_least: 50}}
    per_key: {from: events, window: {tumbling: 2h, aggregate: sum}}
  sinks:
    alerts: {from: some}
    totals: {from: per_key}
workload: {rate: 500/s, keys: {count: 10k}, duration: 25s}
engine: {weight: {state: 1000}}
faults:
  - {id: bit, at: 15s, misread_disk: {nodes: store-1, share: 3%}, for: 5min}
  - {id: crash, at: 20s, kill: "any 1 of owner-of(per_key/0)", restart_after: 500ms}
expect: {guarantee: exactly_once, converge_within: 10min, recovery_time: {max: 15s}}
