// Keys, versions and value ranges are those of the ConfigOptions in Flink 1.12 to 2.0.
#include "tuning/flink_config.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "base/escape.h"
#include "base/ranges.h"
#include "engine/common/adapter/advice/linked_lines.h"
#include "engine/common/adapter/keys/real_keys.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/operators/log_sink.h"
#include "tuning/safety.h"
#include "wavetank/option.h"

namespace wavetank::tuning {
namespace {

constexpr Duration kFlinkCheckpointTimeout = 10_min;
/// Flink refuses a shorter checkpoint interval or timeout.
constexpr Duration kFlinkShortestCheckpoint = 10_ms;
/// The default of the brokers' transaction.max.timeout.ms.
constexpr Duration kBrokerTransactionLimit = 15_min;
constexpr uint32_t kJavaIntMax = 2'147'483'647;
constexpr uint64_t kSmallestSegment = 4096;
constexpr uint64_t kLargestSegment = uint64_t{1} << 30;

/// Flink keeps all these durations in milliseconds. What is not zero stays so.
Duration in_whole_milliseconds(Duration time) {
  return time == 0_s ? time : std::max((time + 500_us) / 1_ms * 1_ms, 1_ms);
}
std::string flink_duration(Duration time) { return format_option(in_whole_milliseconds(time)); }
/// For keys that are plain numbers before Flink 1.20; later versions read a number as milliseconds.
std::string flink_millis(Duration time) { return std::to_string(in_whole_milliseconds(time) / 1_ms); }
std::string flink_int(uint32_t number) { return std::to_string(std::min(number, kJavaIntMax)); }
std::string flink_attempts(uint32_t attempts) { return flink_int(attempts == 0 ? kJavaIntMax : attempts); }

/// Flink's exponential-delay needs a multiplier above 1 and a maximum that is not below the initial delay.
bool has_constant_delay(const engine::RestartConfig& restart) {
  return restart.multiplier_percent <= 100 || restart.max < restart.initial || restart.initial == 0_s;
}

/// Why this version has no such restart strategy; "" if it has.
std::string unavailable_strategy(const engine::RestartConfig& restart, FlinkVersion version) {
  if (restart.strategy != "exponential" || has_constant_delay(restart)) return {};
  if (version < FlinkVersion{1, 13}) return "exponential-delay requires Flink 1.13";
  if (version < FlinkVersion{1, 19} && restart.attempts > 0)
    return "limiting exponential-delay's attempts requires Flink 1.19";
  return {};
}

class FlinkLines {
 public:
  FlinkLines(const harness::Scenario& scenario, const ObservedTimes& observed, FlinkComments comments)
      : scenario_(scenario),
        engine_(adapter::engine_of(scenario)),
        observed_(observed),
        all_comments_(comments == FlinkComments::kAll),
        version_(flink_version_of(scenario)) {}

  void add(const std::string& setting) {
    const std::string key = setting.substr(0, setting.find('='));
    if (add_checkpointing(key) || add_restart(key) || add_heartbeat(key) || add_network(key) || add_cluster(key))
      return;
    if (key == "engine.transaction_timeout")
      transaction_timeout_ = engine_.transaction_timeout;
    else if (const auto real = keys::to_real("flink", key, setting.substr(key.size() + 1),
                                             {adapter::pipeline_of(scenario_).flink_version});
             real && !key.starts_with("engine.heartbeat."))
      real->line.starts_with(real->key + ":") ? set(real->key, real->value) : append_once(lines_, "# " + real->line);
    else
      comment(escape::terminal(setting) + " has no Flink configuration key.");
  }

  std::vector<std::string> finish() && {
    add_transaction_timeout(ensure_checkpoint_timeout());
    if (observed_.mean_downtime > 0_s) {
      const Duration restart = (observed_.mean_downtime + 1_s - 1_ns) / 1_s * 1_s;
      aside("Kubernetes operator autoscaler: job.autoscaler.restart.time: " + format_option(restart));
    }
    lines_.insert(lines_.end(), comments_.begin(), comments_.end());
    return std::move(lines_);
  }

