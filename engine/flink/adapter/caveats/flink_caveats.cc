// Each difference, with the condition under which a run reaches it and what it can change.
#include "engine/flink/adapter/caveats/flink_caveats.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/ranges.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/log_source.h"
#include "engine/flink/adapter/caveats/flink_exposure.h"
#include "engine/flink/adapter/caveats/flink_network.h"
#include "engine/flink/adapter/caveats/sampled_cost.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/adapter/spec/spec.h"
#include "harness/reader/defaults.h"

namespace wavetank::flink {
namespace {

/// Kafka's defaults for broker.session.timeout.ms and a client's request.timeout.ms, added up.
constexpr Duration kLongestBrokerFailover = 39_s;
/// The default of max.block.ms, less the time that a returning broker needs to lead again.
constexpr Duration kBlockingBrokerOutage = 50_s;

size_t most_brokers_without_power(const FinishedRun& run) {
  std::set<NodeId> off;
  size_t most = 0;
  for (const faults::NodeMark& mark : run.history.node_marks()) {
    const auto cuts_power = [&](const auto& fault) { return fault.kind == "power_off" && fault.start == mark.at; };
    if (!run.node_names.at(mark.node).starts_with("broker")) continue;
    if (mark.state != NodeState::kDown)
      off.erase(mark.node);
    else if (ranges::any_of(run.ledger, cuts_power))
      off.insert(mark.node);
    most = std::max(most, off.size());
  }
  return most;
}

/// The longest time, among those that have ended, in which at least `count` brokers were down, paused or cut off.
Duration longest_broker_outage(const FinishedRun& run, size_t count) {
  std::set<NodeId> away;
  Time since;
  Duration longest;
  for (const faults::NodeMark& mark : run.history.node_marks()) {
    if (!run.node_names.at(mark.node).starts_with("broker")) continue;
    if (away.size() < count) since = mark.at;
    longest = std::max(longest, mark.at - since);
    if (mark.state == NodeState::kUp && mark.partitions == 0)
      away.erase(mark.node);
    else
      away.insert(mark.node);
  }
  return longest;
}

/// For how long a coordinator was running while at least half of them were away; kUnbounded if the run ended so.
Duration time_without_majority(const FinishedRun& run, size_t coordinators) {
  std::set<NodeId> away;
  const auto lacks_majority = [&] { return away.size() < coordinators && 2 * away.size() >= coordinators; };
  Time since;
  Duration total;
  for (const faults::NodeMark& mark : run.history.node_marks()) {
    if (!run.node_names.at(mark.node).starts_with("coordinator")) continue;
    if (lacks_majority()) total += mark.at - since;
    since = mark.at;
    if (mark.state == NodeState::kUp)
      away.erase(mark.node);
    else
      away.insert(mark.node);
  }
  return lacks_majority() ? adapter::kUnbounded : total;
}

/// With `offset_reset: none`, Flink's source fails on deleted input too.
bool refuses_offset_reset(const harness::Scenario& scenario) {
  return ranges::any_of(adapter::job_of(scenario).vertices, [](const engine::VertexSpec& vertex) {
    return vertex.kind == engine::VertexKind::kSource && engine::source_settings(vertex).offset_reset == "none";
  });
}

std::string file_rolling_caveat(const std::string& sink, Duration open) {
  return fmt::format(
      "The sink '{0}' can keep a file open for {1}, and its rows are not visible before that file rolls. Set "
      "`job.sinks.{0}.roll_interval` to the time in which a file fills, or to 0s if it rolls at each checkpoint.",
      sink, for_people(open));
}

class FlinkCaveats {
 public:
  FlinkCaveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details)
      : scenario_(scenario),
        run_(run),
        details_(details),
        config_(adapter::engine_of(scenario)),
        met_(exposure_of(scenario, run)) {
    for (const faults::Recovery& episode : run.episodes)
      longest_recovery_ = std::max(longest_recovery_, episode.total());
  }

