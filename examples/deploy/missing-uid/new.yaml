# Adds a filter. That changes the generated id of the operator `number`, so its counts are dropped.
extends: previous.yaml
name: missing-uid
flink: {arguments: [--filter]}
