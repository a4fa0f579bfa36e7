// Deploying the log and its clients, and the stages of a run.
#include "systems/pipeline/run/instance.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/checksums.h"
#include "env/check.h"
#include "scenarios/run/simulation.h"
#include "systems/kafka/replication/log.h"
#include "systems/pipeline/run/console_client.h"
#include "systems/pipeline/run/ingest_client.h"
#include "systems/pipeline/run/metadata_wait.h"

namespace wavetank::pipeline {
namespace {

constexpr std::string_view kLogRoles[] = {"broker", "controller", "database", "client", "console"};

}  // namespace

StreamInstance::StreamInstance(Run& run)
    : simulation_(dynamic_cast<scenarios::Simulation&>(run)),
      log_milestones_(machines_of(simulation_.scenario()).replicas > 1 ||
                      machines_of(simulation_.scenario()).replicates_as_kafka()) {
  deploy_job(deployment_, simulation_.scenario(), simulation_.roster(), simulation_.seed());
  deployment_.layout.coordinator = kNoNode;  // the console submits a job only to the barrier engine
}

const Roster& StreamInstance::roster() const { return simulation_.roster(); }

std::unique_ptr<Actor> StreamInstance::boot(const NodePlace& node) {
  return std::ranges::count(kLogRoles, node.role) != 0 ? boot_role(deployment_, node) : boot_engine(node);
}

void StreamInstance::observe(const Event& event) {
  if (engine::kind_of(event) != engine::EventKind::kIngestAcknowledged) return;
  const auto [topic, partition, records] = engine::read<engine::events::IngestAcknowledged>(event);
  acknowledged_[{topic, partition}] = records;
}

void StreamInstance::translate(const Event& event, std::vector<Milestone>& out) {
  log_milestones_(event, out);
  follow(event, out);
  for (const Milestone& milestone : out)
    if (milestone.kind == Milestone::kServing || milestone.kind == Milestone::kRead)
      first_served_ = std::min(first_served_, event.at);
}

Status StreamInstance::status(Stage stage) {
  if (stage == Stage::kLoad) return Status::done();
  if (stage == Stage::kReadBack) {
    if (deployment_.whole.complete()) return Status::done();
    const size_t growth = deployment_.whole.growth.size();
    return {Status::kWaiting, "the job finished, but the log could not be read back",
            growth > std::exchange(growth_seen_, growth)};
  }
  if (simulation_.injector() != nullptr &&
      simulation_.cluster().now() < simulation_.healed_at() + metadata_wait(deployment_.layout))
    return Status::waiting("the brokers may still have stale metadata");
  uint64_t acknowledged = 0;
  for (const auto& [partition, records] : acknowledged_) acknowledged += static_cast<uint64_t>(records);
  if (acknowledged < input_records())
    return Status::waiting(
        fmt::format("brokers have acknowledged only {} of {} records", acknowledged, input_records()));
  read_.follow(simulation_.history());
  std::string lacking = missing(stage);
  return lacking.empty() ? Status::done() : Status::waiting(std::move(lacking));
}

void StreamInstance::advance(Stage stage) {
  if (std::exchange(stage_, stage) != stage && stage == Stage::kReadBack)
    deployment_.ingest_before_reading = deployment_.ingest;
  Cluster& cluster = simulation_.cluster();
  if (stage == Stage::kDrain)
    for (const NodeId client : deployment_.clients)
      cluster.post({client, kRoleActor}, engine::with_checksum(make_message(EndInput{})));
  if (stage == Stage::kReadBack)
    cluster.post({deployment_.console, kRoleActor}, engine::with_checksum(make_message(ReadEverything{})));
}

std::vector<NamedInvariant> StreamInstance::invariants() {
  std::vector<NamedInvariant> all = engine_invariants();
  std::ranges::move(kafka::log_invariants({deployment_.layout, deployment_.plan, simulation_.history()}),
                    std::back_inserter(all));
  return all;
}

std::vector<Service> StreamInstance::services() const {
  std::vector<Service> all = engine_services();
  const engine::Layout& layout = deployment_.layout;
  const engine::EngineConfig& config = engine_of(scenario());
  if (layout.kafka != nullptr) {
    std::ranges::move(kafka::log_services({layout, deployment_.plan, simulation_.history()}, config.request, "log"),
                      std::back_inserter(all));
    return all;
  }
  const auto brokers = static_cast<uint32_t>(layout.brokers.size());
  all.push_back({.name = "log",
                 .nodes = layout.brokers,
                 .needs = brokers - (layout.replicas - 1) / 2,
                 .failover = config.consensus.election_timeout * 4,
                 .recovery = config.consensus.election_timeout * 4,
                 .retry = config.request.timeout + config.request.backoff_max});
  return all;
}

void StreamInstance::prepare(const scenarios::RunOptions& options) { rows_file_ = options.rows_file; }

}  // namespace wavetank::pipeline
