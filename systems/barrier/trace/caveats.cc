// The differences between the Flink profiles and Flink, each with the condition under which a run reaches it.
#include "systems/barrier/trace/caveats.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "engine/barrier/control/region_events.h"
#include "engine/barrier/roles/state_memory.h"
#include "engine/barrier/roles/unaligned_events.h"
#include "engine/events/events.h"
#include "engine/external/lookup.h"
#include "oracle/reference/ways.h"
#include "systems/barrier/evidence/plan_history.h"
#include "systems/barrier/spec.h"
#include "systems/barrier/text/planned_load.h"
#include "systems/barrier/text/utilisation.h"
#include "systems/barrier/trace/external_caveats.h"
#include "systems/barrier/trace/slot_waits.h"
#include "systems/pipeline/workload/event_table.h"

namespace wavetank::barrier {
namespace {

/// Kafka's defaults for transaction.max.timeout.ms and transaction.abort.timed.out.transaction.cleanup.interval.ms.
constexpr Duration kBrokerMaxTransactionTimeout = 900_s;
constexpr Duration kBrokerExpiryCheckInterval = 10_s;
/// Flink's default for pekko.ask.timeout.
constexpr Duration kRpcTimeout = 10_s;

/// What happened in a run, as far as a difference from Flink depends on it.
struct Exposure {
  std::set<engine::FailureReason> failures;  ///< of the job and its tasks
  Time first_failover = Time::never();
  bool in_flight_restored = false;
  bool worker_replaced = false;   ///< a restarted worker registered before its old process was declared dead
  bool isolated_crash = false;    ///< the job failed for a lost worker whose tasks had no peers on other workers
  bool long_transaction = false;  ///< one was committed after more than a broker allows by default
  bool marginal_expiry = false;   ///< a commit was refused so soon after the timeout that Kafka might accept it
  bool early_slot_wait = false;   ///< during a standalone cluster's start-up time
  bool broker_failed = false;
  bool messages_disturbed = false;
  bool store_unreachable = false;
  bool lease_outlasted = false;  ///< a coordinator was paused for longer than its lease

  bool failed_for(engine::FailureReason reason) const { return failures.contains(reason); }
};

class ExposureScan {
 public:
  ExposureScan(const engine::EngineConfig& config, const engine::Plan& plan)
      : config_(config), plan_(plan), task_nodes_(plan.tasks.size() + 1, kNoNode) {}

