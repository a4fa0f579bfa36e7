# yaml-language-server: $schema=../../scenario.schema.json
version: 2
extends: ../../bases/windowed-sum.yaml
name: store-disk-full
summary: The snapshot store's disk is temporarily full, and the job survives the failed checkpoints.
tags: [disk, store, storage]
engine: {checkpoint: {tolerable_failures: 5}, restart: {strategy: none}}
faults:
  - {id: F1, at: 6s, fail_disk: {nodes: store-1, operation: append, reason: full}, for: 5s}
expect: {guarantee: exactly_once}
