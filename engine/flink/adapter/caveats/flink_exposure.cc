// One pass over the outline of the history, and a look at the marks of its nodes.
#include "engine/flink/adapter/caveats/flink_exposure.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/ranges.h"
#include "engine/flink/adapter/evidence/slot_waits.h"
#include "engine/flink/model/roles/unaligned_events.h"

namespace wavetank::flink {
namespace {

class ExposureScan {
 public:
  ExposureScan(const engine::EngineConfig& config, const engine::Plan& plan)
      : config_(config), task_nodes_(plan.tasks.size() + 1, kNoNode) {}

  void observe(const Event& event) {
    using engine::EventKind;
    namespace events = engine::events;
    exposure_.in_flight_restored |= engine::flink::kInFlightData.matches(event) && event.phase == 1;
    switch (engine::kind_of(event)) {
      case EventKind::kTaskDeployed:
        task_nodes_.at(static_cast<size_t>(engine::task_of(event))) = event.node;
        break;
      case EventKind::kJobFailing:
        job_failing(engine::read<events::JobFailing>(event), event.at);
        break;
      case EventKind::kLogTrimmed:
        exposure_.trimmed = true;
        break;
      case EventKind::kJobFailed:
        exposure_.job_failed = std::min(exposure_.job_failed, event.at);
        break;
      case EventKind::kWorkerLost:
        replaced_ = engine::read<events::WorkerLost>(event);
        break;
      case EventKind::kWorkerRegistered: {
        const auto worker = engine::read<events::WorkerRegistered>(event);
        exposure_.worker_replaced |= replaced_.reason == static_cast<int64_t>(engine::LostReason::kRegisteredAnew) &&
                                     replaced_.worker == worker.worker && replaced_.process < worker.process &&
                                     ranges::count(task_nodes_, static_cast<NodeId>(worker.worker)) != 0;
        break;
      }
      case EventKind::kCheckpointTriggered:
        // A transaction begins at the previous barrier, or when the attempt starts.
        transaction_starts_[engine::checkpoint_of(event)] = std::exchange(last_barrier_, event.at);
        break;
      case EventKind::kJobRunning:
        last_barrier_ = event.at;
        break;
      case EventKind::kSinkCommitted:
        sink_committed(engine::checkpoint_of(event), first_end_age(event));
        break;
      case EventKind::kCommitSkipped: {
        const Duration age = first_end_age(event);
        exposure_.marginal_expiry |= age > Duration{} && age < config_.transaction_timeout + kBrokerExpiryCheckInterval;
        break;
      }
      default:
        break;
    }
  }

  const Exposure& exposure() const { return exposure_; }

 private:
  void job_failing(const engine::events::JobFailing& failing, Time at) {
    const auto reason = static_cast<engine::FailureReason>(failing.reason);
    exposure_.failures.insert(reason);
    exposure_.last_failure = reason;
    ++exposure_.failure_count;
    if (!transaction_starts_.empty()) last_before_failure_ = transaction_starts_.rbegin()->first;
    if (reason == engine::FailureReason::kCoordinator)
      exposure_.first_failover = std::min(exposure_.first_failover, at);
  }

  void sink_committed(int64_t checkpoint, Duration age) {
    exposure_.long_transaction |= age > kBrokerMaxTransactionTimeout;
    exposure_.committed_after_restore |= age > 0_s && checkpoint <= last_before_failure_;
  }

  /// The age of the transaction that `event` ends; zero if a restored sink only repeats its commit.
  Duration first_end_age(const Event& event) {
    const int64_t checkpoint = engine::checkpoint_of(event);
    const auto start = transaction_starts_.find(checkpoint);
    const bool first = ended_.emplace(checkpoint, engine::task_of(event)).second;
    return first && start != transaction_starts_.end() ? event.at - start->second : Duration{};
  }

  const engine::EngineConfig& config_;
  Exposure exposure_;
  std::vector<NodeId> task_nodes_;  ///< by task number
  engine::events::WorkerLost replaced_;
  Time last_barrier_;
  int64_t last_before_failure_ = 0;              ///< the last checkpoint that was triggered before the last failure
  std::map<int64_t, Time> transaction_starts_;   ///< by the checkpoint that commits them
  std::set<std::pair<int64_t, int64_t>> ended_;  ///< checkpoint and task
};

bool paused_beyond(Duration lease, const FinishedRun& run) {
  std::map<NodeId, Time> paused;
  for (const faults::NodeMark& mark : run.history.node_marks()) {
    if (!run.node_names.at(mark.node).starts_with("coordinator")) continue;
    if (mark.state == NodeState::kPaused)
      paused.try_emplace(mark.node, mark.at);
    else if (const auto pause = paused.extract(mark.node); pause && mark.at - pause.mapped() > lease)
      return true;
  }
  return false;
}

}  // namespace

Exposure exposure_of(const harness::Scenario& scenario, const FinishedRun& run) {
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  ExposureScan scan(config, run.plan);
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i) scan.observe(outline[i]);
  Exposure exposure = scan.exposure();

  const Time startup_end = std::min(Time{} + config.slots.startup_time, exposure.first_failover);
  if (config.slots.provider == "standalone")
    for (const SlotWait& wait : slot_waits(run.history, run.plan.slots))
      if (wait.from < startup_end)
        exposure.early_slot_wait = std::max(exposure.early_slot_wait.value_or(0_s), wait.until - wait.from);
  exposure.broker_failed = ranges::any_of(run.history.node_marks(), [&](const faults::NodeMark& mark) {
    return run.node_names.at(mark.node).starts_with("broker") && mark.state != NodeState::kUp;
  });
  exposure.coordinator_died = ranges::any_of(run.history.node_marks(), [&](const faults::NodeMark& mark) {
    return run.node_names.at(mark.node).starts_with("coordinator") && mark.state == NodeState::kDown;
  });
  exposure.store_unreachable = ranges::any_of(run.history.node_marks(), [&](const faults::NodeMark& mark) {
    return run.node_names.at(mark.node).starts_with("store") && (mark.state != NodeState::kUp || mark.partitions > 0);
  });
  exposure.lease_outlasted = !config.failover.takeover && paused_beyond(config.failover.lease, run);
  return exposure;
}

}  // namespace wavetank::flink
