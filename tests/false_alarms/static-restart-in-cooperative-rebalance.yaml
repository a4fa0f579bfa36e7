# Static members restart between the two steps of a cooperative rebalance.
# Seed: 321
# Caused by: consumer.partition_assignment_strategy
version: 1
name: static-restart-in-cooperative-rebalance
system: kafka-consumer
cluster:
  brokers: 2
job:
  sources:
    in1:
      partitions: 1
      out_of_order: 500ms
    in2:
      partitions: 1
      out_of_order: 500ms
  operators:
    map1:
      from: [in1, in2]
      map:
        multiply: 1
        cost: 100us
    filter2:
      from: map1
      filter:
        at_least: 30
        remainder: 0
    map3:
      from: filter2
      map:
        multiply: 2
        cost: 2ms
  sinks:
    out_map3:
      from: map3
      partitions: 2
workload:
  rate: 10/s
  keys:
    count: 3
  duration: 15s
  out_of_order: 200ms
  linger: 200ms
engine:
  request:
    backoff_max: 10s
  queues:
    broker_writes: 100
kafka:
  broker_session_timeout: 2s
  broker_heartbeat_interval: 500ms
  replica_lag_time: 5s
  replica_socket_timeout: 3s
  flush_interval: 0s
  high_watermark_checkpoint_interval: 3s
  initial_rebalance_delay: 0s
  eligible_leader_replicas: true
  metadata_max_age: 10s
consumer:
  commit: before_processing
  auto_commit_interval: 2s
  partition_assignment_strategy: cooperative_sticky
  static_membership: true
  session_timeout: 6s
  heartbeat_interval: 1s
  transaction_timeout: 30s
  restart_delay: 3s
faults:
  - id: F1
    at: 6073ms
    pause:
      nodes: "any 1 of worker-*"
    for: 9628ms
    anchor:
      event: group.rebalancing
      nth: 2
      after: 3066071912ns
    until:
      event: producer.fenced
    must_touch: false
  - id: F5
    at: 13467ms
    kill:
      nodes: "worker-*"
    restart_after: 5098ms
    anchor:
      event: group.rebalancing
      nth: 4
      after: 4465721059ns
    must_touch: false
  - id: F6
    at: 0s
    delay:
      link: all
      share: 7%
      add: "uniform(1ms, 7627ms)"
    for: 22875ms
    must_touch: false
  - id: F7
    at: 0s
    drop:
      link: all
      type: [group.synced, group.consumer-heartbeat, log.produce, log.init-producer, log.end-transaction, log.fetched, consensus.appended, consensus.timeout-now, consensus.recovery-request, client.metadata, group.heartbeat, group.offsets-committed, log.fetch, log.fetch, log.fetched, client.connected, controller.fetch-metadata, controller.metadata, group.commit-offsets, log.produced]
      share: 42%
    for: 22875ms
    must_touch: false
expect:
  converge_within: 10min
