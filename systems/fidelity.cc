// The table of comparisons with real systems.
#include "systems/fidelity.h"

#include <fmt/format.h>

#include <map>

#include "systems/pipeline/machines.h"
#include "wavetank/system.h"

namespace wavetank::systems {
namespace {

constexpr Fidelity kFidelity[] = {
    {.model = "flink-2",
     .version = "Flink 2.0.2",
     .situations = "16 worker kills, 2 worker pauses, 5 job outcomes, 8 generated plans",
     .fitted = "start-up times, the stall per checkpoint",
     .not_compared = "JobManager failures, disk faults, rescaling, unaligned checkpoints; broker and network faults "
                     "only in single plans",
     .measured = "kill:worker pause:worker"},
    {.model = "flink-1.12",
     .version = "Flink 1.12",
     .situations = "24 published worker kills",
     .fitted = "each job's capacity",
     .not_compared = "other faults, other checkpoint intervals than 60 s, the output",
     .measured = "kill:worker"},
    {.model = "kafka-streams",
     .version = "Kafka Streams 4.0.2",
     .situations = "11 instance kills, 8 generated plans",
     .fitted = "start-up times, CPU costs",
     .not_compared = "disk faults; pauses, broker and network faults only in single plans",
     .measured = "kill:worker"},
    {.model = "spark",
     .version = "Spark 4.0.0",
     .situations = "3 driver kills",
     .fitted = "start-up times, batch durations",
     .not_compared = "executor loss, broker failures, network and disk faults",
     .measured = "kill:coordinator"},
    {.model = "storm",
     .version = "Storm 2.8.0",
     .situations = "1 worker kill",
     .fitted = "the worker's downtime",
     .not_compared = "the Kafka spout, windows, state, reassignment by Nimbus, other faults",
     .measured = "kill:worker"},
    {.model = "celery",
     .version = "Celery 5.7.0 or 5.6.3 on RabbitMQ 3.10.8, RabbitMQ 4.2.5 or Redis 8.8.0",
     .situations = "6 worker kills, 6 child process kills, 1 worker pause, 1 broker restart, 2 Redis worker kills, 2 "
                   "producer partitions",
     .fitted = "the times of the faults",
     .not_compared = "quorum queues, SQS, other faults with Redis, other network faults, disk faults",
     .measured = "kill:worker kill_child:worker pause:worker"},
    {.model = "kafka",
     .version = "Kafka 4.0.2",
     .situations = "2 broker kills, 2 broker pauses, 2 broker restarts",
     .fitted = "a broker's start-up time",
     .not_compared = "controller failures, losses, eligible leader replicas, network and disk faults"},
    {.model = "kafka-consumer",
     .version = "confluent-kafka 2.16.2",
     .situations = "8 generated plans",
     .fitted = "the start-up time, CPU costs",
     .not_compared = "Kafka 4.0's Java clients, whose source and defaults it follows; commits without transactions",
     .measured = "kill:worker"},
    {.model = "zookeeper", .not_compared = "it follows ZooKeeper's documentation, with Raft in place of Zab"},
    {.model = "pulsar", .not_compared = "it follows the source and the defaults of Pulsar and BookKeeper"},
    {.model = "barrier", .not_compared = "it is Wavetank's own design"},
    {.model = "active-replicas", .not_compared = "it models no particular product"},
};

std::string sentences_of(const Fidelity& row) {
  if (row.version.empty()) return fmt::format("Not compared with a real system: {}.", row.not_compared);
  return fmt::format("Compared with {}: {}. Taken from those runs: {}. Not compared: {}.", row.version, row.situations,
                     row.fitted, row.not_compared);
}

}  // namespace

std::span<const Fidelity> fidelity_table() { return kFidelity; }

std::string_view fidelity_text(std::string_view model) {
  static const std::map<std::string_view, std::string> kTexts = [] {
    std::map<std::string_view, std::string> texts;
    for (const Fidelity& row : kFidelity) texts[row.model] = sentences_of(row);
    return texts;
  }();
  return kTexts.at(model);
}

std::string_view fidelity_text(const scenarios::Scenario& scenario) {
  const SystemKind& kind = scenario.system.kind();
  if (kind.name != scenarios::kDefaultSystem) return kind.fidelity;
  const engine::EngineConfig& engine = pipeline::engine_of(scenario);
  return fidelity_text(engine.models_flink() ? std::string_view(engine.profile) : kind.name);
}

std::string explain_fidelity() {
  std::string text;
  for (const Fidelity& row : kFidelity)
    text += fmt::format("{}{}\n  {}\n", text.empty() ? "" : "\n", row.model, fidelity_text(row.model));
  return text;
}

}  // namespace wavetank::systems
