# yaml-language-server: $schema=../../scenario.schema.json
version: 2
name: leader-gone-for-good
summary: The leading coordinator is lost with its disk, and the job restarts under the remaining two.
system: flink
assume: idle
tags: [power, coordinator, consensus]
cluster: {coordinators: 3, workers: {count: 3}, brokers: 2}
job:
  sources: {events: {partitions: 4, out_of_order: 300ms}}
  operators: {per_key: {from: events, window: {tumbling: 5s, aggregate: sum}}}
  sinks: {totals: {from: per_key, partitions: 2}}
workload: {rate: 400/s, keys: {count: 40}, duration: 20s, out_of_order: 200ms}
engine: {checkpoint: {interval: 2s, timeout: 10s}, heartbeat: {interval: 500ms, timeout: 4s}}
faults:
  - {id: F1, at: 9s, power_off: leader-of(coordinators), permanent: true}
expect: {guarantee: exactly_once}
