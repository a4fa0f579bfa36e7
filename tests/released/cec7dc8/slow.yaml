# Its limit is too short, so that a run writes a reproducer and a remedy.
version: 2
name: slow
system: flink
cluster: {workers: 2}
job:
  sources: {orders: {partitions: 2}}
  sinks: {copies: orders}
engine: {checkpoint: {interval: 10s}}
workload: {rate: 5/s, duration: 3min}
faults: [{at: 25s, phase: fixed, crash: workers, for: 20s}]
expect: {recovery_time: 40s}
