// The rules, one function each.
#include "engine/flink/adapter/reader/lints.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "base/ranges.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/adapter/spec/transaction_expiry.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/flink/adapter/reader/planned_load.h"
#include "engine/flink/adapter/reader/utilisation.h"
#include "harness/reader/review.h"

namespace wavetank::flink {
namespace {

/// What a cluster should be loaded to at most so that it can catch up; the default of Flink's autoscaler.
constexpr uint32_t kTargetPercent = 70;

class Linter {
 public:
  Linter(const harness::Scenario& scenario, const std::optional<CheckpointDurations>& durations)
      : scenario_(scenario), durations_(durations), advice_(scenario) {}

  std::vector<harness::Problem> on_the_job() {
    transactions_outlive_a_restart();
    one_lost_heartbeat_is_survived();
    another_coordinator_leads_in_time();
    a_batch_leaves_room_for_heartbeats();
    a_live_replica_is_found_in_time();
    a_write_outlasts_a_dead_replica();
    the_pause_is_not_the_interval();
    the_alignment_timeout_has_an_effect();
    there_is_headroom();
    the_slowest_worker_keeps_up();
    checkpoints_leave_time_for_records();
    if (durations_) {
      the_timeout_leaves_room();
      checkpoints_leave_time_between_them();
    }
    harness::sort_by_position(advice_.problems);
    return std::move(advice_.problems);
  }

  std::vector<harness::Problem> all() {
    advice_.problems = on_the_job();
    limits_leave_time_to_notice();
    std::ranges::move(fault_lints(scenario_), std::back_inserter(advice_.problems));
    std::ranges::move(slot_lints(scenario_), std::back_inserter(advice_.problems));
    harness::sort_by_position(advice_.problems);
    return std::move(advice_.problems);
  }

 private:
  void transactions_outlive_a_restart() {
    const engine::EngineConfig& engine = adapter::engine_of(scenario_);
    const Duration restart = engine.heartbeat.timeout + engine.restart.max;
    const Duration needed = longest_transaction(engine);
    if (engine.transaction_timeout >= needed || !engine::has_kafka_transactions(adapter::job_of(scenario_).vertices))
      return;
    const std::string risk =
        adapter::failover_loses_transactions(engine)
            ? fmt::format(
                  ", so output can be lost: a silent worker delays a commit by checkpoint.interval ({}) and "
                  "heartbeat.timeout ({})",
                  for_people(engine.checkpoint.interval), for_people(engine.heartbeat.timeout))
            : fmt::format(
                  ", but an unusually late commit waits for checkpoint.interval ({}), "
                  "checkpoint.timeout ({}) and a failover (up to {})",
                  for_people(engine.checkpoint.interval), for_people(engine.checkpoint.timeout), for_people(restart));
    advice_.at_key("engine.transaction_timeout",
                   fmt::format("brokers abort transactions after {}{}", for_people(engine.transaction_timeout), risk),
                   fmt::format("raise engine.transaction_timeout above {}{}", for_people(needed),
                               needed > 15_min ? ", and the brokers' transaction.max.timeout.ms with it" : ""));
  }

  /// A crashed process closes its connections and is detected at once; a silent worker only by its missing heartbeats.
  void limits_leave_time_to_notice() {
    const engine::EngineConfig& engine = adapter::engine_of(scenario_);
    // Without faults of its own, a scenario gets every kind from `explore` or `sweep`.
    const WorkerLoss loss = scenario_.faults.faults.empty() ? WorkerLoss::kSilent : worst_worker_loss(scenario_);
    if (loss == WorkerLoss::kNone) return;
    const bool silent = loss == WorkerLoss::kSilent;
    // Its last heartbeat may have come a whole interval before it fell silent.
    const Duration detection = engine.heartbeat.timeout - std::min(engine.heartbeat.interval, engine.heartbeat.timeout);
    const Duration delay = engine.restart.initial / 1000 * (1000 - engine.restart.jitter.ppb / 1'000'000);
    const auto check = [&](std::string_view name, const std::optional<Duration>& limit) {
      if (!limit || *limit > (silent ? detection + delay : delay)) return;
      const std::string key = fmt::format("expect.recovery_time.{}", name);
      const std::string wait =
          silent ? fmt::format("an unresponsive worker is detected after heartbeat.timeout ({}), and ",
                               for_people(engine.heartbeat.timeout))
                 : "after a worker crash, ";
      advice_.at_key(
          key,
          fmt::format("{} ({}) is too short for a failover: {}the job waits restart.initial ({}) before it restarts",
                      key, for_people(*limit), wait, for_people(engine.restart.initial)),
          fmt::format("lower {}engine.restart.initial, or raise the limit",
                      silent ? "engine.heartbeat.timeout or " : ""));
    };
    check("max", scenario_.expect.recovery_time.max);
    check("p99", scenario_.expect.recovery_time.p99);
  }

