# yaml-language-server: $schema=../../scenario.schema.json
# The standby has to wait for the old leader's lease, but not for a new process. Compare with coordinator-killed.
version: 2
extends: ../../bases/flink-totals.yaml
name: leader-killed
summary: The leading JobManager crashes; a standby restarts the job.
tags: [crash, coordinator, consensus, example]
cluster: {coordinators: 3}
faults:
  - {id: F1, at: 30s, kill: leader-of(coordinators), restart_after: 30s}
expect: {guarantee: exactly_once}
