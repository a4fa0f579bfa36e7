version: 2
name: views
summary: No `system`, a linked manifest with the cluster of `job.busy`, a deleted pod and resent records.
settings_from: [deployment.yaml]
seeds: 2
job:
  sources: {views: {partitions: 2}}
  operators:
    by_id: {from: views, key_by: id}
    unique: {from: by_id, deduplicate: {within: 10s}}
  sinks: {unique_views: {from: unique, mode: transactional}}
  state: 10MB
  busy: 30%
  busy_on: {parallelism: 2, workers: 2, slots: 1, cores: 2}
workload: {rate: 5/s, duration: 4min, columns: {id: sequence()}}
faults:
  - {at: 15s, phase: fixed, delete_pod: worker-1}
  - {at: 200s, resend: 10%, for: 10s}
expect: {exactly_once: true, recovery_time: 3min}