  void add_workers() {
    const engine::HeartbeatConfig& heartbeat = config_.heartbeat;
    if (met_.in_flight_restored)
      add_timing(kFlinkInFlightRestore,
                 "The job restored in-flight data, and checkpoints resumed at once. Flink triggers none until its "
                 "tasks have processed that data, so its first commit after a restart can be later.",
                 {.slower = longest_recovery_});
    const Duration detection = heartbeat.rpc_failures == 0
                                   ? heartbeat.timeout
                                   : std::min(heartbeat.timeout, heartbeat.interval * heartbeat.rpc_failures);
    if (met_.worker_replaced)
      add_timing(
          kFlinkWorkerReplacement,
          "A restarted worker replaced its dead process immediately. Flink does that only with a fixed "
          "taskmanager.resource-id; otherwise the job keeps the dead slots until heartbeats fail, and recovers later.",
          {.slower = detection});
    if (met_.early_slot_wait && refusals_could_end_job(*met_.early_slot_wait))
      add(kFlinkSlotRefusal,
          "Does Flink start its TaskManagers itself, as on native Kubernetes or YARN? Then set `engine.slots.provider` "
          "to `on_demand`. Otherwise set `engine.slots.startup_time` to `0s`: each attempt to restart without enough "
          "slots then fails at once.",
          true);
    else if (met_.early_slot_wait)
      details_.notes.push_back(
          {"waited-during-startup",
           "The job waited for slots during the cluster's start-up time. An older standalone cluster refuses the "
           "request and spends restart attempts: set engine.slots.startup_time to 0s to simulate one."});
  }

  /// An import that has not seen a sink's guarantee guesses transactions, and expects only at-least-once output. A sink
  /// that it guesses to be plain may have no guarantee, and then loses what a failed broker has not acknowledged.
  void add_sinks() {
    if (met_.failure_count == 0 && !met_.coordinator_died) return;
    const bool expects_once = adapter::expected_output(scenario_).guarantee == GuaranteeSetting::kExactlyOnce;
    for (const engine::VertexSpec& vertex : adapter::job_of(scenario_).vertices) {
      const std::string key = fmt::format("job.sinks.{}.mode", vertex.name);
      if (ranges::count(scenario_.guessed, key) == 0) continue;
      if (!engine::is_transactional(vertex) && met_.broker_failed)
        return add(kFlinkSinkGuarantee,
                   fmt::format("Does the sink '{}' flush at each checkpoint? A KafkaSink does so only with a delivery "
                               "guarantee, and can otherwise lose records. If it does, remove `{}` from `guessed`.",
                               vertex.name, key),
                   true);
      if (engine::is_transactional(vertex) && expects_once)
        return add(kFlinkSinkGuarantee,
                   fmt::format("Is the sink '{}' exactly-once? Set `{}` to `transactional` or `plain`, and remove that "
                               "key from `guessed`.",
                               vertex.name, key),
                   true);
    }
  }

  void add_connectors() {
    for (const engine::VertexSpec& vertex : adapter::job_of(scenario_).vertices) {
      if (!engine::keeps_pending_commits(vertex)) continue;
      const engine::LogSinkSettings sink = engine::sink_settings(vertex);
      if (const Duration open = sink.roll_interval; open > 0_s)
        add_timing(kFlinkFileRolling, file_rolling_caveat(vertex.name, open), {.slower = open, .only_output = true});
      if (sink.connector == "paimon" && met_.committed_after_restore)
        add_missing_restart(kFlinkPaimonRestart, std::string(kFlinkPaimonRestart.sentence), 0_s);
    }
  }

  void add_costs() {
    if (std::string text = sampled_cost_caveat(scenario_); !text.empty())
      add_timing(kFlinkSampledCost, std::move(text), {.slower = sampled_cost_delay(scenario_, longest_recovery_)});
  }

  void add_coordinators() {
    const bool single = adapter::machines_of(scenario_).coordinators == 1;
    const bool failover = met_.failed_for(Reason::kCoordinator) && !lacks_high_availability(scenario_);
    const std::string& high_availability = adapter::pipeline_of(scenario_).flink_high_availability;
    if (failover && (high_availability == "disabled" || (single && high_availability == "unknown")))
      add(kFlinkHighAvailability,
          "Does the cluster have high availability? Set `flink_high_availability` to `enabled` or `disabled`.",
          met_.job_failed == Time::never());
    const auto replaces_coordinator = [](const faults::LedgerEntry& fault) {
      return fault.kind == "replace" && ranges::count(fault.roles, "coordinator") != 0;
    };
    if (single && !run_.finished && !lacks_high_availability(scenario_) &&
        ranges::any_of(run_.ledger, replaces_coordinator))
      add(kFlinkExternalMetadata,
          "The only coordinator was replaced, and the model keeps the job's metadata on its disk. With high "
          "availability, Flink keeps it elsewhere, so use `crash` for a new JobManager.",
          true);
    if (failover && !single && !met_.coordinator_died)
      add_timing(kFlinkLeaderElection,
                 "The leadership moved although no coordinator had died. Flink's leader keeps it if it renews its "
                 "lease in time.",
                 {.faster = longest_recovery_});
    if (met_.lease_outlasted && single && high_availability != "disabled")
      add_missing_restart(kFlinkLeaderElection,
                          "The only coordinator was paused for longer than engine.failover.lease and then continued. "
                          "With high availability, Flink's JobManager loses its leadership and restarts the job.",
                          0_s);
  }