 private:
  bool since(int major_number, int minor_number) const { return version_ >= FlinkVersion{major_number, minor_number}; }
  bool is_linked() const { return !scenario_.linked_lines.empty(); }
  static void append_once(std::vector<std::string>& lines, std::string line) {
    if (ranges::count(lines, line) == 0) lines.push_back(std::move(line));
  }
  void comment(const std::string& text) { append_once(comments_, "# " + text); }
  /// A comment that explains, but asks for nothing.
  void aside(const std::string& text) {
    if (all_comments_) comment(text);
  }
  void set(std::string_view key, const std::string& value) {
    append_once(lines_, adapter::real_line(scenario_, key, value));
  }
  void set_duration(std::string_view key, Duration time) {
    set(key, flink_duration(time));
    if (in_whole_milliseconds(time) != time) comment(format_option(time) + " is rounded to whole milliseconds.");
  }
  /// Says that `call` in the job's code wins over `key`, and whether this job is known to set it.
  void overridden_by(std::string_view key, std::string_view call) {
    if (ranges::count(adapter::pipeline_of(scenario_).flink_set_in_job, key) != 0)
      comment(fmt::format("This job sets its own value: change {} or the submit options too.", call));
    else
      aside(fmt::format("{} in the job's code overrides the configuration.", call));
  }
  void set_checkpoint_time(std::string_view key, Duration time, std::string_view call) {
    set_duration(key, std::max(time, kFlinkShortestCheckpoint));
    if (time < kFlinkShortestCheckpoint) comment(format_option(time) + " is raised to Flink's minimum of 10ms.");
    overridden_by(key, call);
  }

  bool add_checkpointing(std::string_view key) {
    const engine::CheckpointConfig& checkpoint = engine_.checkpoint;
    if (key == "engine.checkpoint.interval") {
      set_checkpoint_time("execution.checkpointing.interval", checkpoint.interval, "enableCheckpointing()");
    } else if (key == "engine.checkpoint.timeout") {
      set_checkpoint_time("execution.checkpointing.timeout", checkpoint.timeout, "setCheckpointTimeout()");
      timeout_chosen_ = true;
    } else if (key == "engine.checkpoint.min_pause") {
      set_duration("execution.checkpointing.min-pause", checkpoint.min_pause);
      overridden_by("execution.checkpointing.min-pause", "setMinPauseBetweenCheckpoints()");
    } else if (key == "engine.checkpoint.tolerable_failures") {
      set("execution.checkpointing.tolerable-failed-checkpoints", flink_int(checkpoint.tolerable_failures));
      overridden_by("execution.checkpointing.tolerable-failed-checkpoints", "setTolerableCheckpointFailureNumber()");
    } else if (key == "engine.protocol") {
      set(since(1, 18) ? "execution.checkpointing.unaligned.enabled" : "execution.checkpointing.unaligned",
          engine_.unaligned() ? "true" : "false");
      overridden_by("execution.checkpointing.unaligned.enabled", "enableUnalignedCheckpoints()");
    } else if (key == "engine.checkpoint.alignment_timeout") {
      set_duration(since(1, 14) ? "execution.checkpointing.aligned-checkpoint-timeout"
                                : "execution.checkpointing.alignment-timeout",
                   checkpoint.alignment_timeout);
    } else if (key == "engine.checkpoint.max_concurrent") {
      set("execution.checkpointing.max-concurrent-checkpoints", flink_int(checkpoint.max_concurrent));
      overridden_by("execution.checkpointing.max-concurrent-checkpoints", "setMaxConcurrentCheckpoints()");
    } else if (key == "engine.checkpoint.retained") {
      set(since(1, 20) ? "execution.checkpointing.num-retained" : "state.checkpoints.num-retained",
          flink_int(checkpoint.retained));
      needs_cluster_restart("num-retained");
    } else if (key == "engine.checkpoint.incremental") {
      set(since(1, 20) ? "execution.checkpointing.incremental" : "state.backend.incremental",
          checkpoint.incremental ? "true" : "false");
      if (checkpoint.incremental)
        comment(fmt::format("The default backend ignores incremental checkpoints. If the job has it, set {}: rocksdb.",
                            since(1, 17) ? "state.backend.type" : "state.backend"));
    } else {
      return false;
    }
    return true;
  }

