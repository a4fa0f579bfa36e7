# yaml-language-server: $schema=./scenario.schema.json
version: 1
name: new-leader-inherits-a-long-transaction
summary: Transactions stay open for longer than their timeout, for their sinks renew them. A replica that begins to lead has heard of no renewal, and must keep them all the same.
tags: [broker, replicas, transaction]
cluster: {brokers: 3, replicas: 3}
job:
  sources: {events: {partitions: 3}}
  sinks: {copy: {from: events, partitions: 3}}
workload: {rate: 20k/s, keys: {count: 20}, duration: 22s}
engine: {checkpoint: {interval: 20s}, transaction_timeout: 10s, weight: {record: 200}, restart: {strategy: none}}
faults:
  - {id: leader, at: 14s, kill: broker-1, restart_after: 5s}
expect: {guarantee: exactly_once}
