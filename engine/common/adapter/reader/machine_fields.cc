// The option table of a stream engine's machines.
#include "engine/common/adapter/reader/machine_fields.h"

#include "engine/common/adapter/spec/machines.h"
#include "harness/reader/field_builders.h"

namespace wavetank::adapter {

using harness::option;

namespace {

const OptionTable& workers_options() {
  static const OptionTable table(
      "workers",
      {
          option("count", &WorkersSpec::count, "Number of workers."),
          option("slots", &WorkersSpec::slots, "Task slots per worker. A slot runs one parallel slice of the job."),
          option("cores", &WorkersSpec::cores, "CPU cores per worker."),
          option("deployed_cores", &WorkersSpec::deployed_cores,
                 "The cores of a real worker, if `cores` is higher because tasks are partly blocked. Only `tune "
                 "--size` reads it, as a worker's cost. 0: `cores`."),
          option(
              "speed", &WorkersSpec::speed,
              "CPU speed relative to `engine.costs`, from 0.01 to 100: at 2, work takes half the time. A list such as "
              "`[1, 1, 0.5]` is assigned to the workers in turn."),
          option(
              "memory", &WorkersSpec::memory,
              "Memory per worker for keyed state, like Flink's taskmanager.memory.managed.size with RocksDB. Accesses "
              "to the share of the state beyond it wait for `cluster.disk`. Under Spark, the heap of an executor "
              "(spark.executor.memory). 0: unlimited. Other systems refuse it."),
          option("zones", &WorkersSpec::zones, "Zones of the workers. Overrides `cluster.zones`."),
      });
  return table;
}

const OptionTable& store_disk_options() {
  static const OptionTable table(
      "store_disk", {
                        option("read", &StoreDiskSpec::read,
                               "Read bandwidth, shared by all workers. Defaults to `cluster.disk.bandwidth`."),
                        option("write", &StoreDiskSpec::write,
                               "Write bandwidth, shared by all workers. Defaults to `cluster.disk.bandwidth`."),
                    });
  return table;
}

const OptionTable& object_store_options() {
  static const OptionTable table("object_store",
                                 {option("per_client", &ObjectStoreSpec::per_client,
                                         "Throughput of each worker in each direction, such as 150MB/s. The worker's "
                                         "tasks share it, and `cluster.network.bandwidth` limits it.")});
  return table;
}

}  // namespace

const OptionTable& machines_options() {
  static const OptionTable table(
      "cluster",
      {
          option("coordinators", &MachinesSpec::coordinators,
                 "Number of coordinators (JobManagers): 1, or 3 or 5 with leader election. For Flink, see also "
                 "flink_high_availability."),
          section("workers", &MachinesSpec::workers, workers_options(), "The machines that run tasks (TaskManagers)."),
          option("brokers", &MachinesSpec::brokers,
                 "Number of log brokers. Also accepts `{count: 4, replicas: 3, min_in_sync: 2}`."),
          option("replicas", &MachinesSpec::replicas,
                 "Replication factor of each partition: 1, 3 or 5 with `raft`, and any number with `kafka`."),
          option("min_in_sync", &MachinesSpec::min_in_sync,
                 "Like Kafka's min.insync.replicas: a write waits for all in-sync replicas and is rejected while there "
                 "are fewer than this. With 0, a write waits for the fastest majority; with `kafka`, 0 means 1."),
          option("replication", &MachinesSpec::replication,
                 "How brokers replicate. `raft`: each partition elects its own leader. `kafka`: a controller chooses "
                 "leaders from the in-sync replicas, as in Kafka. With `assume: idle`, every system but `flink` and "
                 "`barrier` keeps `kafka`.")
              .one_of({"raft", "kafka"}),
          option("controllers", &MachinesSpec::controllers,
                 "Number of Kafka controllers, for `replication: kafka`: 1, 3 or 5."),
          option("stores", &MachinesSpec::stores,
                 "Number of snapshot stores (checkpoint storage): 1, or 3 or 5 that each hold a copy."),
          option("clients", &MachinesSpec::clients, "Number of clients that produce the input."),
          section("store_disk", &MachinesSpec::store_disk, store_disk_options(),
                  "Disk bandwidth of the snapshot stores, if it differs from `cluster.disk`."),
          section("object_store", &MachinesSpec::object_store, object_store_options(),
                  "Makes the checkpoint storage scale with its clients, like S3. For `flink`, `spark` and `barrier`."),
      });
  return table;
}

}  // namespace wavetank::adapter