  void one_lost_heartbeat_is_survived() {
    const engine::HeartbeatConfig& heartbeat = adapter::engine_of(scenario_).heartbeat;
    if (heartbeat.timeout >= heartbeat.interval * 2) return;
    advice_.at_key(
        "engine.heartbeat.timeout",
        fmt::format("with a heartbeat interval of {} and a timeout of {}, a single lost heartbeat causes a failover",
                    for_people(heartbeat.interval), for_people(heartbeat.timeout)),
        fmt::format("raise engine.heartbeat.timeout to {} or more", for_people(heartbeat.interval * 3)));
  }

  void another_coordinator_leads_in_time() {
    const engine::EngineConfig& engine = adapter::engine_of(scenario_);
    // One election, as late as chance has it, and the heartbeat that finds who has won it.
    const Duration needed = engine.consensus.election_timeout * 2 + engine.heartbeat.interval;
    if (adapter::machines_of(scenario_).coordinators == 1 || engine.heartbeat.timeout > needed) return;
    advice_.at_key(
        "engine.heartbeat.timeout",
        fmt::format("a coordinator failover can restart the job: workers cancel their tasks after {} without a "
                    "coordinator, but electing and finding a new leader can take {}",
                    for_people(engine.heartbeat.timeout), for_people(needed)),
        fmt::format("raise engine.heartbeat.timeout above {}, or lower engine.consensus.election_timeout",
                    for_people(needed)));
  }

  void a_batch_leaves_room_for_heartbeats() {
    const engine::EngineConfig& engine = adapter::engine_of(scenario_);
    const uint64_t bits_per_second = scenario_.cluster.network.bandwidth.bits_per_second;
    if (adapter::machines_of(scenario_).replicas == 1 || adapter::machines_of(scenario_).replicates_as_kafka() ||
        bits_per_second == 0)
      return;
    const uint64_t bits =
        engine.weight.batch(engine::LogSink::kBatchRecords) * engine.weight.record * sizeof(engine::Record) * 8;
    const Duration on_the_link = static_cast<int64_t>(bits * 1000 / bits_per_second) * 1_ms;
    if (on_the_link * 4 <= engine.consensus.election_timeout) return;
    advice_.at_key(
        "engine.weight.record",
        fmt::format("partitions will repeatedly lose their leaders: one full batch blocks the heartbeats between "
                    "two replicas for {}, and the election timeout is {}",
                    for_people(on_the_link), for_people(engine.consensus.election_timeout)),
        fmt::format("raise engine.consensus.election_timeout to {} or more, or lower engine.weight.record",
                    for_people(on_the_link * 4)));
  }

  void a_live_replica_is_found_in_time() {
    const engine::RequestConfig& request = adapter::engine_of(scenario_).request;
    const uint32_t dead = adapter::machines_of(scenario_).replicas / 2;
    const Duration needed = (request.timeout + request.backoff) * int64_t{dead + 1};
    if (dead == 0 || request.delivery_timeout >= needed) return;
    advice_.at_key(
        "engine.request.delivery_timeout",
        fmt::format("the job can restart repeatedly while {} of {} replicas are down: a new task waits {} for each "
                    "of them, but fails after {}",
                    dead, adapter::machines_of(scenario_).replicas, for_people(request.timeout),
                    for_people(request.delivery_timeout)),
        fmt::format("raise engine.request.delivery_timeout to {} or more, or lower engine.request.timeout",
                    for_people(needed)));
  }

