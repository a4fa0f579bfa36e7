# yaml-language-server: $schema=../../scenario.schema.json
version: 2
name: many-partitions-of-a-dead-broker
summary: A task that reads 150 partitions loses the leader of a third of them, and must find all new leaders in parallel.
system: flink
assume: idle
tags: [broker, replicas, permanent, power]
cluster: {workers: {count: 3}, brokers: {count: 3, replicas: 3, min_in_sync: 2, replication: kafka}}
job:
  sources: {events: {partitions: 150, parallelism: 1, out_of_order: 300ms}}
  operators: {per_key: {from: events, window: {tumbling: 1s, aggregate: sum}, parallelism: 3}}
  sinks: {totals: {from: per_key, partitions: 3}}
workload: {rate: 600/s, keys: {count: 40}, duration: 30s, out_of_order: 200ms}
engine: {checkpoint: {interval: 2s}, request: {delivery_timeout: 2min}, restart: {strategy: none}}
faults:
  - {id: gone, at: 8s, power_off: broker-1, permanent: true}
expect: {guarantee: exactly_once, converge_within: 60s}