  /// Flink reads a strategy's keys only beside its type, and its defaults differ between versions: so all are set.
  bool add_restart(std::string_view key) {
    if (key == "engine.restart.scope") {
      set("jobmanager.execution.failover-strategy", engine_.restart.scope == "job" ? "full" : "region");
      return true;
    }
    if (!key.starts_with("engine.restart.") || key.ends_with(".quarantine") || key.ends_with(".blocklist"))
      return false;
    const engine::RestartConfig& restart = engine_.restart;
    if (const std::string reason = unavailable_strategy(restart, version_); !reason.empty()) {
      comment(fmt::format("{} cannot be set: {}.", key, reason));
      return true;
    }
    const char* const type = since(1, 17) ? "restart-strategy.type" : "restart-strategy";
    bool effective = key.ends_with(".strategy") || key.ends_with(".initial") || key.ends_with(".attempts");
    if (restart.strategy == "none") {
      set(type, "none");
      effective = key.ends_with(".strategy");
    } else if (restart.strategy == "failure_rate" && restart.attempts > 0) {
      set(type, "failure-rate");
      set("restart-strategy.failure-rate.max-failures-per-interval", flink_attempts(restart.attempts));
      set_duration("restart-strategy.failure-rate.failure-rate-interval", restart.within);
      set_duration("restart-strategy.failure-rate.delay", restart.initial);
      effective |= key.ends_with(".within");
    } else if (restart.strategy != "exponential" || has_constant_delay(restart)) {
      // Also failure-rate without a limit: Flink would allocate a queue for as many failures as it allows.
      const bool capped = restart.strategy == "exponential" && restart.max < restart.initial;
      set(type, "fixed-delay");
      set("restart-strategy.fixed-delay.attempts", flink_attempts(restart.attempts));
      set_duration("restart-strategy.fixed-delay.delay", capped ? restart.max : restart.initial);
      if (restart.strategy != "fixed") comment("With these values, the strategy amounts to Flink's fixed-delay.");
      effective |= restart.strategy == "exponential" && key.ends_with(capped ? ".max" : ".multiplier_percent");
    } else {
      set(type, "exponential-delay");
      add_exponential_delay(restart);
      effective = !key.ends_with(".within");
    }
    if (!effective) comment(fmt::format("{} has no Flink key with this restart strategy.", key));
    overridden_by("restart-strategy.type", since(2, 0) ? "env.configure()" : "setRestartStrategy()");
    return true;
  }

  void add_exponential_delay(const engine::RestartConfig& restart) {
    const std::string prefix = "restart-strategy.exponential-delay.";
    set_duration(prefix + "initial-backoff", restart.initial);
    set_duration(prefix + "max-backoff", restart.max);
    set(prefix + "backoff-multiplier", fmt::format("{}", restart.multiplier_percent / 100.0));
    set(prefix + "jitter-factor", fmt::format("{}", restart.jitter.ppb / 1e9));
    set_duration(prefix + "reset-backoff-threshold", std::max(restart.reset_after, 1_ms));
    if (restart.attempts > 0) set(prefix + "attempts-before-reset-backoff", flink_attempts(restart.attempts));
  }

  bool add_heartbeat(std::string_view key) {
    const engine::HeartbeatConfig& heartbeat = engine_.heartbeat;
    if (key == "engine.heartbeat.interval" || key == "engine.heartbeat.timeout") {
      // Always both: Flink does not start with a timeout below the interval.
      set("heartbeat.interval", flink_millis(heartbeat.interval));
      set("heartbeat.timeout", flink_millis(heartbeat.timeout));
    } else if (key == "engine.heartbeat.rpc_failures" && heartbeat.rpc_failures > 0 && since(1, 14)) {
      const bool disabled = heartbeat.rpc_failures >= engine::kHeartbeatTimeoutOnly;
      set("heartbeat.rpc-failure-threshold", disabled ? "-1" : flink_int(heartbeat.rpc_failures));
    } else {
      return false;
    }
    needs_cluster_restart("heartbeat.*");
    return true;
  }