  void a_write_outlasts_a_dead_replica() {
    const engine::EngineConfig& engine = adapter::engine_of(scenario_);
    if (adapter::machines_of(scenario_).min_in_sync < 2 || engine.replication.max_lag < engine.request.delivery_timeout)
      return;
    advice_.at_key(
        "engine.replication.max_lag",
        fmt::format(
            "losing a replica will restart the job: a write waits {} for the lost replica, but times out after {}",
            for_people(engine.replication.max_lag), for_people(engine.request.delivery_timeout)),
        "lower engine.replication.max_lag, or raise engine.request.delivery_timeout");
  }

  void the_pause_is_not_the_interval() {
    const engine::CheckpointConfig& checkpoint = adapter::engine_of(scenario_).checkpoint;
    if (checkpoint.min_pause < checkpoint.interval) return;
    if (checkpoint.max_concurrent > 1) return;  // the pause then also separates triggers
    advice_.at_key(
        "engine.checkpoint.min_pause",
        fmt::format("min_pause ({}) is at least as long as the checkpoint interval ({}), so the interval has no "
                    "effect: each checkpoint starts {} after the previous one ends",
                    for_people(checkpoint.min_pause), for_people(checkpoint.interval),
                    for_people(checkpoint.min_pause)),
        "lower engine.checkpoint.min_pause, or raise engine.checkpoint.interval");
  }

  void the_alignment_timeout_has_an_effect() {
    constexpr std::string_view kKey = "engine.checkpoint.alignment_timeout";
    const engine::CheckpointConfig& checkpoint = adapter::engine_of(scenario_).checkpoint;
    if (checkpoint.alignment_timeout == 0_s) return;
    if (!adapter::engine_of(scenario_).unaligned())
      advice_.at_key(kKey, "alignment_timeout has no effect, because engine.protocol is aligned",
                     "set engine.protocol to unaligned, or remove alignment_timeout");
    else if (checkpoint.alignment_timeout >= checkpoint.timeout)
      advice_.at_key(kKey,
                     fmt::format("checkpoints expire after {}, before alignment_timeout ({}) makes them unaligned",
                                 for_people(checkpoint.timeout), for_people(checkpoint.alignment_timeout)),
                     "lower engine.checkpoint.alignment_timeout, or raise engine.checkpoint.timeout");
  }

  void there_is_headroom() {
    const Utilisation load = utilisation_of(after_rescale_steps(scenario_));
    const uint32_t percent = load.percent();
    if (percent <= kTargetPercent) return;
    const std::string finding =
        (adapter::pipeline_of(scenario_).rescale.empty() ? "" : "after the last rescale step, ") + describe(load);
    const char* const remedy = load.limited_by_cores()    ? "raise cluster.workers.cores or cluster.workers.count"
                               : load.limited_by_memory() ? "raise cluster.workers.memory"
                                                          : "raise the parallelism";
    if (percent >= 100)
      return advice_.at_key("workload.rate", finding + ", so the job falls behind and never catches up",
                            fmt::format("{}, lower workload.rate, or correct engine.costs", remedy));
    const Duration minute = 60_s;
    advice_.at_key("workload.rate",
                   fmt::format("{}, so catching up after a one-minute outage takes about {}", finding,
                               for_people(minute * percent / (100 - percent))),
                   fmt::format("{} until the load is {} % or less", remedy, kTargetPercent));
  }

