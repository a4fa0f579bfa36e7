# yaml-language-server: $schema=./scenario.schema.json
version: 1
name: cut-off-leader-is-overwritten
summary: A replica that led replaces the end of its log with the next leader's, also on its disk.
tags: [broker, replicas, partition]
cluster: {workers: {count: 2, slots: 1}, brokers: 3, replicas: 3}
job:
  sources: {src: {partitions: 2}}
  sinks: {out: {from: src, partitions: 2}}
workload: {rate: 200/s, duration: 20s}
engine: {checkpoint: {interval: 2s}}
faults:
  - {at: 5s, partition: {groups: [broker-1, 'broker-2, broker-3']}, for: 5s}
expect: {guarantee: exactly_once}
