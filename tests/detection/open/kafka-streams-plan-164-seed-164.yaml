# kafka-streams-plan-164, seed 164: not_converged: convergence: not recovered within 600 s (expect.converge_within)
version: 1
name: kafka-streams-plan-164
summary: "A random fault plan for generated."
system: kafka-streams
cluster:
  workers:
    count: 3
  brokers: 2
job:
  sources:
    in1:
      partitions: 3
      out_of_order: 2s
  operators:
    union1:
      from: in1
      union:
        cost: 5us
      parallelism: 3
    sliding_window2:
      from: union1
      sliding_window:
        size: 1s
        slide: 1s
        allowed_lateness: 500ms
        aggregates: ["n = count()", "a = sum(x)", "b = min(x)", "c = max(x)", "d = avg(x)"]
        entry_size: 200B
        cost: 5us
      parallelism: 2
    select2:
      from: sliding_window2
      select:
        columns: [k, "x = (n + coalesce(a + b + c + round(d), 0)) % 1000"]
        cost: 5us
      parallelism: 3
  sinks:
    out_select2:
      from: select2
      partitions: 1
    out_in1:
      from: in1
      partitions: 1
workload:
  rate: 20/s
  keys:
    count: 40
    skew: "zipf(1.1)"
  duration: 25s
  out_of_order: 200ms
  late:
    share: 2%
    by: 3s
  columns: ["k = key", "x = sequence()"]
  linger: 200ms
engine:
  queues:
    client_batches: 16
kafka:
  broker_session_timeout: 2s
  broker_heartbeat_interval: 500ms
  replica_lag_time: 2s
  replica_socket_timeout: 3s
  flush_interval: 0s
  high_watermark_checkpoint_interval: 3s
  cleaner_interval: 3s
  broker_startup: 0s
  metadata_max_age: 3s
streams:
  processing_guarantee: exactly_once_v2
  commit_interval: 300ms
  standbys: 1
  session_timeout: 10s
  heartbeat_interval: 500ms
  max_poll_interval: 15s
  max_poll_records: 5
  static_membership: true
  task_timeout: 15s
  cache_size: 4KiB
  startup:
    process: 1500ms
faults:
  - id: F1
    at: 5589ms
    partition:
      groups: ["leader-of(broker-*)", rest]
    for: 29551ms
    anchor:
      event: group.rebalancing
      after: 5583016385ns
    must_touch: false
  - id: F2
    after:
      fault: F1
      delay: 1898ms
    drop:
      link: "leader-of(broker-*) <-> broker-*"
    for: 18181ms
    must_touch: false
  - id: F3
    after:
      fault: F2
    partition:
      groups: [broker-2, broker-1]
    for: 24209ms
    must_touch: false
  - id: F4
    after:
      fault: F3
    drop:
      link: "leader-of(broker-*) <-> broker-*"
    for: 20012ms
    must_touch: false
  - id: F6
    at: 0s
    delay:
      link: all
      type: [transaction.write-marker, group.commit-offsets, log.recovery-reply, consensus.install-snapshot, consensus.recovery-reply, consensus.diverging-epoch, controller.register-broker, controller.alter-partition, client.connect, client.metadata, controller.heartbeat, group.offsets, transaction.add-partition, transaction.init-producer-id]
      share: 3%
      add: "uniform(1ms, 11250ms)"
    for: 37875ms
    must_touch: false
  - id: F7
    at: 0s
    echo:
      link: all
      copies: 100
      after: "uniform(1ms, 30250ms)"
    for: 37875ms
    must_touch: false
expect:
  converge_within: 10min
reproduces:
  build: 0.2.0-67c714418b7f3e8a
  seed: 164
  violated: convergence
