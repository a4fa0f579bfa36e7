// A task's function, lookup or table read: the parts of a job that depend on something outside the engine.
#include <algorithm>
#include <utility>

#include "engine/barrier/roles/task.h"
#include "engine/events/events.h"

namespace wavetank::engine::barrier {

void Task::make_external_parts() {
  const VertexSpec& head = deployment_.vertices.front();
  if (head.kind == VertexKind::kSource) {
    const auto settings = settings_as<LogSourceSettings>(log_source_options(), head.settings);
    if (settings.captures_changes()) table_.emplace(settings, config_.weight);
  }
  fallible_ = make_fallible(head, deployment_.decimals, config_.weight);
  if (!fallible_) return;
  const CpuTime own = own_cost(head);
  fallible_cost_ = (own.ps != 0 ? own : config_.costs.per_record) * config_.weight.record;
}

/// Returns how many of `records` the function or lookup has taken.
size_t Task::call(Batch records) {
  stirred_ = true;
  const size_t taken = fallible_->process(records, env_->now(), env_->random(), called_);
  spend_on_records(fallible_cost_ * static_cast<int64_t>(taken) + cost_of(0, records.first(taken).size_bytes()));
  emit_called();
  return taken;
}

void Task::release_calls() {
  stirred_ = true;
  const std::optional<int64_t> watermark_ns = fallible_->release(called_);
  emit_called();
  if (watermark_ns) advance(*watermark_ns);
}

void Task::emit_called() {
  if (chain_.length() != 0) spend_on_records(cost_of(called_.results.size(), 0));
  chain_.process(Lane::kResults, called_.results);
  chain_.process(late_lane(deployment_.numbers.front()), called_.late);
  called_.clear();
  hand_on();
}

/// The next record waits for a retry, or for room among the lookups in flight.
bool Task::waits_for_calls() const {
  return fallible_ && at_hand_ && at_hand_->lane == Lane::kResults && !at_hand_->left.empty() && !emitting_ &&
         !fallible_->accepts(env_->now()) && !fallible_->can_release();
}

/// Sends requests, reports errors, and fails the task if a record has failed for good.
void Task::poll_calls() {
  const uint32_t vertex = deployment_.numbers.front();
  const auto service = directory_.layout().services.find(vertex);
  const bool lookup = service != directory_.layout().services.end();
  fallible_->poll(env_->now(), env_->random(), service_out_);
  for (Message& request : service_out_) env_->send({service->second, kRoleActor}, std::move(request));
  service_out_.clear();

  ErrorReport& errors = fallible_->report();
  const auto report_failure = [&](const FailedRecord& failed, uint16_t phase) {
    report(events::RecordFailed{number(), vertex, static_cast<int64_t>(failed.record.key),
                                static_cast<int64_t>(failed.record.fingerprint), failed.tries},
           phase);
  };
  if (const uint64_t retries = std::exchange(errors.retries, 0))
    report(events::RecordsRetried{number(), static_cast<int64_t>(retries)});
  for (const bool opened : std::exchange(errors.circuit_changes, {}))
    report(events::CircuitChanged{number()},
           opened ? events::CircuitChanged::kOpened : events::CircuitChanged::kClosed);
  for (const FailedRecord& failed : std::exchange(errors.dead_letters, {}))
    report_failure(failed, events::RecordFailed::kDeadLetter);
  if (!errors.fatal) return;
  report_failure(*errors.fatal, events::RecordFailed::kTaskFails);
  fail(lookup ? FailureReason::kLookup : FailureReason::kUserCode);
}

Time Task::external_wake() const {
  if (state_ != State::kRunning) return Time::never();
  if (table_) return table_->next_wake(env_->now());
  if (!fallible_) return Time::never();
  return std::min(fallible_->next_wake(), blocked() ? Time::never() : fallible_->resumes_at());
}

std::optional<SourceBatch> Task::take_from_source() {
  // A savepoint has to wait for the end of a blocking table read.
  if (!source_ || (stopping_ && !(table_ && table_->blocks_checkpoints()))) return std::nullopt;
  const size_t most = unaligned_ ? unaligned_->source_records : SIZE_MAX;
  if (!table_ || !table_->reading()) return source_->take(most);
  const size_t allowance = std::min(table_->allowance(env_->now()), most);
  std::optional<SourceBatch> batch = allowance == 0 ? std::nullopt : source_->take(allowance);
  if (!batch) return batch;
  table_->emitted(batch->span().size(), env_->now());
  if (!table_->reading()) report_table_read(events::TableRead::kFinished);
  return batch;
}

void Task::start_table_read() {
  if (!table_ || !table_->reading()) return;
  table_->start(env_->now());
  report_table_read(events::TableRead::kStarted);
}

void Task::report_table_read(uint16_t phase) {
  report(events::TableRead{number(), static_cast<int64_t>(table_->rows_read()), table_->blocking() ? 1 : 0}, phase);
}

/// Their state follows that of the chain's operators, and is whole in every snapshot. Returns the records in it.
InFlight Task::snapshot_external_parts(uint64_t checkpoint, TaskState& state) {
  if (table_) state.operators.push_back(table_->snapshot());
  if (!fallible_) return {};
  const InFlight in_flight = fallible_->in_flight();
  state.operators.push_back(fallible_->snapshot(checkpoint));
  if (in_flight.records != 0)
    report(events::LookupsCheckpointed{static_cast<int64_t>(checkpoint), number(),
                                       static_cast<int64_t>(in_flight.records),
                                       static_cast<int64_t>(in_flight.emitted)});
  return in_flight;
}

/// Takes their state out of `restored_`.
Result<void> Task::restore_external_parts() {
  if ((!table_ && !fallible_) || restored_.empty()) return {};
  Bytes latest;
  for (TaskState& state : restored_) {
    if (state.operators.empty()) return make_error(ErrorCode::kCorrupt, "a snapshot has too few states");
    latest = std::move(state.operators.back());
    state.operators.pop_back();
  }
  return table_ ? table_->restore(latest) : fallible_->restore(latest);
}

}  // namespace wavetank::engine::barrier
