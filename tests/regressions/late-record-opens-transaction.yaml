# A transaction that a late record has opened holds back another task's results in the same partition.
version: 2
name: late-record-opens-transaction
system: flink
scale: auto
flink_high_availability: enabled
cluster:
  workers:
    count: 3
    cores: 4
  brokers: 3
  replicas: 3
  replication: kafka
  object_store:
    per_client: 1200Mbit/s
  network:
    bandwidth: 10Gbit/s
job:
  sources:
    events:
      partitions: 4
      out_of_order: 200ms
  operators:
    per_key:
      from: events
      window:
        tumbling: 1s
        aggregate: sum
  sinks:
    totals:
      from: per_key
      partitions: 2
  busy: 40%
workload:
  rate: 100/s
  record_size: 500B
  keys:
    count: 40
  duration: 3min
  out_of_order: 1500ms
  linger: 500ms
engine:
  profile: flink-2
  checkpoint:
    interval: 10s
  costs:
    per_record: 9998.77us
  transaction_timeout: 15min
faults:
  - id: F1
    at: 30s
    kill:
      nodes: "any 1 of owner-of(*)"
    restart_after: 2s
    anchor:
      event: checkpoint.completed
      phase: after-notify
      nth: 3
      after: 7682368089ns
expect:
  guarantee: exactly_once
  late: 1..
  recovery_time:
    max: 90s
  accept: flink-restored-watermark
reproduces:
  build: 0.7.0-5b1ac0110f47b62b
  seed: 4
  digest: d99c8eb05c6ae82579c6c6550daecda3
  violated: delivery
