# storm-plan-91, seed 91: violated: at-least-once: of 1250 input records, 23 lost and 200 duplicated
version: 1
name: storm-plan-91
summary: "A random fault plan for generated."
system: storm
cluster:
  workers:
    count: 3
  stores: 3
job:
  sources:
    in1:
      partitions: 2
      out_of_order: 0s
      partition_by: key
  operators:
    running_aggregate1:
      from: in1
      running_aggregate:
        aggregate: min
    running_aggregate2:
      from: running_aggregate1
      running_aggregate:
        aggregate: max
        entry_size: 100B
  sinks:
    out_running_aggregate2:
      from: running_aggregate2
      partitions: 1
workload:
  rate: 50/s
  keys:
    count: 200
  duration: 25s
  out_of_order: 200ms
  linger: 200ms
engine:
  request:
    timeout: 2s
  costs:
    per_record: 30ns
kafka:
  broker_session_timeout: 2s
  broker_heartbeat_interval: 500ms
  replica_lag_time: 2s
  flush_interval: 0s
  high_watermark_checkpoint_interval: 1s
  broker_startup: 0s
  metadata_max_age: 3s
storm:
  message_timeout: 15s
  max_spout_pending: 100
  offset_commit_period: 1s
  late_tuple_stream: true
  state:
    provider: redis
  nimbus:
    monitor_interval: 3s
    task_timeout: 5s
    task_launch: 10s
    session_timeout: 10s
  worker:
    refresh_interval: 1s
faults:
  - id: F1
    on:
      event: partition.led
      nth: 8
      after: 63ms
    clock_drift:
      nodes: "leader-of(broker-*)"
      per_second: 4ms
    for: 61417ms
    must_touch: false
  - id: F2
    at: 0s
    delay:
      link: all
      type: [log.end-transaction, log.leader-unreached, log.commit-offset, consensus.request-vote, consensus.vote, controller.register-broker, client.metadata, controller.heartbeat, controller.fetch-metadata, controller.heartbeat, log.fetch, log.fetch, log.init-producer, storm.checkpoint, storm.heartbeat, storm.state-get, storm.trees-acked, storm.tuples]
      share: 58%
      add: "uniform(1ms, 12627ms)"
    for: 37875ms
    must_touch: false
load_after_recovery: 500ms
expect:
  converge_within: 10min
reproduces:
  build: 0.2.0-67c714418b7f3e8a
  seed: 91
  digest: 5df85665190ce60c5801914df75156ff
  violated: at-least-once
