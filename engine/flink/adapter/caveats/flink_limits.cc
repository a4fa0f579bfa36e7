// Limits of Flink that the Flink profiles do not have, or have at another size.
// The producer pool of FlinkKafkaProducer, the timeouts and the shutdown of a TaskManager, and its network buffers.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>

#include "base/ranges.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/flink/adapter/caveats/caveat_topics.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/adapter/spec/flink_version.h"
#include "engine/flink/model/control/pod_requests.h"

namespace wavetank::flink {
namespace {

/// FlinkKafkaProducer.DEFAULT_KAFKA_PRODUCERS_POOL_SIZE. The open transaction needs one of these.
constexpr size_t kProducerPoolSize = 5;
/// Flink's exclusive buffers of an input channel, and the floating ones that the channels of an input share.
constexpr int64_t kBuffersPerChannel = 2;
constexpr int64_t kFloatingBuffers = 8;
/// Shorter waits of a barrier are not reported.
constexpr Duration kNoticeableBarrierWait = 1_s;

/// A transaction keeps its producer from its snapshot until that checkpoint or a later one completes, even if its own
/// checkpoint is aborted.
bool exhausts_producer_pool(const engine::JobSpec& job, const FinishedRun& run) {
  const auto commits = [&](uint32_t vertex) {
    return job.vertices[vertex].kind == engine::VertexKind::kSink && engine::is_transactional(job.vertices[vertex]);
  };
  std::map<int64_t, std::set<int64_t>> pending;  // checkpoints, by sink task
  for (const engine::TaskPlan& task : run.plan.tasks)
    if (task.task != 0 && ranges::any_of(run.plan.chains[task.chain].vertices, commits)) pending[task.task];
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i) {
    const Event& event = outline[i];
    const engine::EventKind kind = engine::kind_of(event);
    if (kind == engine::EventKind::kCheckpointCompleted)
      for (auto& [task, checkpoints] : pending)
        checkpoints.erase(checkpoints.begin(), checkpoints.upper_bound(engine::checkpoint_of(event)));
    if (kind != engine::EventKind::kTaskDeployed && kind != engine::EventKind::kSnapshotTaken) continue;
    const auto sink = pending.find(engine::task_of(event));
    if (sink == pending.end()) continue;
    if (kind == engine::EventKind::kTaskDeployed)
      sink->second.clear();
    else
      sink->second.insert(engine::checkpoint_of(event));
    if (sink->second.size() >= kProducerPoolSize) return true;
  }
  return false;
}

/// Whether a worker's process registered again after it had run without a coordinator for longer than `limit`: all
/// coordinators were down, or it was cut off.
bool outlived_registration(Duration limit, const FinishedRun& run) {
  const auto is_coordinator = [](const std::string& name) { return name.starts_with("coordinator"); };
  const auto coordinators = static_cast<size_t>(ranges::count_if(run.node_names, is_coordinator));
  std::set<NodeId> absent;          // coordinators
  std::map<NodeId, Time> orphaned;  // workers that are up, and since when
  std::map<NodeId, faults::NodeMark> workers;
  for (NodeId node = 0; node < run.node_names.size(); ++node)
    if (run.node_names[node].starts_with("worker")) workers[node] = {};
  std::set<int64_t> lost;  // workers that a coordinator declared dead
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i)
    if (engine::kind_of(outline[i]) == engine::EventKind::kWorkerLost)
      lost.insert(engine::read<engine::events::WorkerLost>(outline[i]).worker);
  for (const faults::NodeMark& mark : run.history.node_marks()) {
    if (workers.contains(mark.node)) workers[mark.node] = mark;
    if (mark.state == NodeState::kUp)
      absent.erase(mark.node);
    else if (is_coordinator(run.node_names.at(mark.node)))
      absent.insert(mark.node);
    for (const auto& [node, worker] : workers) {
      const bool up = worker.state == NodeState::kUp;
      if (up && (absent.size() == coordinators || (worker.partitions != 0 && lost.contains(node))))
        orphaned.try_emplace(node, mark.at);
      else if (const auto since = orphaned.extract(node); since && up && mark.at - since.mapped() > limit)
        return true;
    }
  }
  return false;
}

/// The longest time from a checkpoint's first snapshot to its last, or to its expiry.
struct BarrierWait {
  Time from;
  Duration length;
  bool expired = false;
};

/// Such a fault holds up a barrier however many buffers are ahead of it.
bool blocked_by_fault(Time from, Time until, const FinishedRun& run) {
  static constexpr std::array<std::string_view, 7> kBlocking{"clog",  "drop",      "kill",   "partition",
                                                             "pause", "power_off", "replace"};
  return ranges::any_of(run.ledger, [&](const faults::LedgerEntry& fault) {
    return fault.touched != 0 && fault.start <= until && (fault.ended ? fault.end : fault.start) >= from &&
           ranges::count(kBlocking, fault.kind) != 0;
  });
}

BarrierWait longest_barrier_wait(const FinishedRun& run) {
  const faults::History& outline = run.history.outline();
  std::map<int64_t, Time> begun;  // by checkpoint
  BarrierWait longest;
  for (size_t i = 0; i < outline.size(); ++i) {
    const Event& event = outline[i];
    const engine::EventKind kind = engine::kind_of(event);
    const bool expired = kind == engine::EventKind::kCheckpointAborted &&
                         engine::read<engine::events::CheckpointAborted>(event).reason ==
                             static_cast<int64_t>(engine::AbortReason::kExpired);
    if (kind != engine::EventKind::kSnapshotTaken && !expired) continue;
    const Time from = begun.try_emplace(engine::checkpoint_of(event), event.at).first->second;
    if (event.at - from > longest.length && !blocked_by_fault(from, event.at, run))
      longest = {from, event.at - from, expired};
  }
  return longest;
}