  void add_election() {
    const Duration wait = time_without_majority(run_, adapter::machines_of(scenario_).coordinators);
    if (wait == 0_s) return;
    const char* const text =
        "Half of the JobManagers or more were away, and the model elects a leader only by a majority. Flink elects "
        "one through Kubernetes or ZooKeeper, so any JobManager that is left takes over.";
    if (run_.finished || wait != adapter::kUnbounded)
      add_timing(kFlinkLeaderElection, text, {.faster = adapter::kUnbounded});  // the wait also adds a backlog
    else
      add(kFlinkExternalMetadata, text, true);
  }

  void add_network() {
    const NetworkExposure network = network_exposure(scenario_, run_);
    if (network.slow_rpcs)
      add_missing_restart(kFlinkRpcTimeout,
                          "Messages were delayed by 5 s or more. Flink fails any RPC whose round trip takes longer "
                          "than 10 s, also that of a deployment, so it may restart more often than this run did.",
                          kAskTimeout);
    if (network.may_restart)
      add_missing_restart(kFlinkRpcTimeout,
                          "Messages were lost or altered, and the engine retransmitted them. Under Flink that can "
                          "outlast a timeout which is not simulated, so Flink may restart where this run did not.",
                          *network.may_restart);
    if (network.retransmission > 0_s)
      add_timing(kFlinkRpcTimeout,
                 fmt::format("Packets were lost, but too rarely for Flink's timeouts. TCP's retransmissions can stall "
                             "a connection for up to {}, which is not simulated.",
                             for_people(network.retransmission)),
                 {.slower = network.retransmission});
    if (network.late_resumption > 0_s)
      add_timing(kFlinkRpcTimeout,
                 "Tasks resumed soon after a partition had ended. Flink's data connections and Kafka clients wait for "
                 "TCP's next retransmission, which can take as long again as the partition.",
                 {.slower = network.late_resumption});
  }

  void add_timeouts() {
    if (met_.store_unreachable)
      add_missing_restart(
          kFlinkStorageRetries,
          "The snapshot store was unreachable, and writes were retried for engine.request.delivery_timeout. Flink's "
          "file system client may fail sooner, which fails the checkpoint and by default restarts the job.",
          0_s);
    const auto corrupts_store = [](const faults::LedgerEntry& fault) {
      return fault.kind == "misread_disk" && fault.started && ranges::count(fault.roles, "store") != 0;
    };
    if (met_.failure_count > 0 && ranges::any_of(run_.ledger, corrupts_store))
      add_missing_restart(kFlinkStorageRetries,
                          "The snapshot store returned corrupt data, and the model read it again. Flink fails the "
                          "restore instead, and restarts the job.",
                          0_s);
    if (!(met_.trimmed && refuses_offset_reset(scenario_)))
      add_extra_failure({Reason::kSource}, kFlinkSourceRetries,
                        "A source task failed. Flink's KafkaSource instead retries an unreachable broker indefinitely.",
                        0_s);
    add_extra_failure(
        {Reason::kRestore, Reason::kUnreadable, Reason::kReadRefused}, kFlinkInlineState,
        "A restore could not read the snapshot store. Flink keeps checkpoint metadata and state below "
        "execution.checkpointing.data-inline-threshold in the JobManager, so a small job may not need the store.",
        0_s);
    add_extra_failure({Reason::kDeployment, Reason::kCommits}, kFlinkHangTimeouts,
                      "The job was restarted because a deployment or a commit hung. Flink has no such timeouts; it "
                      "fails a deployment only if an RPC takes longer than 10 s.",
                      adapter::kUnbounded);
  }