  /// A failover can move any task to any worker.
  void the_slowest_worker_keeps_up() {
    const adapter::WorkersSpec& workers = adapter::machines_of(scenario_).workers;
    if (workers.speed.size() < 2 || workers.count < 2 || overload_of(scenario_)) return;
    uint32_t slowest = 0;
    for (uint32_t index = 1; index < workers.count; ++index)
      if (adapter::worker_speed(workers, index) < adapter::worker_speed(workers, slowest)) slowest = index;
    harness::Scenario moved = scenario_;
    adapter::machines_of(moved).workers.speed = {workers.speed[slowest % workers.speed.size()]};
    if (const std::optional<Utilisation> load = overload_of(moved))
      advice_.at_key("cluster.workers.speed",
                     fmt::format("the job may never catch up if a failover moves tasks to worker-{}: at its speed, {}",
                                 slowest + 1, describe(*load)),
                     "raise that worker's speed, or raise the parallelism");
  }

  void checkpoints_leave_time_for_records() {
    const engine::CheckpointConfig& checkpoint = adapter::engine_of(scenario_).checkpoint;
    if (checkpoint.sync_time == 0_s) return;
    const uint32_t load = utilisation_of(scenario_).percent();
    const int64_t paused = sync_time_percent(scenario_);
    if (load >= 100 || load + paused < 100) return;
    advice_.at_key(
        "engine.checkpoint.sync_time",
        fmt::format("the job may never catch up: snapshots block tasks for {} % of the time, and records need {} %",
                    paused, load),
        "raise engine.checkpoint.interval or engine.checkpoint.min_pause");
  }

  void the_timeout_leaves_room() {
    const Duration timeout = adapter::engine_of(scenario_).checkpoint.timeout;
    if (timeout >= durations_->p99 * 2) return;
    advice_.at_key(
        "engine.checkpoint.timeout",
        fmt::format("checkpoints take up to {} (p99), so a small slowdown would exceed checkpoint.timeout ({})",
                    for_people(durations_->p99), for_people(timeout)),
        fmt::format("raise engine.checkpoint.timeout to {} or more", for_people(durations_->p99 * 2)));
  }

  void checkpoints_leave_time_between_them() {
    const engine::CheckpointConfig& checkpoint = adapter::engine_of(scenario_).checkpoint;
    const Duration shortest = durations_->p50 / int64_t{checkpoint.max_concurrent};
    if (checkpoint.min_pause != 0_s || shortest < checkpoint.interval) return;
    advice_.at_key("engine.checkpoint.interval",
                   fmt::format("checkpoints run back to back: they take {} (p50) and checkpoint.interval is {}, so all "
                               "intervals up to {} behave the same",
                               for_people(durations_->p50), for_people(checkpoint.interval), for_people(shortest)),
                   "set engine.checkpoint.min_pause to leave time between checkpoints");
  }

  const harness::Scenario& scenario_;
  const std::optional<CheckpointDurations>& durations_;
  harness::AdviceList advice_;
};

}  // namespace

int64_t sync_time_percent(const harness::Scenario& scenario) {
  const engine::CheckpointConfig& checkpoint = adapter::engine_of(scenario).checkpoint;
  const Duration pause =
      checkpoint.sync_time * 1000 / int64_t{adapter::slowest_speed_permille(adapter::machines_of(scenario).workers)};
  return pause * 100 / std::max({checkpoint.interval, pause + checkpoint.min_pause, 1_ns});
}

bool has_transactional_sink(const engine::JobSpec& job) {
  return ranges::any_of(job.vertices, [](const engine::VertexSpec& vertex) {
    return vertex.kind == engine::VertexKind::kSink && engine::is_transactional(vertex);
  });
}

Duration longest_transaction(const engine::EngineConfig& engine) {
  return engine.checkpoint.interval + engine.checkpoint.timeout + engine.heartbeat.timeout + engine.restart.max;
}

std::vector<harness::Problem> lints(const harness::Scenario& scenario,
                                    const std::optional<CheckpointDurations>& durations) {
  return Linter(scenario, durations).all();
}

std::vector<harness::Problem> job_lints(const harness::Scenario& scenario,
                                        const std::optional<CheckpointDurations>& durations) {
  return Linter(scenario, durations).on_the_job();
}

}  // namespace wavetank::flink
