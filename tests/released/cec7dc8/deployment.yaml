# Model-written.
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: views}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    taskmanager.numberOfTaskSlots: "1"
    state.backend.type: rocksdb
    execution.checkpointing.incremental: "true"
    execution.checkpointing.interval: 10s
    execution.checkpointing.dir: s3://shop/checkpoints
    high-availability.type: kubernetes
    high-availability.storageDir: s3://shop/recovery
  taskManager: {resource: {memory: 4g, cpu: 2}}
  job: {parallelism: 2, upgradeMode: last-state}
