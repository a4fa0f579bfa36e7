# yaml-language-server: $schema=../../scenario.schema.json
version: 2
name: only-worker-dies-before-its-commit
summary: The only TaskManager dies between a checkpoint and its commit, and the output is not overdue until Flink has noticed that.
system: flink
tags: [commit, crash, worker]
cluster: {workers: {count: 1, slots: 1}}
job:
  sources: {events: {partitions: 1}}
  sinks: {out: {from: events, partitions: 1}}
workload: {rate: 20/s, duration: 2min}
engine: {checkpoint: {interval: 5s}}
faults:
  - {id: crash, on: {event: checkpoint.completed, nth: 3, phase: before-notify}, kill: worker-1, restart_after: 1s}
expect: {guarantee: exactly_once}