  bool add_network(std::string_view key) {
    const uint64_t buffer = engine_.channel.buffer.bytes;
    if (key == "engine.channel.buffer_timeout") {
      set_duration(since(1, 18) ? "execution.buffer-timeout.interval" : "execution.buffer-timeout",
                   engine_.channel.buffer_timeout);
      overridden_by("execution.buffer-timeout.interval", "setBufferTimeout()");
    } else if (key == "engine.watermark_interval") {
      // In Flink, 0 disables periodic watermarks.
      set_duration("pipeline.auto-watermark-interval", std::max(engine_.watermark_interval, 1_ms));
      overridden_by("pipeline.auto-watermark-interval", "setAutoWatermarkInterval()");
    } else if (key == "engine.channel.buffer") {
      const uint64_t segment = std::bit_ceil(std::clamp(buffer, kSmallestSegment, kLargestSegment));
      set("taskmanager.memory.segment-size", fmt::format("{}kb", segment / 1024));
      if (segment != buffer) comment(fmt::format("{} bytes are rounded to a power of two, as Flink requires.", buffer));
      needs_cluster_restart("segment-size");
    } else {
      return false;
    }
    return true;
  }

  bool add_cluster(std::string_view key) {
    const bool spread = engine_.load_balance == "slots";
    if (key.starts_with("job.") && key.ends_with(".parallelism") && !key.starts_with("job.busy_on.")) {
      add_parallelism();
    } else if (key == "job.max_parallelism") {
      set("pipeline.max-parallelism", flink_int(engine::key_groups(adapter::job_of(scenario_))));
      comment("Existing keyed state cannot be restored with a different max-parallelism.");
    } else if (key == "cluster.workers.slots") {
      set("taskmanager.numberOfTaskSlots", flink_int(adapter::machines_of(scenario_).workers.slots));
      needs_cluster_restart("numberOfTaskSlots");
    } else if (key == "cluster.workers.count") {
      add_workers();
    } else if (key == "engine.load_balance") {
      if (since(1, 19))
        set("taskmanager.load-balance.mode", spread ? "SLOTS" : "NONE");
      else
        set("cluster.evenly-spread-out-slots", spread ? "true" : "false");
      needs_cluster_restart("Slot placement");
    } else if (key == "engine.slots.request_timeout" && engine_.slots.request_timeout > 0_s) {
      set("slot.request.timeout", flink_millis(engine_.slots.request_timeout));
      needs_cluster_restart("slot.request.timeout");
    } else if (key == "engine.slots.startup_time" && (!is_linked() || engine_.slots.provider == "standalone")) {
      // In Flink, 0 means that slot requests never fail at once.
      set("resourcemanager.standalone.start-up-time", flink_millis(std::max(engine_.slots.startup_time, 1_ms)));
      needs_cluster_restart("start-up-time");
    } else if (key == "engine.failover.lease") {
      comment(fmt::format("engine.failover.lease={} has no single Flink key: it is the Kubernetes",
                          format_option(engine_.failover.lease)));
      comment("  lease duration or the ZooKeeper session timeout of high availability.");
    } else {
      return false;
    }
    return true;
  }

  /// On native Kubernetes and YARN, Flink starts the TaskManagers that the slots require and releases idle ones.
  void add_workers() {
    const adapter::WorkersSpec& workers = adapter::machines_of(scenario_).workers;
    const uint32_t required = (engine::make_plan(adapter::job_of(scenario_)).slots + workers.slots - 1) / workers.slots;
    // A linked file may have spare TaskManagers that this choice removes.
    if (is_linked() ? engine_.slots.provider == "on_demand" && workers.count >= required : workers.count > required) {
      set("slotmanager.redundant-taskmanager-num", flink_int(workers.count - required));
      comment("redundant-taskmanager-num keeps the spare TaskManagers on native Kubernetes and YARN.");
    }
    comment(fmt::format("Standalone cluster: run {} TaskManager{} (cluster.workers.count).", workers.count,
                        workers.count == 1 ? "" : "s"));
  }

  void add_parallelism() {
    const engine::Plan plan = engine::make_plan(adapter::job_of(scenario_));
    set("parallelism.default", flink_int(plan.slots));
    for (const engine::ChainPlan& chain : plan.chains) {
      if (chain.parallelism == plan.slots) continue;
      for (const uint32_t vertex : chain.vertices)
        comment(fmt::format("Call setParallelism({}) on {}.", chain.parallelism,
                            escape::terminal(adapter::job_of(scenario_).vertices[vertex].name)));
    }
    overridden_by("parallelism.default", "setParallelism()");
  }

  void needs_cluster_restart(std::string_view what) {
    comment(fmt::format("{} belongs in the cluster's configuration and needs a restart.", what));
  }

