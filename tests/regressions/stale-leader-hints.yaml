# Brokers with stale metadata must not send clients back and forth while messages are duplicated.
version: 1
name: stale-leader-hints
summary: "A random fault plan for spark-zone-lost."
system: spark
tags: [spark, zones]
cluster:
  zones: [a, b, c]
  coordinators: 3
  workers:
    count: 3
  brokers: 3
  replicas: 3
  controllers: 3
  stores: 3
job:
  sources:
    events:
      partitions: 4
      out_of_order: 500ms
  operators:
    per_key:
      from: events
      window:
        tumbling: 5s
        aggregate: sum
      parallelism: 4
  sinks:
    totals:
      from: per_key
workload:
  rate: 100/s
  keys:
    count: 50
  duration: 70s
  out_of_order: 400ms
  linger: 500ms
kafka:
  flush_interval: 0s
spark:
  trigger: 5s
  driver_timeout: 20s
  startup:
    driver: 8s
    first_batch: 3s
faults:
  - id: F1
    at: 37110ms
    drop:
      link: "leader-of(coordinator-*) <-> coordinator-*"
    for: 449142ms
    must_touch: false
  - id: F2
    at: 0s
    duplicate:
      link: all
      after: "uniform(1ms, 3232ms)"
    for: 105375ms
    must_touch: false
  - id: F3
    at: 0s
    delay:
      link: all
      type: [executor.stop, log.keep-transactions, log.read-control, log.commit-offset, controller.heartbeat]
      share: 12%
      add: "uniform(1ms, 35127ms)"
    for: 105375ms
    must_touch: false
expect:
  guarantee: exactly_once
  accept: [spark-two-drivers]  # F1 separates the drivers
reproduces:
  build: 0.1.0-4b8e0e0746932af1
  seed: 181
