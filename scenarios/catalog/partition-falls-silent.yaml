# yaml-language-server: $schema=./scenario.schema.json
version: 1
name: partition-falls-silent
summary: One partition gets no more records and holds all windows open. A restored source still knows how far that one had come.
tags: [boundary, event-time, worker, crash]
cluster: {workers: {count: 2}}
job:
  sources: {events: {partitions: 3, parallelism: 2, out_of_order: 300ms}}
  operators: {per_key: {from: events, window: {tumbling: 1s, aggregate: sum}}}
  sinks: {totals: {from: per_key}}
workload: {rate: 300/s, keys: {count: 20}, duration: 10s, out_of_order: 200ms, silent: {partitions: 1, after: 3s}}
engine: {checkpoint: {interval: 1s}}
faults:
  - {id: F1, at: 6s, kill: any 1 of owner-of(*), restart_after: 1s}
expect: {guarantee: exactly_once, late: 0}
