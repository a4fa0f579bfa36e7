// The stages of a run of the barrier engine.
#include "systems/barrier/world/instance.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/barrier/roles/vocabulary.h"
#include "engine/checksums.h"
#include "engine/events/events.h"
#include "engine/kafka/replication/events.h"
#include "env/check.h"
#include "systems/barrier/checks/external_limits.h"
#include "systems/barrier/spec.h"
#include "systems/pipeline/run/console_client.h"
#include "systems/pipeline/run/ingest_client.h"
#include "systems/pipeline/run/metadata_wait.h"

namespace wavetank::barrier {
namespace {

using engine::EventKind;

int64_t sum(const std::map<std::pair<int64_t, int64_t>, int64_t>& counts) {
  int64_t total = 0;
  for (const auto& [partition, count] : counts) total += count;
  return total;
}

}  // namespace

BarrierInstance::BarrierInstance(scenarios::Simulation& simulation, const Roster& roster,
                                 const faults::History& history)
    : simulation_(simulation),
      history_(history),
      milestones_(pipeline::machines_of(simulation.scenario()).replicas > 1 ||
                  pipeline::machines_of(simulation.scenario()).replicates_as_kafka()) {
  const scenarios::Scenario& scenario = simulation.scenario();
  pipeline::deploy_job(deployment_, scenario, roster, simulation.seed());
  table_read_time_ = table_read_time(scenario);
}

std::optional<Duration> BarrierInstance::duration() const {
  const std::vector<pipeline::RescaleStep>& steps = pipeline::pipeline_of(simulation_.scenario()).rescale;
  return std::max(deployment_.inputs.end() - Time{}, steps.empty() ? Duration{} : steps.back().at);
}

/// Nobody who waits for an answer gives it up for so little.
Duration BarrierInstance::negligible_delay() const {
  const engine::EngineConfig& config = pipeline::engine_of(simulation_.scenario());
  // A task whose state is on disk waits for thousands of reads a second, so no added latency is negligible.
  if (pipeline::machines_of(simulation_.scenario()).workers.memory.bytes != 0) return {};
  return std::min(config.request.timeout, config.heartbeat.timeout) / 10;
}

Status BarrierInstance::status(Stage stage) {
  switch (stage) {
    case Stage::kLoad: {
      // Where a source may end by itself, faults can also meet the last checkpoint.
      const scenarios::Scenario& scenario = simulation_.scenario();
      // A table's rows exist from the start, but arrive only as fast as they are read.
      if (!finished_ && simulation_.cluster().now() < Time{} + table_read_time_)
        return {.state = Status::kWaiting, .advanced = true};
      if (finished_ || !pipeline::has_bounded_input(scenario)) return Status::done();
      const Time last =
          deployment_.inputs.end() + pipeline::engine_of(scenario).checkpoint.interval * 2 + scenarios::kBeforeHealing;
      return simulation_.cluster().now() >= last ? Status::done() : Status{.state = Status::kWaiting, .advanced = true};
    }
    case Stage::kConverge: {
      if (simulation_.injector() != nullptr &&
          simulation_.cluster().now() < simulation_.healed_at() + pipeline::metadata_wait(deployment_.layout))
        return Status::waiting("the brokers may still have stale metadata");
      std::string lacking = missing();
      return lacking.empty() ? Status::done() : Status::waiting(std::move(lacking));
    }
    case Stage::kDrain:
      return finished_ ? Status::done() : Status::waiting(missing());
    case Stage::kReadBack:
      break;
  }
  if (deployment_.whole.complete()) return Status::done();
  // A long log takes its time on a slow link, which says nothing of the job.
  const size_t growth = deployment_.whole.growth.size();
  return {Status::kWaiting, "the job finished, but the log could not be read back",
          growth > std::exchange(growth_seen_, growth)};
}

void BarrierInstance::advance(Stage stage) {
  if (std::exchange(stage_, stage) != stage && stage == Stage::kReadBack)
    deployment_.ingest_before_reading = deployment_.ingest;
  Cluster& cluster = simulation_.cluster();
  if (stage == Stage::kDrain)
    for (const NodeId client : deployment_.clients)
      cluster.post({client, kRoleActor}, engine::with_checksum(make_message(pipeline::EndInput{})));
  if (stage == Stage::kReadBack)
    cluster.post({deployment_.console, kRoleActor}, engine::with_checksum(make_message(pipeline::ReadEverything{})));
}

void BarrierInstance::observe(const Event& event) {
  tasks_.observe(event);
  if (!deployment_.variants.empty()) plans_.observe(event);
  // Records that the log has lost are never read, and the job must not wait for them.
  if (kafka::kProducerSkipped.matches(event) && acknowledged_.contains({event.values[0], event.values[1]}))
    processed_[{event.values[0], -1}] += event.values[2];
  switch (engine::kind_of(event)) {
    case EventKind::kJobRunning:
      running_ = true;
      failure_ = {};
      break;
    case EventKind::kJobFailing:
      // Each new coordinator finds out again that the attempt is gone.
      if (std::exchange(failed_attempt_, event.attempt) != event.attempt || failure_.empty())
        failure_ = engine::barrier::reason_name(EventKind::kJobFailing,
                                                engine::read<engine::events::JobFailing>(event).reason);
      [[fallthrough]];
    case EventKind::kJobDeploying:
    case EventKind::kCoordinatorStarted:
      running_ = false;
      break;
    case EventKind::kJobFinished:
      finished_ = true;
      break;
    case EventKind::kJobFailed:
      given_up_ = true;
      break;
    case EventKind::kCheckpointCompleted:
      if (event.phase == 0 && stage_ == Stage::kConverge) ++checkpoints_;
      break;
    case EventKind::kIngestAcknowledged: {
      const auto [topic, partition, records] = engine::read<engine::events::IngestAcknowledged>(event);
      acknowledged_[{topic, partition}] = records;
      break;
    }
    case EventKind::kSourceProgress: {
      const auto read = engine::read<engine::events::SourceProgress>(event);
      // What a task of an older attempt still hands on goes nowhere.
      if (tasks_.has(read.task, event.attempt)) processed_[{read.topic, read.partition}] = read.offset;
      break;
    }
    default:
      break;
  }
}

std::string BarrierInstance::not_running() const {
  return failure_.empty() ? "the job is not running"
                          : fmt::format("the job is not running; its last attempt failed with the reason {}", failure_);
}

/// "" once it has converged: the job runs, all input is in the log and processed, and two further checkpoints have
/// completed; or the job is over.
std::string BarrierInstance::missing() const {
  if (given_up_) return "the job failed permanently (see the job.failed event)";
  // What has come to pass before this world began is not in its counts.
  if (simulation_.driver().skips_convergence())
    return running_ ? "the job did not finish after the end of its input" : not_running();
  const uint64_t records = deployment_.inputs.records();
  const auto acknowledged = static_cast<uint64_t>(sum(acknowledged_));
  const auto processed = static_cast<uint64_t>(sum(processed_));
  if (acknowledged < records)
    return fmt::format("brokers have acknowledged only {} of {} records", acknowledged, records);
  if (!running_ && !finished_) return not_running();
  if (processed < records) return fmt::format("sources have read only {} of {} records", processed, records);
  if (finished_) return {};  // its input was bounded
  if (const size_t steps = pipeline::pipeline_of(simulation_.scenario()).rescale.size(); plans_.steps_over() < steps)
    return fmt::format("only {} of {} rescale steps are over", plans_.steps_over(), steps);
  if (checkpoints_ < 2) return fmt::format("{} of 2 checkpoints completed after the faults ended", checkpoints_);
  if (stage_ == Stage::kDrain) return "the job did not finish after the end of its input";
  return {};
}

}  // namespace wavetank::barrier
