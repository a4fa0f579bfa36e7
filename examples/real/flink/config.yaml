# Flink's configuration. The first group matches scenario.yaml.
parallelism.default: 2
taskmanager.numberOfTaskSlots: 1
execution.checkpointing.interval: 2s
heartbeat.interval: 1s
heartbeat.timeout: 6s
restart-strategy.type: fixed-delay
restart-strategy.fixed-delay.delay: 1s
restart-strategy.fixed-delay.attempts: 100

jobmanager.rpc.address: coordinator-1
jobmanager.rpc.port: 6123
rest.address: localhost

# The scripts of a Flink distribution would compute these.
taskmanager.cpu.cores: 1
taskmanager.memory.task.heap.size: 256m
taskmanager.memory.task.off-heap.size: 0b
taskmanager.memory.framework.heap.size: 128m
taskmanager.memory.framework.off-heap.size: 128m
taskmanager.memory.network.min: 16m
taskmanager.memory.network.max: 16m
taskmanager.memory.managed.size: 16m
taskmanager.memory.jvm-metaspace.size: 256m
taskmanager.memory.jvm-overhead.min: 192m
taskmanager.memory.jvm-overhead.max: 192m