  void add_brokers() {
    const auto& machines = adapter::machines_of(scenario_);
    if (met_.long_transaction && engine::has_kafka_transactions(adapter::job_of(scenario_).vertices))
      add(adapter::kKafkaTimeoutLimits,
          "A transaction was committed after more than 15 min. Kafka allows that only if the brokers' "
          "transaction.max.timeout.ms has been raised.",
          true);
    else if (config_.transaction_timeout > kBrokerMaxTransactionTimeout &&
             engine::has_kafka_transactions(adapter::job_of(scenario_).vertices))
      add(adapter::kKafkaTimeoutLimits,
          fmt::format("Default brokers refuse a transaction timeout of {}, so a KafkaSink cannot start. Raise their "
                      "transaction.max.timeout.ms (15min), or lower engine.transaction_timeout.",
                      format_option(config_.transaction_timeout)),
          false);
    if (met_.marginal_expiry)
      add(kKafkaExpiryCheck,
          "A commit was refused less than 10 s after the transaction timeout. Kafka checks for expired transactions "
          "every 10 s, so it might have accepted the commit.",
          true);
    if (engine::has_kafka_transactions(adapter::job_of(scenario_).vertices) &&
        longest_broker_outage(run_, (machines.replicas + 1) / 2) > kBlockingBrokerOutage)
      add_missing_restart(kFlinkProducerBlock,
                          "Brokers were away for about a minute or more. Flink's transactional sink starts a producer "
                          "at each checkpoint, and fails the job if that takes longer than max.block.ms.",
                          0_s);
    if (!met_.broker_failed || machines.replicates_as_kafka()) return;
    add_timing(kKafkaFailover,
               "A broker failed. Brokers follow engine.replication and engine.consensus, not Kafka's controller and "
               "transaction coordinator, so Kafka's failover time and its loss of unsynced writes can differ.",
               {.slower = kLongestBrokerFailover});
    if ((machines.replicas == 1 || config_.replication.fsync == "each") &&
        most_brokers_without_power(run_) >= machines.replicas)
      add(kKafkaUnsyncedWrites,
          "All replicas of a partition may have lost power together, and kept what they had acknowledged. Kafka does "
          "not sync first, so it can lose those writes. Set cluster.brokers.replication: kafka to simulate that.",
          true);
  }

 private:
  using Reason = engine::FailureReason;

  void add(const DifferenceName& name, std::string text, bool decides) {
    adapter::add_caveat(name, std::move(text), decides, details_);
  }
  void add_timing(const DifferenceName& name, std::string text, adapter::TimingReach reach) {
    adapter::add_timing_caveat(name, std::move(text), reach, details_);
  }

  /// A standalone cluster in production is past its start-up time, so each restart during `wait` would fail at once.
  bool refusals_could_end_job(Duration wait) const {
    const engine::RestartConfig& restart = config_.restart;
    if (scenario_.assume == harness::kIdle || ranges::count(scenario_.stated, "engine.slots.startup_time") != 0 ||
        restart.attempts == 0 || met_.job_failed != Time::never())
      return false;
    if (restart.strategy == "failure_rate" && restart.initial * int64_t{restart.attempts} >= restart.within)
      return false;
    Duration delay = restart.initial;
    Duration remaining;
    for (uint32_t attempt = 0; attempt < restart.attempts && remaining < wait && delay > 0_s; ++attempt) {
      if (attempt >= met_.failure_count) remaining += delay;
      if (restart.strategy == "exponential")
        delay = std::min(restart.max, delay * int64_t{restart.multiplier_percent} / 100);
    }
    return wait > remaining;
  }

  /// Flink may restart once more than this run did, after `delay`. Without an attempt left, that ends the job,
  /// and with a plain sink it duplicates results.
  void add_missing_restart(const DifferenceName& name, std::string text, Duration delay) {
    const engine::RestartConfig& restart = config_.restart;
    const bool last_attempt =
        restart.strategy == "none" || (restart.attempts > 0 && met_.failure_count >= restart.attempts);
    const bool duplicates = adapter::judged_guarantee(scenario_) == oracle::Guarantee::kExactlyOnce &&
                            adapter::claimed_guarantee(scenario_) == oracle::Guarantee::kAtLeastOnce;
    if ((last_attempt || duplicates) && met_.job_failed == Time::never())
      add(name, std::move(text), true);
    else
      add_timing(name, std::move(text), {.slower = delay + restart_cost(config_)});
  }

  /// The job failed for one of `reasons`, and Flink's may not. That decides a run which never recovered from it.
  void add_extra_failure(std::initializer_list<Reason> reasons, const DifferenceName& name, std::string text,
                         Duration slower) {
    if (ranges::none_of(reasons, [&](Reason reason) { return met_.failed_for(reason); })) return;
    if (!run_.finished && ranges::any_of(reasons, [&](Reason reason) { return met_.last_failure == reason; }))
      add(name, std::move(text), true);
    else
      add_timing(name, std::move(text), {.slower = slower, .faster = longest_recovery_});
  }

  const harness::Scenario& scenario_;
  const FinishedRun& run_;
  Details& details_;
  const engine::EngineConfig& config_;
  Exposure met_;
  Duration longest_recovery_;
};

}  // namespace

Duration restart_cost(const engine::EngineConfig& config) {
  return config.restart.initial + config.startup.tasks + 2 * config.checkpoint.interval;
}

void add_flink_caveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  FlinkCaveats caveats(scenario, run, details);
  caveats.add_workers();
  caveats.add_sinks();
  caveats.add_connectors();
  caveats.add_costs();
  caveats.add_coordinators();
  caveats.add_election();
  caveats.add_network();
  caveats.add_timeouts();
  caveats.add_brokers();
}

}  // namespace wavetank::flink