  /// The checkpoint timeout that the real job will have; it is raised where checkpoints come close to it.
  Duration ensure_checkpoint_timeout() {
    const Duration simulated = engine_.checkpoint.timeout;
    if (timeout_chosen_) return simulated;
    // The timeout of our own engine says nothing about the real job's.
    const Duration real = engine_.models_flink() ? simulated : std::max(simulated, kFlinkCheckpointTimeout);
    const Duration wanted = 2 * observed_.longest_checkpoint;
    if (wanted <= (engine_.models_flink() ? simulated : kFlinkCheckpointTimeout)) return real;
    const Duration raised = std::max(whole_minutes(wanted), real);
    set_checkpoint_time("execution.checkpointing.timeout", raised, "setCheckpointTimeout()");
    comment(fmt::format("The timeout is raised because checkpoints took up to {}.",
                        for_people(observed_.longest_checkpoint)));
    return raised;
  }

  void add_transaction_timeout(Duration checkpoint_timeout) {
    if (!all_comments_ && !engine::has_kafka_transactions(adapter::job_of(scenario_).vertices)) return;
    engine::EngineConfig real = engine_;
    real.checkpoint.timeout = checkpoint_timeout;
    const Duration required =
        std::max(required_transaction_timeout(real, observed_.longest_downtime), transaction_timeout_);
    comment(fmt::format("Exactly-once Kafka sink: set transaction.timeout.ms to at least {} ({}).", required / 1_ms,
                        format_option(required)));
    comment("  Do not lower yours to that: an outage that outlasts the timeout loses records.");
    if (observed_.longest_downtime > 0_s)
      aside(fmt::format("  Transactions then survive the longest simulated downtime, {}.",
                        for_people(observed_.longest_downtime)));
    if (required > kBrokerTransactionLimit)
      comment(fmt::format("Kafka brokers: raise transaction.max.timeout.ms to {} (default: 15min).", required / 1_ms));
  }

  const harness::Scenario& scenario_;
  const engine::EngineConfig& engine_;
  ObservedTimes observed_;
  bool all_comments_;
  FlinkVersion version_;
  bool timeout_chosen_ = false;
  Duration transaction_timeout_;  // the chosen one, if any
  std::vector<std::string> lines_;
  std::vector<std::string> comments_;
};

}  // namespace

std::string refused_by_flink(const TunePlan& plan, const harness::Scenario& scenario) {
  const engine::CheckpointConfig& checkpoint = adapter::engine_of(scenario).checkpoint;
  if (plan.tunes("engine.checkpoint.") && std::min(checkpoint.interval, checkpoint.timeout) < kFlinkShortestCheckpoint)
    return "Flink refuses a checkpoint interval or timeout below 10ms";
  const FlinkVersion version = flink_version_of(scenario);
  if (plan.tunes("engine.heartbeat.rpc_failures")) {
    const uint32_t failures = adapter::engine_of(scenario).heartbeat.rpc_failures;
    if (failures == 0) return "Flink refuses a heartbeat.rpc-failure-threshold of 0";
    if (version < FlinkVersion{1, 14} && failures < engine::kHeartbeatTimeoutOnly)
      return "heartbeat.rpc-failure-threshold requires Flink 1.14";
  }
  return plan.tunes("engine.restart.") ? unavailable_strategy(adapter::engine_of(scenario).restart, version) : "";
}

std::vector<std::string> flink_lines(const std::vector<std::string>& choice, const harness::Scenario& scenario,
                                     const ObservedTimes& observed, FlinkComments comments) {
  FlinkLines lines(scenario, observed, comments);
  for (const std::string& setting : choice) lines.add(setting);
  return std::move(lines).finish();
}

std::vector<std::string> with_flink_overrides(std::vector<std::string> choice,
                                              const std::vector<std::string>& overrides) {
  for (const std::string& setting : overrides) {
    const std::string key = setting.substr(0, setting.find('='));
    const std::string value = setting.substr(key.size() + 1);
    const keys::RealKey* const real = keys::find_real("flink", key);
    if (real != nullptr || !keys::real_name("flink", key).empty())
      choice.push_back(real != nullptr ? fmt::format("{}={}", real->ours, keys::to_ours(*real, value).value_or(value))
                                       : setting);
  }
  return choice;
}

}  // namespace wavetank::tuning
