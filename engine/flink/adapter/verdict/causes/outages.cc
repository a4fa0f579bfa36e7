// Settings that keep a job from recovering. Each diagnosis needs a symptom in the run, and is then confirmed by
// simulating the same seed with a safe value.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "engine/common/model/events/events.h"
#include "engine/flink/adapter/invariants/invariants.h"
#include "engine/flink/adapter/verdict/causes/blame.h"
#include "engine/flink/adapter/verdict/circumstances.h"
#include "engine/flink/adapter/verdict/declared_services.h"
#include "engine/flink/adapter/verdict/setbacks.h"

namespace wavetank::flink {
namespace {

using engine::FailureReason;

/// What the events of a run say about its failures and checkpoints.
struct OutageSymptoms {
  explicit OutageSymptoms(const faults::History& history) {
    for (size_t i = 0; i < history.size(); ++i) observe(history[i]);
  }

  std::vector<Interval> checkpoints;  ///< completed ones, from trigger to completion
  uint64_t expired_checkpoints = 0;
  bool last_checkpoint_expired = false;
  bool sink_failed_after_abort = false;  ///< in any attempt
  bool trimmed = false;
  FailureReason last_failure = FailureReason::kNone;  ///< since the last completed checkpoint
  FailureReason gave_up_for = FailureReason::kNone;
  uint64_t restarts = 0;

  /// The longest time from the trigger of one checkpoint until the next one completed.
  Duration longest_cycle() const {
    Duration longest;
    Time previous;
    for (const Interval& checkpoint : checkpoints)
      longest = std::max(longest, checkpoint.ended - std::exchange(previous, checkpoint.began));
    return longest;
  }

 private:
  /// The timeout can also strike while the manifest is being stored.
  static bool timed_out(const engine::events::CheckpointAborted& aborted) {
    const auto reason = static_cast<engine::AbortReason>(aborted.reason);
    return reason == engine::AbortReason::kExpired || reason == engine::AbortReason::kStoreFailed;
  }

  void observe(const Event& event) {
    switch (engine::kind_of(event)) {
      case engine::EventKind::kCheckpointCompleted:
        if (event.phase != 0) break;
        checkpoints.push_back(
            {event.at - Duration{engine::read<engine::events::CheckpointCompleted>(event).duration_ns}, event.at});
        last_checkpoint_expired = false;
        last_failure = FailureReason::kNone;
        break;
      case engine::EventKind::kCheckpointAborted:
        if (!timed_out(engine::read<engine::events::CheckpointAborted>(event))) break;
        ++expired_checkpoints;
        last_checkpoint_expired = true;
        break;
      case engine::EventKind::kTransactionAborted:
        aborted_ = true;
        break;
      case engine::EventKind::kJobRunning:
        aborted_ = false;
        break;
      case engine::EventKind::kJobFailing:
        last_failure = static_cast<FailureReason>(engine::read<engine::events::JobFailing>(event).reason);
        sink_failed_after_abort |=
            aborted_ && (last_failure == FailureReason::kSink || last_failure == FailureReason::kOutputLost);
        break;
      case engine::EventKind::kLogTrimmed:
        trimmed = true;
        break;
      case engine::EventKind::kJobRestarting:
        ++restarts;
        break;
      case engine::EventKind::kJobFailed:
        gave_up_for = static_cast<FailureReason>(engine::read<engine::events::JobFailed>(event).reason);
        break;
      default:
        break;
    }
  }

  bool aborted_ = false;  ///< a transaction, since the job last started running
};

/// A run that recovered with changed settings.
struct Recovered {
  OutageSymptoms symptoms;
  Uptime uptime;  ///< of the job's services
};

class OutageDiagnosis {
 public:
  OutageDiagnosis(const JudgedRun& run, Blame& blame)
      : run_(run), config_(adapter::engine_of(run.scenario)), blame_(blame), symptoms_(run.context.history) {}