/// Flink's buffers for a channel that was out of credit when the barrier entered it; nothing if none was.
std::optional<int64_t> flink_buffers(const BarrierWait& wait, const FinishedRun& run) {
  using engine::events::ChannelCredit;
  for (size_t i = 0; i < run.history.size(); ++i) {
    const Event& event = run.history[i];
    if (engine::kind_of(event) != engine::EventKind::kChannelCredit || event.phase != ChannelCredit::kSender ||
        event.at < wait.from || event.at > wait.from + wait.length)
      continue;
    const auto credit = engine::read<ChannelCredit>(event);
    if (credit.moved < credit.granted) continue;
    const auto full = ranges::find(run.plan.channels, credit.channel, &engine::ChannelPlan::channel);
    if (full == run.plan.channels.end()) continue;
    const int64_t sharing = ranges::count_if(run.plan.channels, [&](const engine::ChannelPlan& other) {
      return other.edge == full->edge && other.to_task == full->to_task;
    });
    return kBuffersPerChannel + (kFloatingBuffers + sharing - 1) / sharing;
  }
  return {};
}

/// Under backpressure, an aligned barrier's wait is proportional to the buffers ahead of it.
void add_buffer_caveat(const engine::EngineConfig& config, const FinishedRun& run, Details& details) {
  if (config.protocol != "aligned") return;
  const BarrierWait wait = longest_barrier_wait(run);
  const std::optional<int64_t> buffers = wait.length > kNoticeableBarrierWait ? flink_buffers(wait, run) : std::nullopt;
  // The frame of one scaled record can stand for several buffers.
  const uint64_t frame =
      config.weight.bytes * sizeof(engine::Record) / std::max<uint64_t>(config.channel.buffer.bytes, 1);
  const int64_t credits = config.channel.credits * std::max<int64_t>(frame, 1);
  if (!buffers || *buffers == credits) return;
  const Duration real = wait.length * *buffers / credits;
  const std::string text = fmt::format(
      "A barrier waited behind the {} full buffers of a channel. With its floating buffers, Flink has about {} there "
      "(engine.channel.credits), and its checkpoints take {}.",
      credits, *buffers, real > wait.length ? "longer" : "less time");
  if (wait.expired != (real >= config.checkpoint.timeout))
    adapter::add_caveat(kFlinkNetworkBuffers, text, true, details);
  else
    adapter::add_timing_caveat(
        kFlinkNetworkBuffers, text,
        {.slower = std::max(real - wait.length, 0_s), .faster = std::max(wait.length - real, 0_s)}, details);
}

/// Since Flink 1.15, a TaskManager disconnects at SIGTERM.
bool disconnects_at_sigterm(const harness::Scenario& scenario) {
  return adapter::engine_of(scenario).profile == "flink-2" && flink_version_of(scenario) >= FlinkVersion{1, 15};
}

/// An older TaskManager exits at SIGTERM as if it had crashed. Under flink-1.12 the job fails later by the grace
/// period, and so may have one more checkpoint. Under flink-2 it does not wait for heartbeats to fail.
void add_shutdown_caveat(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  if (disconnects_at_sigterm(scenario)) return;
  std::optional<Duration> grace;
  for (const faults::LedgerEntry& fault : run.ledger)
    if (fault.kind == "stop" && fault.touched != 0 && !fault.idle && ranges::count(fault.roles, "worker") != 0)
      grace = std::max(grace.value_or(0_s), fault.first_effect - fault.start);
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  if (grace && config.profile == "flink-2")
    adapter::add_timing_caveat(kFlinkWorkerShutdown,
                               "A stopped worker released its slots at once. Before Flink 1.15, the job keeps them "
                               "until heartbeats fail.",
                               {.slower = config.heartbeat.timeout}, details);
  else if (grace > 1_s)
    adapter::add_timing_caveat(kFlinkWorkerShutdown,
                               "A stopped worker went on until its `grace` had passed. A TaskManager exits at "
                               "SIGTERM, so leave `grace` out.",
                               {.slower = *grace + config.checkpoint.interval, .faster = *grace}, details);
}

}  // namespace

void add_exceeded_limits(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  if (config.profile == "flink-1.12" && exhausts_producer_pool(adapter::job_of(scenario), run))
    adapter::add_caveat(kFlinkProducerPool,
                        "A sink had five transactions that waited for a checkpoint. FlinkKafkaProducer then has no "
                        "producer left in its default pool and fails the task, also after every restart.",
                        true, details);
  if (config.slots.provider == "standalone" && !config.kubernetes.used() &&
      outlived_registration(engine::flink::kRegistrationTimeout, run))
    adapter::add_caveat(kFlinkRegistrationTimeout,
                        "A worker ran for more than 5 min without a coordinator, and kept trying. A TaskManager then "
                        "exits, and a standalone cluster does not start it again.",
                        true, details);
  add_buffer_caveat(config, run, details);
  add_shutdown_caveat(scenario, run, details);
}

}  // namespace wavetank::flink
