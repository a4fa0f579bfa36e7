version: 2
name: totals
system: spark
job:
  sources: {orders: {partitions: 2}}
  operators: {per_shop: {from: orders, running_aggregate: {}}}
  sinks: {totals: per_shop}
workload: {rate: 5/s, duration: 2min}
faults: [{at: 40s, crash: worker-1, for: 5s}]
