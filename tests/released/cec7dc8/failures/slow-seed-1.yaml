# slow, seed 1: violated: recovery-time: 1 recovery, longest 53.5 s (limit 40.0 s)
# Reproduce: wavetank run failures/slow-seed-1.yaml --seed 1
# Check whether it still fails, with any build: wavetank run failures/slow-seed-1.yaml
# Found by: wavetank run slow.yaml --seed 1
# Digest with wavetank 0.7.0 (cec7dc817d81, Release, GCC 16.2.0): a53baa9d358d9331e8fc98d743b8af26
version: 2
name: slow
system: flink
scale: auto
cluster:
  workers:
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
    orders:
      partitions: 2
  sinks:
    copies:
      from: orders
  busy: 40%
workload:
  rate: 5/s
  record_size: 500B
  duration: 3min
engine:
  profile: flink-2
  checkpoint:
    interval: 10s
  costs:
    per_record: 159779129ns
  transaction_timeout: 15min
faults:
  - id: F1
    at: 25s
    phase: fixed
    kill:
      nodes: workers
    restart_after: 20s
    anchor:
      event: checkpoint.completed
      phase: after-notify
      nth: 2
      after: 5026209039ns
expect:
  recovery_time:
    max: 40s
reproduces:
  build: 0.7.0-bf6962565118b71e
  seed: 1
  digest: a53baa9d358d9331e8fc98d743b8af26
  violated: recovery-time
# Wavetank does not replace this file once it is edited. Checksum: ec0412e9