  /// The job's own event proves this cause.
  void high_availability() {
    if (symptoms_.gave_up_for != FailureReason::kCoordinator) return;
    blame_.assign_outage(
        {.setting = "flink_high_availability",
         .value = "enabled",
         .reason = "Without high availability, a new JobManager knows neither the job nor its checkpoints.",
         .symptom = "the job is lost",
         .note = "In Flink, this is high-availability.type."});
  }

  void checkpoint_timeout() {
    const Duration timeout = config_.checkpoint.timeout;
    if (config_.growing_timeouts || symptoms_.expired_checkpoints == 0) return;
    if (stuck() ? !symptoms_.last_checkpoint_expired : !blame_.unexplained("undisturbed")) return;
    harness::Scenario changed = run_.scenario;
    adapter::engine_of(changed).checkpoint.timeout = std::max(4 * timeout, 10_min);
    changed.expect.converge_within += 4 * adapter::engine_of(changed).checkpoint.timeout;
    const std::optional<Recovered> recovered = simulate(changed);
    if (!recovered) return;
    // A checkpoint that was slow only while a fault lasted says nothing about the timeout.
    Duration needed;
    for (const Interval& checkpoint : recovered->symptoms.checkpoints)
      needed = std::max(needed, recovered->uptime.longest(checkpoint));
    if (needed <= timeout) return;
    assign(changed, {.setting = "engine.checkpoint.timeout",
                     .value = format_option(with_margin(needed)),
                     .reason = fmt::format("{} timed out after {}. With a longer timeout, a checkpoint takes up to {}.",
                                           quantity(symptoms_.expired_checkpoints, "checkpoint"),
                                           format_option(timeout), for_people(needed)),
                     .symptom = "checkpoints time out",
                     .note = "In Flink, this is execution.checkpointing.timeout.",
                     .is_minimum = true});
  }

  void transaction_timeout() {
    if (config_.transaction_renewal || !symptoms_.sink_failed_after_abort) return;
    if (!stuck() && !blame_.unexplained("undisturbed")) return;
    harness::Scenario changed = run_.scenario;
    adapter::engine_of(changed).transaction_timeout += 2 * (run_.availability.end() - Time{});
    const std::optional<Recovered> recovered = simulate(changed);
    if (!recovered || recovered->symptoms.longest_cycle() < config_.transaction_timeout) return;
    SettingCause cause = transaction_timeout_cause(
        run_.scenario, recovered->symptoms.longest_cycle(),
        fmt::format("The sink failed because its transactions expired after {}, before it could commit them.",
                    format_option(config_.transaction_timeout)));
    cause.symptom = "transactions expire";
    assign(changed, cause);
  }

  void retention() {
    if (config_.retention.waits_for_job || !symptoms_.trimmed || symptoms_.last_failure != FailureReason::kSource)
      return;
    if (!stuck()) return;
    harness::Scenario changed = run_.scenario;
    adapter::engine_of(changed).retention.waits_for_job = true;
    const std::optional<Recovered> recovered = simulate(changed);
    if (!recovered) return;
    SettingCause cause{.setting = "engine.retention.size",
                       .value = "0B",
                       .reason = "Retention deleted input that the job had not checkpointed, so every restart fails.",
                       .symptom = "input was deleted",
                       .note = "This removes the size limit. A limit must hold all input of the longest downtime."};
    if (config_.retention.time != Duration{}) {
      const Duration needed = std::max(recovered->symptoms.longest_cycle(), config_.retention.time);
      cause.setting = "engine.retention.time";
      cause.value = format_option(with_margin(needed));
      cause.is_minimum = true;
      cause.note = config_.retention.size.bytes == 0 ? "" : "engine.retention.size must also hold that much input.";
    }
    blame_.assign_outage(cause);
  }

