# yaml-language-server: $schema=../../scenario.schema.json
# One worker runs no tasks and loads every completed checkpoint. When another dies, nothing is downloaded.
# Compare: wavetank compare standby-takes-over --vary engine.standby_workers=0,1
version: 2
name: standby-takes-over
summary: A standby worker takes over large state without a download.
system: barrier
tags: [standby, crash, restore]
cluster:
  workers: {count: 3, slots: 2}
  network: {bandwidth: 1Gbit/s}
job:
  sources: {events: {partitions: 4}}
  operators: {per_key: {from: events, running_aggregate: {aggregate: sum}}}
  sinks: {totals: {from: per_key}}
workload: {rate: 200/s, keys: {count: 200}, duration: 50s}
engine:
  standby_workers: 1
  checkpoint: {interval: 15s}
  weight: {state: 40000}
faults:
  - {id: crash, at: 29s, phase: fixed, kill: owner-of(per_key/0), permanent: true}
expect:
  recovery_time: {max: 10s}
