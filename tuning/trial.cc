// Running a world as long as it takes to see what is asked of it.
#include "tuning/trial.h"

#include <algorithm>
#include <cmath>

#include "engine/events/events.h"
#include "engine/job/plan.h"
#include "engine/operators/registry.h"
#include "scenarios/text/roster.h"
#include "systems/barrier/spec.h"
#include "systems/barrier/text/expense.h"
#include "systems/pipeline/checks/result_clock.h"

namespace wavetank::tuning {
namespace {

/// How often a trial looks whether it has seen enough.
constexpr Duration kLook = 200_ms;
/// A job has started after this.
constexpr Duration kStart = 5_s;
constexpr Duration kShortWindow = 65_s;
/// By then most jobs have worked off the backlog of their start.
constexpr Time kEarliestCheckpoint = Time{} + 30_s;
/// Of the median size, in percent: a state that large is filled.
constexpr int64_t kFilled = 95;
/// Longer than any trial, and short enough for every count of records.
constexpr Duration kEndless = 86'400_s * 400;

}  // namespace

scenarios::Scenario endless(scenarios::Scenario scenario, double load, double window_phase) {
  const Duration ahead{std::llround(window_phase * static_cast<double>(longest_window(scenario).ns))};
  const auto extend = [&](pipeline::WorkloadSpec& workload) {
    workload.ahead = ahead;
    workload.duration = kEndless;
    workload.silent.after = 0_s;
    workload.rate.per_hour =
        std::max<uint64_t>(static_cast<uint64_t>(std::llround(static_cast<double>(workload.rate.per_hour) * load)), 1);
  };
  extend(pipeline::workload_of(scenario));
  for (pipeline::SourceWorkload& own : pipeline::pipeline_of(scenario).source_workloads) extend(own.workload);
  scenario.faults.faults.clear();
  return scenario;
}

double sustained_rate(const scenarios::Scenario& scenario) {
  double silent_rate = 0;
  for (const engine::VertexSpec& vertex : pipeline::job_of(scenario).vertices) {
    const pipeline::WorkloadSpec& workload = pipeline::workload_of(scenario, vertex.name);
    if (vertex.kind != engine::VertexKind::kSource || workload.silent.partitions == 0) continue;
    const engine::Plan plan = engine::make_plan(pipeline::job_of(scenario));
    const uint32_t partitions = std::ranges::find(plan.topics, vertex.name, &engine::TopicPlan::vertex)->partitions;
    silent_rate += static_cast<double>(workload.rate.per_hour) / 3600 *
                   std::min(workload.silent.partitions, partitions) / partitions;
  }
  return std::max(
      barrier::offered_rate(scenario) - silent_rate / std::max<double>(pipeline::engine_of(scenario).weight.record, 1),
      1e-9);
}

Duration longest_window(const scenarios::Scenario& scenario) {
  Duration longest;
  for (const engine::VertexSpec& vertex : pipeline::job_of(scenario).vertices)
    longest = std::max(longest, engine::window_length(vertex));
  return longest;
}

Duration warm_up(const scenarios::Scenario& scenario) { return longest_window(scenario) + kStart; }

bool has_long_window(const scenarios::Scenario& scenario) { return warm_up(scenario) > kShortWindow; }

Time busy_from(const scenarios::Scenario& scenario) {
  return Time{} + (has_long_window(scenario) ? kStart : warm_up(scenario));
}

Time early_checkpoint(const scenarios::Scenario& scenario) {
  const engine::CheckpointConfig& config = pipeline::engine_of(scenario).checkpoint;
  const Time early = std::max(busy_from(scenario), kEarliestCheckpoint);
  // The sizes of incremental checkpoints do not show whether the first one found the state filled.
  return !config.incremental && config.interval >= 2 * (early - Time{}) ? early : Time{};
}

std::optional<size_t> first_filled(const std::vector<CheckpointSeen>& checkpoints, Time from, size_t most) {
  const auto begin = std::find_if(checkpoints.begin(), checkpoints.end(),
                                  [from](const CheckpointSeen& seen) { return seen.triggered >= from; });
  std::vector<int64_t> later;  // ascending
  std::optional<size_t> first;
  // From the end, so that those after each one are at hand.
  for (auto seen = checkpoints.end(); seen != begin;) {
    --seen;
    if (seen->bytes == 0) continue;
    if (!later.empty() && seen->bytes * 100 >= later[later.size() / 2] * kFilled)
      first = static_cast<size_t>(seen - checkpoints.begin());
    later.insert(std::upper_bound(later.begin(), later.end(), seen->bytes), seen->bytes);
  }
  const auto start = static_cast<size_t>(begin - checkpoints.begin());
  return first && *first > start + most ? std::optional(start + most) : first;
}

Trial::Trial(const scenarios::Scenario& scenario, uint64_t seed) : context_(scenario, seed, {}, true) {
  Cluster& cluster = context_.world->cluster();
  cluster.watch(this);
  cluster.call_at(cluster.now() + kLook, this, 0);
}

bool Trial::run(const std::function<bool()>& enough, Time limit) {
  Cluster& cluster = context_.world->cluster();
  enough_ = enough;
  stopped_ = false;
  while (!stopped_ && cluster.now() < limit && cluster.run_until(limit)) {
  }
  return stopped_;
}

void Trial::due(uint64_t /*token*/) {
  Cluster& cluster = context_.world->cluster();
  cluster.call_at(cluster.now() + kLook, this, 0);
  if (!failed_ && (!enough_ || !enough_())) return;
  stopped_ = true;
  cluster.stop();
}

CheckpointSeen* Trial::checkpoint(int64_t number) {
  const auto place = places_.find(number);
  return place == places_.end() ? nullptr : &checkpoints_[place->second];
}

void Trial::observe(const Event& event) {
  switch (engine::kind_of(event)) {
    case engine::EventKind::kSourceProgress:
      progress_.follow(context_.history);
      break;
    case engine::EventKind::kJobRunning:
      running_ = true;
      if (!first_running_) first_running_ = event.at;
      break;
    case engine::EventKind::kTaskDeployed:
      busy_workers_.insert(event.node);
      break;
    case engine::EventKind::kJobFailed:
      failed_ = true;
      running_ = false;
      break;
    case engine::EventKind::kJobFailing:
    case engine::EventKind::kJobDeploying:
    case engine::EventKind::kCoordinatorStarted:
      running_ = false;
      break;
    case engine::EventKind::kCheckpointTriggered:
      places_[engine::checkpoint_of(event)] = checkpoints_.size();
      checkpoints_.push_back({event.at});
      break;
    case engine::EventKind::kCheckpointCompleted:
      if (event.phase != 0) break;
      ++completed_;
      if (CheckpointSeen* seen = checkpoint(engine::checkpoint_of(event))) {
        seen->bytes = engine::read<engine::events::CheckpointCompleted>(event).bytes;
        seen->completed = event.at;
      }
      break;
    case engine::EventKind::kSnapshotTaken:
      if (CheckpointSeen* seen = checkpoint(engine::checkpoint_of(event))) seen->taken = event.at;
      break;
    default:
      break;
  }
}

std::vector<std::string> Trial::idle_workers() const {
  std::vector<std::string> idle;
  const std::vector<faults::NodePlace> nodes = scenarios::roster_of(*context_.deployment.scenario).nodes;
  for (NodeId node = 0; node < nodes.size(); ++node)
    if (nodes[node].role == "worker" && !busy_workers_.contains(node)) idle.push_back(nodes[node].name);
  return idle;
}

int64_t Trial::arrived(Time at) const {
  uint64_t sum = 0;
  for (const pipeline::SourceInput& source : context_.deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p) sum += source.workload.arrived_by(p, at);
  return static_cast<int64_t>(sum);
}

void Trial::each_result(Time from, Time until, const std::function<void(const ResultTimes&)>& tell) const {
  const pipeline::Deployment& deployment = context_.deployment;
  for (const auto& [id, partition] : deployment.tail.partitions) {
    const pipeline::ResultClock clock(deployment, deployment.plan.topics[id.topic].vertex, now());
    for (const pipeline::ReadRun& run : partition.runs) {
      if (run.at < from || run.at >= until || run.run.lane != engine::Lane::kResults) continue;
      for (const engine::Record& record : run.span())
        tell({run.readable, std::min(clock.due(record).at, run.readable), Time{record.time_ns - epoch_ns()}});
    }
  }
}

}  // namespace wavetank::tuning
