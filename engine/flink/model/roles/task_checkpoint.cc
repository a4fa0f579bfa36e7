// A task's part in checkpoints: trigger, snapshot, acknowledge, commit, abort.
#include <algorithm>
#include <utility>

#include "engine/common/model/checkpoint/concurrent_messages.h"
#include "engine/common/model/operators/adopting_sink.h"
#include "engine/common/model/record/batch.h"
#include "engine/flink/model/control/rescale_messages.h"
#include "engine/flink/model/roles/incremental_snapshot.h"
#include "engine/flink/model/roles/task.h"
#include "engine/flink/model/store/catalogue.h"
#include "wavetank/hash.h"

namespace wavetank::engine::flink {

void Task::trigger(uint64_t checkpoint) {
  if (!source_) return;
  if (unaligned_) unaligned_->triggered(checkpoint);
  using Action = CheckpointParticipant::TriggerAction;
  const bool busy = current_ || (table_ && table_->blocks_checkpoints());
  const Action action = participant_.trigger(checkpoint, state_ == State::kRunning, busy);
  if (action == Action::kDecline) decline(checkpoint);
  if (action == Action::kSkip)
    send_to_coordinator(DeclineCheckpoint{deployment_.attempt, checkpoint, deployment_.task, {true}});
  if (action != Action::kBegin) return;
  // A checkpoint covers the results of every window that its positions have passed.
  advance_source();
  snapshot_when_emitted(checkpoint);
}

/// Results that were due before the barrier must not come after it.
void Task::snapshot_when_emitted(uint64_t checkpoint) {
  if (emitting_)
    participant_.postpone_snapshot(checkpoint);
  else
    take_snapshot(checkpoint);
}

/// The barrier is emitted before the snapshot is stored. Later records are in no snapshot of this checkpoint.
void Task::take_snapshot(uint64_t checkpoint) {
  needs_flush_ = true;
  participant_.begin_snapshot(checkpoint);
  outputs_.barrier(checkpoint);
  if (sink_) sink_->pre_commit(checkpoint);

  TaskState state;
  if (source_) state.sources = source_->positions();
  if (source_ && config_.retention.bounded()) participant_.remember_offsets(checkpoint, state.sources);
  state.operators = chain_.snapshot();
  chain_.log_checkpoint(checkpoint);
  if (replays_ != nullptr) replays_->snapshot(checkpoint);
  if (lineage_ != nullptr) lineage_->note_snapshot(context_.number(), checkpoint);
  std::vector<Bytes> all;
  if (config_.checkpoint.incremental) all = state.operators;
  SnapshotPlan plan{{config_.weight.state}};
  // A savepoint shares nothing with a checkpoint.
  if (compactions_ && !stopping_)
    plan = plan_incremental_snapshot(config_, {participant_, *compactions_, checkpoint, received_}, chain_,
                                     state.operators);
  if (table_) state.operators.push_back(table_->snapshot());
  const InFlight in_flight = calls_ ? calls_->snapshot(checkpoint, state.operators) : InFlight{};
  Bytes bytes = encode(state);
  bytes.weigh(plan.weight.state);
  const auto size = static_cast<int64_t>(bytes.weighted_size() - plan.weight.shared);
  env().spend(sync_work(config_, bytes.weighted_size() - plan.unchanged));
  if (const Duration pause = config_.checkpoint.sync_time; pause != 0_s && (sink_ || chain_.measure_state() != 0))
    env().spend(CpuTime::of(pause));
  const std::optional<Account> account = chain_.account();
  const auto kept = static_cast<int64_t>(account ? account->kept + in_flight.fingerprint : 0);
  const auto dropped = static_cast<int64_t>(account ? account->dropped : 0);
  report(events::SnapshotTaken{static_cast<int64_t>(checkpoint), number(), size, kept});
  const bool overtaken = unaligned_ && unaligned_->overtook(checkpoint);
  const uint64_t processed = received_ - (overtaken && current_ ? fingerprint_sum(current_->remaining) : 0);
  report(events::SnapshotFlow{static_cast<int64_t>(checkpoint), number(), static_cast<int64_t>(processed),
                              static_cast<int64_t>(emitted_), dropped},
         account ? 0 : 1);
  report(events::TaskBuffered{number(), static_cast<int64_t>(inputs_.most_held()),
                              static_cast<int64_t>(outputs_.most_in_flight()), static_cast<int64_t>(max_sink_backlog_),
                              static_cast<int64_t>(outputs_.most_waiting())});
  report_channels(checkpoint);
  const std::string object = object_of_snapshot({checkpoint, deployment_.task}, deployment_.attempt);
  std::vector<PendingTransaction> pending;
  if (sink_) pending = sink_->pending();
  const bool drained = source_ ? source_->drained() : in_flight.records == 0 && !overtaken;
  participant_.snapshot_taken({checkpoint, object, drained, std::move(pending), std::move(plan.before), std::move(all),
                               sink_ ? sink_->covered() : 0, plan.weight.shared});
  if (!unaligned_) return send_to_worker(upload_order(deployment_.task, object, plan.weight.shared), std::move(bytes));
  unaligned_->hold_snapshot({checkpoint, object, std::move(state), plan.weight}, watermark_ns_ == kFinalWatermark);
  needs_flush_ |= unaligned_->poll();
}

/// Flink never overtakes on a forward edge. It would chain a function or lookup to its input and have no edge there.
void Task::enable_unaligned_checkpoints() {
  const UnalignedCheckpoints::Channels channels{inputs_, outputs_, peers_, config_.models_flink() && !calls_};
  unaligned_ = std::make_unique<UnalignedCheckpoints>(context_, deployment_, config_, channels);
  // A trigger waits until the source's current batch is processed.
  const uint32_t width = deployment_.vertices.front().schema.width();
  const size_t buffer = config_.channel.buffer.bytes / config_.weight.record_bytes() / row_bytes(width);
  source_batch_limit_ = std::clamp<size_t>(buffer, 1, records_per_step(width));
}

/// A savepoint is always aligned.
uint64_t Task::due_unaligned() {
  const uint64_t checkpoint = unaligned_->due(blocked() || waits_for_calls());
  return stopping_ || checkpoint <= participant_.latest() ? 0 : checkpoint;
}

/// Runs also under backpressure. As in Flink, a snapshot cannot interrupt operators that emit their due results.
void Task::serve_unaligned() {
  if (state_ != State::kRunning) return;
  if (!blocked()) unaligned_->reset_overdraft();
  while ((due_unaligned() != 0 || participant_.snapshot_postponed()) && emitting_ && blocked() &&
         unaligned_->take_overdraft_buffer())
    emit_due();
  if (!emitting_ && due_unaligned() != 0) take_unaligned_snapshot();
  needs_flush_ |= unaligned_->poll();
}

void Task::take_unaligned_snapshot() {
  const uint64_t checkpoint = due_unaligned();
  UnalignedCheckpoints::CurrentFrame frame;
  if (current_) frame = {&std::get<InputStep>(current_->origin).frame, current_->remaining.size_bytes()};
  unaligned_->overtake(checkpoint, participant_.overtaken(checkpoint, now()), frame);
  inputs_.abort(checkpoint);
  take_snapshot(checkpoint);
}

/// For each channel: the flow through this end before the barrier, and the credit as this end counts it.
void Task::report_channels(uint64_t checkpoint) {
  const auto report_end = [&](const ChannelAccount& account, uint16_t end) {
    if (end == 0 || !unaligned_)
      report(
          events::ChannelFlow{static_cast<int64_t>(checkpoint), account.channel, static_cast<int64_t>(account.frames),
                              static_cast<int64_t>(account.records), static_cast<int64_t>(account.fingerprint)},
          end);
    report(events::ChannelCredit{account.channel, static_cast<int64_t>(account.granted),
                                 static_cast<int64_t>(account.arrived), static_cast<int64_t>(account.moved),
                                 static_cast<int64_t>(account.held)},
           end);
  };
  for (const ChannelAccount& account : outputs_.accounts()) report_end(account, 0);
  events::BarrierOvertaken overtaken{static_cast<int64_t>(checkpoint), number()};
  uint64_t fingerprint = 0;
  for (const ChannelAccount& account : inputs_.accounts()) {
    const ChannelAccount before = inputs_.before_barrier(account);
    report_end(before, 1);
    overtaken.records += static_cast<int64_t>(account.records - before.records);
    fingerprint += account.fingerprint - before.fingerprint;
  }
  overtaken.fingerprint = static_cast<int64_t>(fingerprint);
  if (overtaken.records != 0) report(overtaken);
}

void Task::uploaded(const SnapshotUploaded& upload) {
  if (const auto failed = participant_.uploaded(upload)) decline(*failed);
}

void Task::decline(uint64_t checkpoint) {
  send_to_coordinator(DeclineCheckpoint{deployment_.attempt, checkpoint, deployment_.task});
}

/// The coordinator may rely on this task only when its state is stored and the broker has prepared its transactions.
/// If they cannot be prepared, flush() fails the task.
void Task::acknowledge_when_stored() {
  if (!participant_.can_acknowledge()) return;
  if (sink_ && sink_->prepared() != Prepared::kReady) return;
  // Flink commits on the task's thread, so no later checkpoint completes while a commit is unanswered.
  if (sink_ && config_.models_flink()) {
    report_commits(*sink_, number());
    if (sink_->committed() < participant_.completed()) return;
  }
  // No other sink relies on this one yet, so it can wait for a renewal.
  if (sink_ && lease_.expired(sink_->promise_age(now()))) return;
  while (participant_.can_acknowledge()) report_and_acknowledge(participant_.acknowledge(deployment_.attempt));
}

void Task::report_and_acknowledge(const AcknowledgeCheckpoint& acknowledgement) {
  const auto checkpoint = static_cast<int64_t>(acknowledgement.checkpoint);
  const uint64_t size = acknowledgement.snapshot.bytes;
  const uint64_t uploaded = size - std::min(size, participant_.shared_bytes(acknowledgement.checkpoint));
  const events::SnapshotStored stored{checkpoint, number(), static_cast<int64_t>(uploaded),
                                      static_cast<int64_t>(hash_name(acknowledgement.snapshot.object))};
  report(stored, 0);
  const auto pre_committed = [&](uint16_t phase) {
    if (!sink_) return;
    report(events::SinkPreCommitted{checkpoint, number(), sink_->partition().topic, sink_->partition().partition,
                                    static_cast<int64_t>(acknowledgement.snapshot.covered)},
           phase);
  };
  pre_committed(0);
  report(stored, 1);
  acknowledge();
  pre_committed(1);
}

void Task::acknowledge() {
  // The coordinator must not rely on a sink that has failed, or that the next flush() fails.
  if (state_ == State::kFailed || lease_expired()) return;
  lease_.vouched(now());
  for (const auto& message : participant_.acknowledgements(deployment_.attempt)) send_to_coordinator(message);
}

void Task::complete(uint64_t checkpoint) {
  const auto [abandon_upload, confirm, commit] = participant_.complete(checkpoint);
  if (abandon_upload) abandon_uploads(checkpoint);
  if (confirm) send_to_coordinator(ConfirmComplete{deployment_.attempt, *confirm, deployment_.task});
  if (commit && sink_) sink_->commit(*commit);
  const std::optional<CheckpointParticipant::Base>& base = participant_.base();
  if (local_) local_->confirm(deployment_.task, checkpoint, base ? base->parts : std::span<const StatePart>());
}

void Task::abandon_uploads(uint64_t up_to) {
  if (participant_.has_snapshots())
    send_to_worker(AbandonOlderUploads{deployment_.task, up_to});
  else
    send_to_worker(AbandonUpload{deployment_.task});
}

void Task::report_commits(Sink& sink, int64_t writer) {
  for (const PendingTransaction& committed : sink.take_committed())
    report(events::SinkCommitted{static_cast<int64_t>(committed.checkpoint), writer, sink.partition().topic,
                                 sink.partition().partition});
  for (const PendingTransaction& skipped : sink.take_skipped())
    report(events::CommitSkipped{static_cast<int64_t>(skipped.checkpoint), writer, sink.partition().topic,
                                 sink.partition().partition, static_cast<int64_t>(skipped.transaction)});
}

void Task::confirm_when_committed() {
  if (sink_) report_commits(*sink_, number());
  if (adopting_sink_ != nullptr)
    for (const AdoptingSink::Adopted& removed : adopting_sink_->adopted()) report_commits(*removed.sink, removed.task);
  if (const auto done = participant_.confirm(sink_ ? sink_->committed() : UINT64_MAX))
    send_to_coordinator(ConfirmComplete{deployment_.attempt, *done, deployment_.task});
}

/// Flink commits the newest checkpoint's offsets. These are the oldest retained one's, because brokers trim below them.
void Task::commit_offsets(uint64_t oldest) {
  for (const SourcePosition& position : participant_.offsets_to_commit(oldest))
    directory_.route(
        {position.partition, make_message(CommitOffset{position.partition, Consumer::kJob, position.offset}), true},
        now(), [&](Address to, Message message) { env().send(to, std::move(message)); });
}

/// Afterwards the task sends nothing for this checkpoint or an older one, even if its trigger arrives late.
void Task::abort(uint64_t checkpoint) {
  if (local_) local_->abort(deployment_.task, checkpoint);
  if (unaligned_) unaligned_->abort(checkpoint);
  const uint64_t aligning = inputs_.aligning();
  inputs_.abort(checkpoint);
  const auto [abandon_upload, abandoned] = participant_.abort(checkpoint, aligning, inputs_.aligning());
  if (abandon_upload) abandon_uploads(checkpoint);
  if (abandoned != 0) report(events::BarrierAbandoned{static_cast<int64_t>(abandoned), number()});
  send_to_coordinator(ConfirmAborted{deployment_.attempt, checkpoint, deployment_.task});
}

void Task::stop_for_savepoint(const Message& message) {
  const auto stop = decode<StopTask>(message.head);
  if (!stop || stop->attempt != deployment_.attempt) return;
  stopping_ = true;
  send_to_coordinator(TaskStopped{deployment_.attempt, deployment_.task});
}

}  // namespace wavetank::engine::flink