  void rollback() {
    if (config_.checkpoint.rollback || !stuck()) return;
    if (damage_of(run_.context.deployment.layout, *run_.context.injector).stores_sound) return;
    if (symptoms_.last_failure != FailureReason::kUnreadable && symptoms_.last_failure != FailureReason::kReadRefused)
      return;
    harness::Scenario changed = run_.scenario;
    adapter::engine_of(changed).checkpoint.rollback = true;
    if (!simulate(changed)) return;
    blame_.assign_outage({.setting = "engine.checkpoint.rollback",
                          .value = "true",
                          .reason = "The latest checkpoint is unreadable, and the job never tries an older one.",
                          .symptom = "the restore fails",
                          .note = "Flink has no such option: resubmit the job from an older retained checkpoint."});
  }

  void restart_attempts() {
    if (symptoms_.gave_up_for != FailureReason::kNoRestart || !stuck()) return;
    const bool disabled = config_.restart.strategy == "none";
    harness::Scenario changed = run_.scenario;
    adapter::engine_of(changed).restart.attempts = 0;
    if (disabled) adapter::engine_of(changed).restart.strategy = "exponential";
    const std::optional<Recovered> recovered = simulate(changed);
    const uint64_t allowed = disabled ? 0 : config_.restart.attempts;
    if (!recovered || recovered->symptoms.restarts <= allowed) return;
    const uint64_t needed = recovered->symptoms.restarts;
    const bool threw = symptoms_.last_failure == FailureReason::kUserCode;
    blame_.assign_outage(
        {.setting = disabled ? "engine.restart.strategy" : "engine.restart.attempts",
         .value = disabled ? "exponential" : std::to_string(2 * needed),
         .reason = fmt::format("{}The restart strategy {}allows {}, but the job needs {} to recover.",
                               threw ? "User code threw an exception that a restart overcomes. " : "",
                               disabled ? "is `none`, which " : "", quantity(allowed, "restart"), needed),
         .symptom = "the job failed permanently",
         .note = disabled ? "" : "0 means no limit.",
         .is_minimum = !disabled});
  }

 private:
  bool stuck() const { return blame_.unexplained("convergence"); }

  /// Nothing if the job does not recover with `changed` either. It gets the time for one more restart.
  std::optional<Recovered> simulate(harness::Scenario changed) const {
    changed.expect.converge_within += std::max(config_.restart.max, config_.restart.initial);
    const RunContext context(changed, run_.seed, {}, true, nullptr, run_.context.deployment.copy);
    context.driver->run(false);
    if (context.driver->gave_up()) return std::nullopt;
    const Availability availability =
        availability_of(context.deployment, *context.injector, context.history, context.world->cluster().now());
    return Recovered{OutageSymptoms(context.history), uptime_of(availability, service::kJob)};
  }

  /// Also for `undisturbed`, if only the fault-free run violates it and that run has no failure with `changed`.
  void assign(const harness::Scenario& changed, const SettingCause& cause) {
    blame_.assign_outage(cause);
    if (!blame_.unexplained("undisturbed")) return;
    UndisturbedInputs rest = run_.undisturbed;
    rest.setbacks.emplace();
    if (is_violated(check_undisturbed(std::move(rest)), run_.context.history, run_.availability)) return;
    const RunContext context(changed, run_.seed, {}, false, nullptr, run_.context.deployment.copy);
    context.driver->run(false);
    if (setbacks_in(changed, context.history).failures.empty()) blame_.assign("undisturbed", cause);
  }

  const JudgedRun& run_;
  const engine::EngineConfig& config_;
  Blame& blame_;
  OutageSymptoms symptoms_;
};

}  // namespace

void blame_outage(const JudgedRun& run, Blame& blame) {
  OutageDiagnosis diagnosis(run, blame);
  // Exhausted restart attempts come last: each of the other causes can exhaust them.
  diagnosis.high_availability();
  diagnosis.checkpoint_timeout();
  diagnosis.transaction_timeout();
  diagnosis.retention();
  diagnosis.rollback();
  diagnosis.restart_attempts();
}

}  // namespace wavetank::flink
