// Restart loops that a record, a lookup or a blocking table read causes.
#include <fmt/format.h>

#include <map>
#include <optional>
#include <set>

#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/flink/adapter/invariants/invariants.h"
#include "engine/flink/adapter/spec/external_limits.h"
#include "engine/flink/adapter/verdict/causes/blame.h"

namespace wavetank::flink {
namespace {

/// Why the attempts of a run have failed.
struct RestartLoop {
  explicit RestartLoop(const faults::History& history) {
    for (size_t i = 0; i < history.size(); ++i) observe(history[i]);
  }

  std::optional<engine::events::RecordFailed> record;  ///< for which the last attempt failed
  std::map<int64_t, std::set<uint32_t>> attempts;      ///< that failed for a record, by its fingerprint
  std::set<int64_t> blocking;                          ///< tasks whose table read blocks checkpoints now
  std::map<int64_t, uint64_t> blocked_attempts;        ///< by task: attempts of the whole run that failed for that
  bool blocked_last = false;

 private:
  void observe(const Event& event) {
    namespace events = engine::events;
    switch (engine::kind_of(event)) {
      case engine::EventKind::kJobDeploying:
        failed_.reset();
        blocking.clear();
        break;
      case engine::EventKind::kRecordFailed:
        if (event.phase != events::RecordFailed::kTaskFails) break;
        if (!failed_) failed_ = engine::read<events::RecordFailed>(event);
        attempts[engine::read<events::RecordFailed>(event).fingerprint].insert(event.attempt);
        break;
      case engine::EventKind::kTableRead:
        if (event.phase == events::TableRead::kFinished)
          blocking.erase(engine::task_of(event));
        else if (engine::read<events::TableRead>(event).blocking != 0)
          blocking.insert(engine::task_of(event));
        break;
      case engine::EventKind::kJobFailing:
        return job_failing(static_cast<engine::FailureReason>(engine::read<events::JobFailing>(event).reason));
      default:
        break;
    }
  }

  void job_failing(engine::FailureReason reason) {
    const bool for_record = reason == engine::FailureReason::kUserCode || reason == engine::FailureReason::kLookup;
    record = for_record ? failed_ : std::nullopt;
    blocked_last = reason == engine::FailureReason::kCheckpoints && !blocking.empty();
    if (blocked_last) ++blocked_attempts[*blocking.begin()];
  }

  std::optional<engine::events::RecordFailed> failed_;  // first in this attempt
};

SettingCause cause_of_record(const JudgedRun& run, const engine::events::RecordFailed& failed, uint64_t attempts) {
  const adapter::Deployment& deployment = run.context.deployment;
  const engine::VertexSpec& vertex = deployment.job.vertices.at(static_cast<size_t>(failed.vertex));
  std::string record = adapter::name_record(deployment, static_cast<uint64_t>(failed.fingerprint));
  if (record.empty()) record = "a result of key " + adapter::key_names(deployment)(static_cast<uint64_t>(failed.key));
  const std::string what =
      fmt::format("'{}' {} {}", vertex.name, engine::is_lookup(vertex) ? "got no answer for" : "threw on", record);
  return {.setting = fmt::format("job.operators.{}.{}.on_error", vertex.name, vertex.type),
          .value = "dead_letter",
          .reason = attempts > 1 ? fmt::format("{} in {} attempts: every restart replays this record.", what, attempts)
                                 : what + ", which failed the job.",
          .symptom = attempts > 1 ? "restart loop: " + what : what,
          .note = "The job then writes such records to its sinks as dead letters, and continues."};
}

SettingCause cause_of_table_read(const JudgedRun& run, int64_t task, uint64_t attempts) {
  const adapter::Deployment& deployment = run.context.deployment;
  const uint32_t chain = deployment.plan.task(static_cast<uint32_t>(task)).chain;
  const std::string& source = deployment.job.vertices[deployment.plan.chains[chain].vertices.front()].name;
  return {.setting = fmt::format("job.sources.{}.cdc", source),
          .value = "chunked",
          .reason = fmt::format("The table read of '{}' blocked checkpoints until they timed out. That failed {}, and "
                                "each restart read the table from its first row.",
                                source, quantity(attempts, "attempt")),
          .symptom = "restart loop: the table read outlasts the checkpoint timeout",
          .note = "Alternatively, raise engine.checkpoint.timeout above the time that the read takes."};
}

}  // namespace

void blame_failing_records(const JudgedRun& run, Blame& blame) {
  const RestartLoop loop(run.context.history.outline());
  if (const size_t attempts = loop.record ? loop.attempts.at(loop.record->fingerprint).size() : 0; attempts > 1)
    blame.assign_outage(cause_of_record(run, *loop.record, attempts));
  if (loop.blocked_attempts.empty()) return;
  const auto& [task, attempts] = *loop.blocked_attempts.begin();
  const SettingCause cause = cause_of_table_read(run, task, attempts);
  if (loop.blocked_last && !loop.blocking.empty()) blame.assign_outage(cause);
  // The fault-free run fails too if its read cannot finish before the first checkpoint expires.
  const engine::CheckpointConfig& checkpoint = adapter::engine_of(run.scenario).checkpoint;
  if (table_read_time(run.scenario) > checkpoint.timeout && run.undisturbed.setbacks &&
      !run.undisturbed.setbacks->empty())
    blame.assign("undisturbed", cause);
}

void blame_last_record(const JudgedRun& run, Blame& blame) {
  if (!blame.unexplained("convergence")) return;
  if (const RestartLoop loop(run.context.history.outline()); loop.record)
    blame.assign_outage(cause_of_record(run, *loop.record, 1));
}

}  // namespace wavetank::flink
