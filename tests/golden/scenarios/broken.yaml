version: 0
name: Broken Scenario
sumary: a misspelt key
cluster:
  coordinators: 1
  brokers: 0
  workers: {count: 3, slots: 2, slots: 3}
  network: {latency: 5, bandwidth: fast, loss: 250%}
job:
  sources:
    orders: {partitions: many, out_of_order: 2}
  operators:
    big: {from: order, filter: {at_lest: 100}}
    per_user: {from: big, window: {tumbling: 10, aggregate: summ}, paralellism: 2}
    idle: {from: big}
  sinks:
    totals: {partitions: 2}
workload: {rate: 50k, keys: {count: 10k, skew: zipf}, duration: 0s, key: customer}
engine:
  protocol: alligned
  checkpoint: {intervall: 5s, timeout: [30s]}
faults:
  - {id: F1, on: {event: checkpoint.complete, nth: 3}, kill: worker-9}
  - {id: F2, at: 30s, partition: [[worker-1, worker-7], rest], for: 8s, direction: sideways}
  - {id: F2, at: 5s, every: 10s, on: job.running, delay: {link: worker-* -> broker-*, add: 200}, for: 3s}
  - {at: 5s, kil: worker-1}
  - {after: F7, kill: worker-1, for: 5s}
  - {on: {event: checkpoint.completed, phase: before}, pause: worker-1}
expect:
  exactly_once: maybe
  recovery_time: {max: -20s}
  violated: [exactly-onze]