  void observe(const Event& event) {
    using engine::EventKind;
    namespace events = engine::events;
    exposure_.in_flight_restored |= engine::barrier::kInFlightData.matches(event) && event.phase == 1;
    switch (engine::kind_of(event)) {
      case EventKind::kTaskDeployed:
        task_nodes_.at(static_cast<size_t>(engine::task_of(event))) = event.node;
        break;
      case EventKind::kJobFailing:
        job_failing(engine::read<events::JobFailing>(event), event.at, engine::barrier::is_regional(event));
        break;
      case EventKind::kWorkerLost:
        replaced_ = engine::read<events::WorkerLost>(event);
        break;
      case EventKind::kWorkerRegistered: {
        const auto worker = engine::read<events::WorkerRegistered>(event);
        exposure_.worker_replaced |= replaced_.reason == static_cast<int64_t>(engine::LostReason::kRegisteredAnew) &&
                                     replaced_.worker == worker.worker && replaced_.process < worker.process &&
                                     std::ranges::count(task_nodes_, static_cast<NodeId>(worker.worker)) != 0;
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
        exposure_.long_transaction |= first_end_age(event) > kBrokerMaxTransactionTimeout;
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
  void job_failing(const engine::events::JobFailing& failing, Time at, bool regional) {
    const auto reason = static_cast<engine::FailureReason>(failing.reason);
    exposure_.failures.insert(reason);
    if (reason == engine::FailureReason::kCoordinator)
      exposure_.first_failover = std::min(exposure_.first_failover, at);
    if (reason != engine::FailureReason::kWorkerLost || failing.task == 0 || regional) return;
    const NodeId node = task_nodes_.at(static_cast<size_t>(failing.task));
    exposure_.isolated_crash |= std::ranges::none_of(plan_.channels, [&](const engine::ChannelPlan& channel) {
      return (task_nodes_[channel.from_task] == node) != (task_nodes_[channel.to_task] == node);
    });
  }

  /// The age of the transaction that `event` ends; zero if a restored sink only repeats its commit.
  Duration first_end_age(const Event& event) {
    const int64_t checkpoint = engine::checkpoint_of(event);
    const auto start = transaction_starts_.find(checkpoint);
    const bool first = ended_.emplace(checkpoint, engine::task_of(event)).second;
    return first && start != transaction_starts_.end() ? event.at - start->second : Duration{};
  }

  const engine::EngineConfig& config_;
  const engine::Plan& plan_;
  Exposure exposure_;
  std::vector<NodeId> task_nodes_;  ///< by task number
  engine::events::WorkerLost replaced_;
  Time last_barrier_;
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

/// Whether a `delay` fault that took effect can hold up a request and its response for Flink's RPC timeout.
bool delayed_beyond_rpc_timeout(const scenarios::Scenario& scenario, const FinishedRun& run) {
  constexpr uint64_t kP99 = UINT64_MAX / 100 * 99;
  if (std::ranges::none_of(run.ledger, [](const auto& fault) { return fault.kind == "delay" && fault.touched > 0; }))
    return false;
  for (const faults::Fault& fault : scenario.faults.faults)
    for (const Setting& argument : fault.arguments) {
      if (fault.kind != "delay" || argument.key != "add" || argument.values.empty()) continue;
      const Result<Distribution> delay = Distribution::parse(argument.values.front());
      if (delay && 2 * delay->quantile(kP99) >= kRpcTimeout) return true;
    }
  return false;
}

Exposure exposure_of(const engine::EngineConfig& config, const FinishedRun& run) {
  ExposureScan scan(config, run.plan);
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i) scan.observe(outline[i]);
  Exposure exposure = scan.exposure();

  const Time startup_end = std::min(Time{} + config.slots.startup_time, exposure.first_failover);
  exposure.early_slot_wait = config.slots.provider == "standalone" &&
                             std::ranges::any_of(slot_waits(run.history, run.plan.slots),
                                                 [&](const SlotWait& wait) { return wait.from < startup_end; });
  exposure.broker_failed = std::ranges::any_of(run.history.node_marks(), [&](const faults::NodeMark& mark) {
    return run.node_names.at(mark.node).starts_with("broker") && mark.state != NodeState::kUp;
  });
  exposure.store_unreachable = std::ranges::any_of(run.history.node_marks(), [&](const faults::NodeMark& mark) {
    return run.node_names.at(mark.node).starts_with("store") && (mark.state != NodeState::kUp || mark.partitions > 0);
  });
  exposure.lease_outlasted = !config.failover.takeover && paused_beyond(config.failover.lease, run);
  static constexpr std::array<std::string_view, 7> kDatagramFaults{"partition", "clog",    "drop", "duplicate",
                                                                   "reorder",   "corrupt", "echo"};
  exposure.messages_disturbed = std::ranges::any_of(run.ledger, [](const faults::LedgerEntry& fault) {
    return fault.touched > 0 && std::ranges::count(kDatagramFaults, fault.kind) != 0;
  });
  return exposure;
}

/// Only if checkpoints failed the job, because operators before the lookup may drop most of the input.
void add_lookup_overloads(const scenarios::Scenario& scenario, const FinishedRun& run,
                          std::vector<std::string>& caveats) {
  const engine::JobSpec& job = pipeline::job_of(scenario);
  if (std::ranges::none_of(job.vertices, engine::is_lookup)) return;
  bool aborted = false;
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i)
    aborted |= engine::kind_of(outline[i]) == engine::EventKind::kJobFailing &&
               engine::read<engine::events::JobFailing>(outline[i]).reason ==
                   static_cast<int64_t>(engine::FailureReason::kCheckpoints);
  for (const engine::ChainPlan& chain : run.plan.chains) {
    const engine::VertexSpec& lookup = job.vertices[chain.vertices.front()];
    if (!aborted || !engine::is_lookup(lookup)) continue;
    uint64_t input = 0;  // records a second
    for (const auto& [name, ways] : oracle::ways_to(job, lookup.name))
      if (std::ranges::find(job.vertices, name, &engine::VertexSpec::name)->inputs.empty() &&
          pipeline::workload_of(scenario, name).file.empty())
        input += pipeline::workload_of(scenario, name).rate.per_hour / 3600;
    const engine::LookupSettings settings = engine::lookup_settings(lookup);
    const int64_t most =
        1_s * settings.capacity * chain.parallelism / std::max(settings.latency.quantile(UINT64_MAX / 2), 1_us);
    if (static_cast<uint64_t>(most) < input)
      caveats.push_back(
          fmt::format("Lookup '{}' handles about {} records a second (capacity x parallelism / latency), and its "
                      "sources produce {}. If most of these reach it, raise its capacity.",
                      lookup.name, most, input));
  }
}

void add_spill_caveats(const scenarios::Scenario& scenario, const FinishedRun& run, std::vector<std::string>& caveats) {
  const ByteSize memory = pipeline::machines_of(scenario).workers.memory;
  if (memory.bytes == 0) return;
  bool spilled = false;
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i) spilled |= engine::barrier::kStateSpilled.matches(outline[i]);
  if (!spilled) return;
  caveats.push_back(fmt::format(
      "State exceeded cluster.workers.memory ({}), so tasks waited for the disk. The share of accesses that missed was "
      "the share of state beyond memory; a real cache does better with hot keys. Compaction is not simulated.",
      format_option(memory)));
  if (std::ranges::any_of(run.ledger, [](const auto& fault) { return fault.kind == "fail_disk" && fault.touched > 0; }))
    caveats.emplace_back("A disk error on a worker does not fail its reads of state. With RocksDB, it fails the task.");
}

void add_flink_caveats(const scenarios::Scenario& scenario, const FinishedRun& run, std::vector<std::string>& caveats) {
  using Reason = engine::FailureReason;
  const engine::EngineConfig& config = pipeline::engine_of(scenario);
  const Exposure met = exposure_of(config, run);
  const auto add = [&](bool reached, std::string_view sentence) {
    if (reached) caveats.emplace_back(sentence);
  };
  const bool failover = met.failed_for(Reason::kCoordinator);
  const bool limited_restarts = config.restart.attempts > 0;

  add(met.isolated_crash && limited_restarts,
      "A crashed worker's tasks had no peers on other workers. Flink notices such a crash only through heartbeats, so "
      "it fails later and spends fewer restart attempts.");
  add(met.in_flight_restored,
      "The job restored in-flight data, and checkpoints resumed at once. Flink triggers none until its tasks have "
      "processed that data, so its first commit after a restart can be later.");
  add(met.worker_replaced,
      "A restarted worker replaced its dead process immediately. Flink does that only with a fixed "
      "taskmanager.resource-id; otherwise the job keeps the dead slots until heartbeats fail, and recovers later.");
  add(met.early_slot_wait,
      "The job waited for slots during the cluster's start-up time. An older standalone cluster refuses the request "
      "and spends restart attempts: set engine.slots.startup_time to 0s to simulate one.");
  add(failover && pipeline::machines_of(scenario).coordinators == 1,
      "The job survived the loss of its only coordinator. Flink does so only with high availability enabled.");
  add(failover,
      "ZooKeeper and Kubernetes leader election are not simulated. Every leader change cost the full "
      "engine.failover.lease, even after an outage that Flink's lease would have tolerated or outlasted.");
  add(met.lease_outlasted && pipeline::machines_of(scenario).coordinators == 1,
      "The only coordinator was paused for longer than engine.failover.lease and then continued. With high "
      "availability, Flink's JobManager loses its leadership and restarts the job.");
  add(met.store_unreachable,
      "The snapshot store was unreachable, and writes were retried for engine.request.delivery_timeout. Flink's file "
      "system client may fail sooner, which fails the checkpoint and by default restarts the job.");
  add(delayed_beyond_rpc_timeout(scenario, run),
      "Messages were delayed by 5 s or more. Flink fails an RPC whose round trip takes longer than 10 s, so it may "
      "restart where this run did not.");
  add(met.long_transaction,
      "A transaction was committed after more than 15 min. Kafka allows that only if the brokers' "
      "transaction.max.timeout.ms has been raised.");
  add(met.marginal_expiry,
      "A commit was refused less than 10 s after the transaction timeout. Kafka checks for expired transactions every "
      "10 s, so it might have accepted the commit.");
  add(met.broker_failed && !pipeline::machines_of(scenario).replicates_as_kafka(),
      "A broker failed. Brokers follow engine.replication and engine.consensus, not Kafka's controller and transaction "
      "coordinator, so Kafka's failover time and its loss of unsynced writes can differ.");
  add(met.failed_for(Reason::kSource),
      "A source task failed. Flink's KafkaSource instead retries an unreachable broker indefinitely, and can skip "
      "input that retention has deleted.");
  add(met.failed_for(Reason::kRestore) || met.failed_for(Reason::kUnreadable) || met.failed_for(Reason::kReadRefused),
      "A restore could not read the snapshot store. Flink keeps checkpoint metadata and state below "
      "execution.checkpointing.data-inline-threshold in the JobManager, so a small job may not need the store.");
  add(met.failed_for(Reason::kDeployment) || met.failed_for(Reason::kCommits),
      "The job was restarted because a deployment or a commit hung. Flink has no such timeouts; it fails a deployment "
      "only if an RPC takes longer than 10 s.");
  add(met.messages_disturbed,
      "Messages were lost or altered, and the engine retransmitted them. Flink's TCP backoff and its 10 s RPC timeout "
      "are not simulated, so Flink may restart where this run did not.");
}

/// Of a job that can rescale, the last plan counts.
void add_overload_caveat(const scenarios::Scenario& scenario, const FinishedRun& run,
                         std::vector<std::string>& caveats) {
  std::optional<PlanSpan> last;
  for (size_t i = 0; i < run.history.outline().size(); ++i)
    if (const std::optional<PlanSpan> plan = planned_by(run.history.outline()[i])) last = plan;
  const std::optional<Utilisation> load =
      last ? overload_of(under_plan(scenario, pipeline::plan_variants(scenario).at(static_cast<size_t>(last->plan))))
           : overload_of(scenario);
  if (!load) return;
  caveats.push_back(fmt::format("The job is overloaded{}: {}. With continuing input, its backlog grows without limit.",
                                last ? fmt::format(" at its final parallelism {}", last->parallelism) : "",
                                describe(*load)));
}

}  // namespace

std::vector<std::string> find_caveats(const scenarios::Scenario& scenario, const FinishedRun& run) {
  std::vector<std::string> caveats;
  for (const engine::VertexSpec& vertex : pipeline::job_of(scenario).vertices) {
    const pipeline::WorkloadSpec& workload = pipeline::workload_of(scenario, vertex.name);
    if (vertex.kind != engine::VertexKind::kSource || workload.file.empty()) continue;
    if (const uint64_t lines = pipeline::event_table_of(workload)->skipped_lines; lines != 0)
      caveats.push_back(fmt::format("Source '{}' skipped {} unreadable line{} of its file (workload.bad_lines: skip).",
                                    vertex.name, lines, lines == 1 ? "" : "s"));
  }
  add_overload_caveat(scenario, run, caveats);
  add_spill_caveats(scenario, run, caveats);
  add_lookup_overloads(scenario, run, caveats);
  add_change_caveats(pipeline::job_of(scenario), caveats);
  if (!pipeline::engine_of(scenario).models_flink()) return caveats;
  add_flink_caveats(scenario, run, caveats);
  add_external_caveats(pipeline::job_of(scenario), run.history.outline(), caveats);
  return caveats;
}

}  // namespace wavetank::barrier
