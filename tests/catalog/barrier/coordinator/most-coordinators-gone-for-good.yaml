# yaml-language-server: $schema=../../scenario.schema.json
version: 2
name: most-coordinators-gone-for-good
summary: Two of three coordinators are lost permanently, so the job must stall without violating any other invariant.
system: barrier
assume: idle
tags: [coordinator, permanent, power, expected-failure]
cluster: {coordinators: 3}
job:
  sources: {events: {partitions: 2, out_of_order: 300ms}}
  operators: {per_key: {from: events, window: {tumbling: 1s, aggregate: sum}}}
  sinks: {totals: {from: per_key, partitions: 2}}
workload: {rate: 200/s, keys: {count: 40}, duration: 12s, out_of_order: 200ms}
engine: {checkpoint: {interval: 2s}}
faults:
  - {id: gone, at: 7s, power_off: [coordinator-1, coordinator-2], permanent: true}
expect: {guarantee: exactly_once, violated: [convergence], converge_within: 20s}
