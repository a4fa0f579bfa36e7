# yaml-language-server: $schema=../../scenario.schema.json
# The 70 s pause exceeds the 50 s heartbeat timeout. The job fails over, and the worker then resumes its
# old tasks, whose results must not be committed.
version: 2
extends: ../../bases/flink-totals.yaml
name: zombie-worker-pause
summary: A long GC pause turns a worker into a zombie.
tags: [pause, worker, zombie, example]
workload: {duration: 4min}
faults:
  - {id: F1, at: 30s, pause: any 1 of owner-of(*), for: 70s}
expect: {guarantee: exactly_once, recovery_time: {max: 150s}}
