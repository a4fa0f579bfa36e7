// What must be true of the machines of a stream engine.
#include <fmt/format.h>

#include <algorithm>

#include "engine/common/adapter/reader/machine_fields.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/adapter/spec/scale.h"
#include "engine/common/model/kafka_config.h"
#include "engine/kafka/adapter/replication/log.h"
#include "harness/reader/reading.h"

namespace wavetank::adapter {
namespace {

struct MachineChecker {
  void at_least_one(std::string_view path, uint64_t count) {
    if (count == 0) reading_.report_at(path, fmt::format("{} must be at least 1", path.substr(path.rfind('.') + 1)));
  }

  void check_cluster() {
    const MachinesSpec& cluster = machines_;
    if (cluster.coordinators != 1 && cluster.coordinators != 3 && cluster.coordinators != 5) {
      reading_.report_at(
          "cluster.coordinators", fmt::format("coordinators must be 1, 3 or 5, not {}", cluster.coordinators),
          "a group of 3 tolerates one failure, a group of 5 tolerates two; for a JobManager with one standby, write 3");
      machines_.coordinators = 1;
    }
    if (cluster.stores != 1 && cluster.stores != 3 && cluster.stores != 5) {
      reading_.report_at("cluster.stores", fmt::format("stores must be 1, 3 or 5, not {}", cluster.stores),
                         "a group of 3 tolerates one failure, a group of 5 tolerates two");
      machines_.stores = 1;
    }
    check_object_store();
    check_in_sync();
    if (cluster.replicates_as_kafka()) {
      check_kafka();
    } else if (cluster.replicas != 1 && cluster.replicas != 3 && cluster.replicas != 5) {
      reading_.report_at("cluster.replicas", fmt::format("replicas must be 1, 3 or 5, not {}", cluster.replicas),
                         "a group of 3 tolerates one failure, a group of 5 tolerates two");
      machines_.replicas = 1;
    }
    if (cluster.replicas > cluster.brokers && cluster.brokers > 0) {
      reading_.report_at("cluster.replicas",
                         fmt::format("{} replicas per partition need as many brokers, but the cluster has {}",
                                     cluster.replicas, cluster.brokers),
                         fmt::format("set cluster.brokers to {} or more", cluster.replicas));
      machines_.replicas = 1;
    }
    at_least_one("cluster.workers.count", cluster.workers.count);
    at_least_one("cluster.workers.slots", cluster.workers.slots);
    at_least_one("cluster.workers.cores", cluster.workers.cores);
    check_speeds();
    at_least_one("cluster.brokers", cluster.brokers);
    at_least_one("cluster.clients", cluster.clients);
    // What follows makes a list of all machines.
    limit_machines("cluster.workers.count", machines_.workers.count);
    limit_machines("cluster.brokers", machines_.brokers);
    limit_machines("cluster.clients", machines_.clients);
  }

  void check_object_store() {
    std::optional<Bandwidth>& per_client = machines_.object_store.per_client;
    if (!per_client) return;
    if (machines_.store_disk != StoreDiskSpec{})
      reading_.report_at("cluster.store_disk", "an object store has no disk bandwidth that its clients share",
                         "remove either cluster.store_disk or cluster.object_store");
    if (machines_.stores != 1)
      reading_.report_at("cluster.stores", "an object store is one service, so stores must be 1",
                         "remove either cluster.stores or cluster.object_store");
    if (per_client->bits_per_second != 0) return;
    reading_.report_at("cluster.object_store.per_client", "per_client must be a limited bandwidth above 0",
                       "for example `per_client: 150MB/s`");
    per_client.reset();
  }

  void check_speeds() {
    constexpr const char* kHint = "for example `speed: 1.5`, or one value for each worker: `speed: [1, 1, 0.5]`";
    if (machines_.workers.speed.empty()) reading_.report_at("cluster.workers.speed", "speed is an empty list", kHint);
    for (const std::string& speed : machines_.workers.speed)
      if (!parse_speed_permille(speed))
        return reading_.report_at(
            "cluster.workers.speed",
            fmt::format("speed must be a number from 0.01 to 100 with at most three decimals, not '{}'", speed), kHint);
  }

  void check_kafka() {
    at_least_one("cluster.replicas", machines_.replicas);
    machines_.replicas = std::max(machines_.replicas, 1U);
    if (const uint32_t count = machines_.controllers; count != 1 && count != 3 && count != 5) {
      reading_.report_at("cluster.controllers", fmt::format("controllers must be 1, 3 or 5, not {}", count),
                         "a quorum of 3 tolerates one failure, a quorum of 5 tolerates two");
      machines_.controllers = 1;
    }
    if (reading_.find("engine.replication") != nullptr)
      reading_.report_at("engine.replication", "engine.replication applies only to `replication: raft`",
                         "use kafka.flush_interval, kafka.unclean_election and kafka.replica_lag_time");
    const engine::KafkaConfig& config = kafka_of(reading_.scenario());
    reading_.report(kafka::config_problems(config));
    for (const auto& [key, value] : {std::pair{"offsets_replicas", config.offsets_replicas},
                                     {"transaction_replicas", config.transaction_replicas},
                                     {"group_coordinator", config.group_coordinator}})
      if (value > machines_.brokers)
        reading_.report_at(fmt::format("kafka.{}", key),
                           fmt::format("{} ({}) exceeds the number of brokers ({})", key, value, machines_.brokers),
                           fmt::format("lower it, or set cluster.brokers to {}", value));
  }

  void check_in_sync() {
    const uint32_t asked = machines_.min_in_sync;
    const uint32_t most = machines_.replicas;
    const uint32_t least = most / 2 + 1;
    if (asked > most)
      reading_.report_at("cluster.min_in_sync",
                         fmt::format("min_in_sync ({}) exceeds the number of replicas ({})", asked, most),
                         fmt::format("lower min_in_sync, or set replicas to {}", asked | 1));
    else if (asked != 0 && asked < least && !machines_.replicates_as_kafka())
      reading_.report_at(
          "cluster.min_in_sync",
          fmt::format("min_in_sync ({}) must be a majority of the {} replicas, so that every elected leader has "
                      "all acknowledged writes",
                      asked, most),
          fmt::format("use a value from {} to {}", least, most));
  }

  void limit_machines(std::string_view path, uint32_t& count) {
    if (const std::string wrong = too_many_machines(count); !wrong.empty()) reading_.report_at(path, wrong);
    count = std::min(count, kMostMachines);
  }

  harness::Reading& reading_;
  MachinesSpec& machines_;
};

}  // namespace

void check_machines(harness::Reading& reading) {
  MachineChecker{reading, machines_of(reading.scenario())}.check_cluster();
}

}  // namespace wavetank::adapter
