// The keys and faults that a stream engine accepts, so that one file serves all engines, but does not simulate.
#include <algorithm>

#include "systems/pipeline/system.h"
#include "systems/pipeline/text/foreign_sections.h"

namespace wavetank::pipeline {
namespace {

using scenarios::IgnoredFault;
using scenarios::IgnoredKey;

/// The keys of `engine` that StreamSystem::read() keeps.
constexpr std::string_view kSharedEngineKeys[] = {"costs",  "weight",    "request",     "retry_budget",
                                                  "queues", "consensus", "replication", "retention"};

constexpr const char* kBarrierOnly = "only the barrier engine has this setting";
constexpr const char* kWithKafka = "with cluster.brokers.replication: kafka";
constexpr const char* kWithoutKafka = "without cluster.brokers.replication: kafka";
constexpr const char* kOneMemberPerWorker = "each worker runs one consumer; use cluster.workers.count";

bool uses_coordinators(std::string_view system) { return system == "kafka-streams" || system == "kafka-consumer"; }

struct SystemKey {
  std::string_view key;
  std::vector<std::string_view> ignored_by;
  std::string_view hint = {};
};

const std::vector<SystemKey>& keys_of_some_systems() {
  static const std::vector<SystemKey> kKeys{
      {"cluster.coordinators", {"kafka-streams"}, "the brokers coordinate the instances"},
      {"cluster.stores", {"kafka-streams", "active-replicas"}, "this system has no snapshot store"},
      {"cluster.store_disk", {"kafka-streams", "active-replicas"}, "this system has no snapshot store"},
      {"cluster.object_store",
       {"kafka-streams", "kafka-consumer", "active-replicas"},
       "this system has no snapshot store"},
      {"cluster.object_store", {"storm"}, "Storm keeps its state in a database; use cluster.store_disk"},
      {"cluster.workers.slots", {"kafka-streams"}, "use streams.threads"},
      {"cluster.workers.slots", {"spark"}, "an executor runs one task per core; use cluster.workers.cores"},
      {"cluster.workers.slots", {"storm"}, "use storm.workers"},
      {"job.max_parallelism", {"kafka-streams", "spark", "storm"}, "this system has no key groups"},
      {"job.sources.*.idle_timeout", {"kafka-streams", "spark", "storm"}, "this system has no idleness detection"},
      {"job.sources.*.offset_reset", {"spark"}, "Spark manages its own offsets; use spark.fail_on_data_loss"},
      {"job.sources.*.discovery_interval", {"spark", "active-replicas"}, "each batch or round reads all partitions"},
      {"job.sinks.*.parallelism", {"kafka-streams", "spark"}, "a sink runs in the tasks of its input"},
      {"cluster.coordinators", {"kafka-consumer"}, "the brokers coordinate the members"},
      {"cluster.stores", {"kafka-consumer"}, "this system has no snapshot store"},
      {"cluster.store_disk", {"kafka-consumer"}, "this system has no snapshot store"},
      {"cluster.workers.slots", {"kafka-consumer"}, kOneMemberPerWorker},
      {"job.sources.*.parallelism", {"kafka-consumer"}, kOneMemberPerWorker},
      {"job.operators.*.parallelism", {"kafka-consumer"}, kOneMemberPerWorker},
      {"job.sinks.*.parallelism", {"kafka-consumer"}, kOneMemberPerWorker},
      {"job.max_parallelism", {"kafka-consumer"}, "this system has no key groups"},
      {"job.sources.*.idle_timeout", {"kafka-consumer"}, "this system has no watermarks"},
  };
  return kKeys;
}

void add_barrier_keys(std::vector<IgnoredKey>& keys) {
  for (const Option& option : engine::engine_options().options())
    if (std::ranges::count(kSharedEngineKeys, option.name) == 0)
      keys.push_back({"engine." + option.name, "", kBarrierOnly});
  for (const char* key : {"engine.consensus.remove_after", "engine.queues.store_operations",
                          "engine.request.retry_storage_errors", "flink_version", "flink_set_in_job"})
    keys.push_back({key, "", kBarrierOnly});
}

void add_broker_keys(std::string_view system, const MachinesSpec& machines, std::vector<IgnoredKey>& keys) {
  if (!machines.replicates_as_kafka()) {
    keys.push_back({"kafka", kWithoutKafka});
    keys.push_back({"cluster.controllers", kWithoutKafka});
    return;
  }
  keys.push_back({"engine.consensus.reads", kWithKafka});
  // The coordinators of the other two elect their leader with these settings.
  if (system != scenarios::kDefaultSystem && system != "storm")
    keys.push_back({"engine.consensus", kWithKafka, "use kafka.controller_fetch_timeout"});
  if (uses_coordinators(system)) return;
  for (const char* key : {"kafka.transaction_sweep_interval", "kafka.initial_rebalance_delay", "kafka.segment_size",
                          "kafka.cleaner_interval"})
    keys.push_back({key, "", "only Kafka Streams and plain consumers use Kafka's group and transaction coordinators"});
}

}  // namespace

std::vector<IgnoredKey> PipelineSystem::ignored_keys(const scenarios::Scenario& scenario) const {
  const std::string_view system = scenario.system.kind().name;
  std::vector<IgnoredKey> keys = foreign_sections(scenario);
  if (system != scenarios::kDefaultSystem) add_barrier_keys(keys);
  add_broker_keys(system, machines, keys);
  for (const SystemKey& each : keys_of_some_systems())
    if (std::ranges::count(each.ignored_by, system) != 0)
      keys.push_back({std::string(each.key), "", std::string(each.hint)});
  if (system == "storm")
    keys.push_back({"job.sinks.*.mode", "", "Storm's Kafka bolt has no transactions; use `plain`", "transactional"});
  if (system == "kafka-streams" && guarantee() != oracle::Guarantee::kExactlyOnce)
    keys.push_back({"job.sinks.*.mode", "without streams.processing_guarantee: exactly_once_v2", "", "transactional"});
  if (system == "kafka-consumer" && guarantee() != oracle::Guarantee::kExactlyOnce &&
      guarantee() != oracle::Guarantee::kUpsert)
    keys.push_back({"job.sinks.*.mode", "without consumer.commit: transaction", "", "transactional"});
  return keys;
}

std::vector<IgnoredFault> PipelineSystem::ignored_faults(const scenarios::Scenario& scenario) const {
  const std::string_view system = scenario.system.kind().name;
  constexpr std::string_view kNoCpuTime = "the selected nodes spend no simulated CPU time";
  std::vector<IgnoredFault> faults{{"slow_cpu", kNoCpuTime, {"client", "console", "controller"}, true}};
  if (system == "spark" || machines.object_store.per_client)
    faults.push_back({"slow_cpu", kNoCpuTime, {"client", "console", "controller", "store"}});
  if (system == "storm")
    faults.push_back({"slow_cpu", kNoCpuTime, {"client", "console", "controller", "store", "coordinator"}});
  for (const std::string_view kind : {"clock_skew", "clock_drift"}) {
    if (system == scenarios::kDefaultSystem || system == "active-replicas")
      faults.push_back({.kind = kind, .reason = "no node reads the wall clock", .immune = true});
    else if (uses_coordinators(system) && guarantee() == oracle::Guarantee::kExactlyOnce)
      faults.push_back({kind,
                        "only the brokers' wall clocks are simulated",
                        {"worker", "client", "console", "controller", "preloader"}});
    else
      faults.push_back({kind, "wall clocks are not simulated"});
  }
  return faults;
}

}  // namespace wavetank::pipeline
