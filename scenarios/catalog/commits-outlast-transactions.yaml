# yaml-language-server: $schema=./scenario.schema.json
version: 1
name: commits-outlast-transactions
summary: One sink has committed, another cannot until its transactions expire; results are lost, and the job says so and stops.
tags: [crash, drop, timeouts, expected-failure]
cluster: {workers: {count: 3}, brokers: 2}
job:
  sources: {events: {partitions: 4, out_of_order: 300ms}}
  operators: {per_key: {from: events, window: {tumbling: 1s, aggregate: sum}}}
  sinks: {totals: {from: per_key, partitions: 2}}
workload: {rate: 400/s, keys: {count: 40}, duration: 20s, out_of_order: 200ms}
engine: {checkpoint: {interval: 2s, timeout: 10s}, heartbeat: {interval: 500ms, timeout: 2s},
  transaction_timeout: 5s}
faults:
  - {id: F1, at: 1s, drop: {link: worker-* -> broker-2, type: log.end-transaction}, for: 8s}
  # While it lives the coordinator would ask brokers to keep what is open.
  - {id: F2, on: {event: sink.committed, nth: 2}, kill: 'coordinator-1, worker-*', restart_after: 9s}
expect: {guarantee: none, violated: [convergence, exactly-once], converge_within: 20s}
