# yaml-language-server: $schema=../../scenario.schema.json
# `min_in_sync` is Kafka's min.insync.replicas. The followers on broker-2 cannot fetch, so writes stall for
# `kafka.replica_lag_time`, shortened here from its default of 30 s, and then continue with two replicas.
version: 2
extends: ../../bases/flink-totals.yaml
name: replica-falls-out-of-sync
summary: Writes wait until a lagging follower leaves the in-sync replicas.
tags: [broker, replicas, drop, in-sync, example]
cluster: {brokers: {count: 4, replicas: 3, min_in_sync: 2}}
kafka: {replica_lag_time: 10s}
faults:
  - {id: lagging, at: 30s, drop: {link: broker-2 -> broker-*, type: follower.fetch}, for: 1min}
expect: {guarantee: exactly_once, recovery_time: {max: 1min}, accept: [flink-rpc-timeout]}
