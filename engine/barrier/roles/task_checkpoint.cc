// A task's part in checkpoints: trigger, snapshot, acknowledge, commit, abort.
#include <utility>

#include "engine/barrier/roles/task.h"
#include "engine/barrier/store/catalogue.h"
#include "engine/checkpoint/concurrent_messages.h"
#include "engine/events/events.h"
#include "wavetank/hash.h"

namespace wavetank::engine::barrier {

/// Parts are merged when there are many, or when all changes would be half as much as the state itself: then a snapshot
/// stores everything. So do the compactions of a log-structured merge tree, and for the same reason: what is stored and
/// read back must not grow to many times the state.
std::optional<std::vector<Bytes>> Task::changes(const std::vector<Bytes>& all) {
  const std::optional<CheckpointParticipant::Base>& base = participant_.base();
  if (!base || stopping_ || base->parts.size() >= kMostStateParts) return {};
  const auto size = [&](const std::vector<Bytes>& states) {
    uint64_t bytes = 0;
    for (const Bytes& state : states) bytes += state.size();
    return bytes * config_.weight.state;
  };
  std::vector<Bytes> changes = chain_.changes(base->operators, all);
  uint64_t stored = size(changes);
  for (size_t i = 1; i < base->parts.size(); ++i) stored += base->parts[i].bytes;
  return 2 * stored < size(all) ? std::optional(std::move(changes)) : std::nullopt;
}

void Task::trigger(uint64_t checkpoint) {
  if (!source_) return;
  if (unaligned_ && checkpoint > unaligned_->triggered) {
    unaligned_->triggered = checkpoint;
    unaligned_->triggered_at = env_->now();
  }
  using Action = CheckpointParticipant::TriggerAction;
  const bool busy = at_hand_ || (table_ && table_->blocks_checkpoints());
  const Action action = participant_.trigger(checkpoint, state_ == State::kRunning, busy);
  if (action == Action::kDecline) decline(checkpoint);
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

/// The barrier goes out before the snapshot is stored: what comes later is not in it, here or downstream.
void Task::take_snapshot(uint64_t checkpoint) {
  stirred_ = true;
  participant_.begin_snapshot(checkpoint);
  outputs_.barrier(checkpoint);
  if (sink_) sink_->pre_commit(checkpoint);

  TaskState state;
  if (source_) state.sources = source_->positions();
  if (source_ && config_.retention.bounded()) participant_.remember_offsets(checkpoint, state.sources);
  state.operators = chain_.snapshot();
  chain_.log_checkpoint(checkpoint);
  if (replays_ != nullptr) replays_->snapshot(checkpoint);
  if (lineage_ != nullptr) lineage_->note_snapshot(number_, checkpoint);
  std::vector<Bytes> all;
  std::vector<StatePart> before;
  if (config_.checkpoint.incremental) {
    all = state.operators;
    if (auto changed = changes(all)) {
      state.operators = std::move(*changed);
      before = participant_.base()->parts;
    }
  }
  const InFlight in_flight = snapshot_external_parts(checkpoint, state);
  Bytes bytes = encode(state);
  bytes.weigh(config_.weight.state);
  const auto size = static_cast<int64_t>(bytes.weighted_size());
  env_->spend(config_.costs.per_snapshot_byte * size);
  if (const Duration pause = config_.checkpoint.sync_time; pause != 0_s && (sink_ || chain_.measure_state() != 0))
    env_->spend(CpuTime::of(pause));
  const std::optional<Account> account = chain_.account();
  const auto kept = static_cast<int64_t>(account ? account->kept + in_flight.fingerprint : 0);
  const auto dropped = static_cast<int64_t>(account ? account->dropped : 0);
  report(events::SnapshotTaken{static_cast<int64_t>(checkpoint), number(), size, kept});
  const bool overtaken = unaligned_ && unaligned_->overtaken == checkpoint;
  const uint64_t processed = received_ - (overtaken && at_hand_ ? fingerprint_sum(at_hand_->left) : 0);
  report(events::SnapshotFlow{static_cast<int64_t>(checkpoint), number(), static_cast<int64_t>(processed),
                              static_cast<int64_t>(emitted_), dropped},
         account ? 0 : 1);
  report(events::TaskBuffered{number(), static_cast<int64_t>(inputs_.most_held()),
                              static_cast<int64_t>(outputs_.most_in_flight()), static_cast<int64_t>(batches_at_work_),
                              static_cast<int64_t>(outputs_.most_waiting())});
  report_channels(checkpoint);
  const std::string object = object_of_snapshot({checkpoint, deployment_.task}, deployment_.attempt);
  std::vector<PendingTransaction> pending;
  if (sink_) pending = sink_->pending();
  const bool drained = source_ ? source_->drained() : in_flight.records == 0 && !overtaken;
  participant_.snapshot_taken({checkpoint, object, drained, std::move(pending), std::move(before), std::move(all),
                               sink_ ? sink_->covered() : 0});
  if (unaligned_) return hold_snapshot(checkpoint, object, std::move(state));
  tell_worker(UploadSnapshot{deployment_.task, object}, std::move(bytes));
}

/// Of every channel: what went through this end before the barrier, and the credit as this end counts it.
void Task::report_channels(uint64_t checkpoint) {
  const auto tell = [&](const ChannelAccount& account, uint16_t end) {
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
  for (const ChannelAccount& account : outputs_.accounts()) tell(account, 0);
  events::BarrierOvertaken overtaken{static_cast<int64_t>(checkpoint), number()};
  uint64_t fingerprint = 0;
  for (const ChannelAccount& account : inputs_.accounts()) {
    const ChannelAccount before = inputs_.before_barrier(account);
    tell(before, 1);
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
  tell_coordinator(DeclineCheckpoint{deployment_.attempt, checkpoint, deployment_.task});
}

/// Only when the state is stored and the broker has promised that the transactions can be committed may the coordinator
/// count on this task. A sink that is doomed ends the attempt (flush).
void Task::acknowledge_when_stored() {
  if (!participant_.can_acknowledge()) return;
  if (sink_ && sink_->prepared() != Prepared::kReady) return;
  // Nobody counts on this sink yet: it waits for a newer promise.
  if (sink_ && lease_.expired(sink_->promise_age(env_->now()))) return;
  while (participant_.can_acknowledge()) report_and_acknowledge(participant_.acknowledge(deployment_.attempt));
}

void Task::report_and_acknowledge(const AcknowledgeCheckpoint& acknowledgement) {
  const auto checkpoint = static_cast<int64_t>(acknowledgement.checkpoint);
  const events::SnapshotStored stored{checkpoint, number(), static_cast<int64_t>(acknowledgement.snapshot.bytes),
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
  // Nobody may count on a sink that fails: flush() says so next.
  if (state_ == State::kFailed || came_too_late()) return;
  lease_.vouched(env_->now());
  for (const auto& message : participant_.acknowledgements(deployment_.attempt)) tell_coordinator(message);
}

void Task::complete(uint64_t checkpoint) {
  const auto [abandon_upload, confirm, commit] = participant_.complete(checkpoint);
  if (abandon_upload) abandon_uploads(checkpoint);
  if (confirm) tell_coordinator(ConfirmComplete{deployment_.attempt, *confirm, deployment_.task});
  if (commit && sink_) sink_->commit(*commit);
}

void Task::abandon_uploads(uint64_t up_to) {
  if (participant_.has_snapshots())
    tell_worker(AbandonOlderUploads{deployment_.task, up_to});
  else
    tell_worker(AbandonUpload{deployment_.task});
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
  if (adopting_sink_ != nullptr) report_adopted_commits();
  if (const auto done = participant_.confirm(sink_ ? sink_->committed() : UINT64_MAX))
    tell_coordinator(ConfirmComplete{deployment_.attempt, *done, deployment_.task});
}

/// Of the oldest checkpoint that is kept, not of the newest as in Flink: brokers remove what is below.
void Task::commit_offsets(uint64_t oldest) {
  for (const SourcePosition& position : participant_.offsets_to_commit(oldest))
    directory_.route(
        {position.partition, make_message(CommitOffset{position.partition, Consumer::kJob, position.offset}), true},
        env_->now(), [&](Address to, Message message) { env_->send(to, std::move(message)); });
}

/// Of that checkpoint and older ones nothing is to come from here any more, also if a trigger was late.
void Task::abort(uint64_t checkpoint) {
  if (unaligned_) abort_unaligned(checkpoint);
  const uint64_t aligning = inputs_.aligning();
  inputs_.abort(checkpoint);
  const auto [abandon_upload, abandoned] = participant_.abort(checkpoint, aligning, inputs_.aligning());
  if (abandon_upload) abandon_uploads(checkpoint);
  if (abandoned != 0) report(events::BarrierAbandoned{static_cast<int64_t>(abandoned), number()});
  tell_coordinator(ConfirmAborted{deployment_.attempt, checkpoint, deployment_.task});
}

}  // namespace wavetank::engine::barrier
