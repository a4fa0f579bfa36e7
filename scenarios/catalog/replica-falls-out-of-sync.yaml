# yaml-language-server: $schema=./scenario.schema.json
version: 1
name: replica-falls-out-of-sync
summary: A broker is lost for good. Writes wait for it until it is out of sync, as in Kafka, and then go on with two replicas.
tags: [broker, replicas, permanent, power, in-sync]
cluster: {brokers: {count: 4, replicas: 3, min_in_sync: 2}}
job:
  sources: {events: {partitions: 2, out_of_order: 300ms}}
  operators: {per_key: {from: events, window: {tumbling: 1s, aggregate: sum}}}
  sinks: {totals: {from: per_key}}
workload: {rate: 400/s, keys: {count: 40}, duration: 20s, out_of_order: 200ms}
engine: {checkpoint: {interval: 2s}}
faults:
  - {id: gone, at: 6s, power_off: broker-2, permanent: true}
expect: {guarantee: exactly_once, recovery_time: {max: 15s}}
