// A task's part in unaligned checkpoints: it switches over, collects the data in flight, and restores it.
#include <algorithm>
#include <map>
#include <utility>

#include "engine/barrier/channel/channel_state.h"
#include "engine/barrier/roles/task.h"
#include "engine/barrier/roles/unaligned_events.h"

namespace wavetank::engine::barrier {
namespace {

/// Buffers of due results that a backpressured task may still emit so that its snapshot can begin. Flink's
/// taskmanager.network.memory.max-overdraft-buffers-per-gate is 5, of which the last record may have used one.
constexpr uint32_t kOverdraftBuffers = 4;

}  // namespace

/// Flink never overtakes on a forward edge. It would chain a function or lookup to its input and have no edge there.
void Task::make_unaligned() {
  unaligned_ = std::make_unique<Unaligned>(
      Unaligned{UnalignedInputs(inputs_, deployment_.inputs, config_.models_flink() && !fallible_),
                UnalignedOutputs(outputs_, deployment_.outputs, config_.channel.resend)});
  const uint32_t width = deployment_.vertices.front().schema.width();
  const size_t buffer = config_.channel.buffer.bytes / config_.weight.record / row_bytes(width);
  unaligned_->source_records = std::clamp<size_t>(buffer, 1, records_per_step(width));
}

void Task::report_hashed(Event event, uint16_t phase) {
  event.attempt = deployment_.attempt;
  event.phase = phase;
  env_->report(event);
}

bool Task::dispatch_unaligned(Address from, const Message& message) {
  if (!unaligned_ || state_ != State::kRunning) return false;
  if (message.type == type_of<AnnounceBarrier>) {
    const auto announcement = decode<AnnounceBarrier>(message.head);
    if (!announcement || announcement->attempt != deployment_.attempt) return false;
    unaligned_->inputs.announce(from, *announcement, env_->now());
  } else {
    const auto confirmation = decode<ConfirmBarrier>(message.head);
    if (!confirmation || confirmation->attempt != deployment_.attempt) return false;
    unaligned_->outputs.confirm(*confirmation);
  }
  return stirred_ = true;
}

/// A savepoint is always aligned.
uint64_t Task::due_unaligned() {
  const bool backlogged = blocked() || waits_for_calls() || unaligned_->inputs.replaying();
  const uint64_t checkpoint = unaligned_->inputs.due(env_->now(), backlogged);
  return stopping_ || checkpoint <= participant_.latest() ? 0 : checkpoint;
}

/// Runs also under backpressure. As in Flink, a snapshot cannot interrupt operators that emit their due results.
void Task::serve_unaligned() {
  if (state_ != State::kRunning) return;
  if (!blocked()) unaligned_->overdraft = 0;
  while ((due_unaligned() != 0 || participant_.snapshot_postponed()) && emitting_ && blocked() &&
         unaligned_->overdraft < kOverdraftBuffers) {
    ++unaligned_->overdraft;
    emit_due();
  }
  if (!emitting_ && due_unaligned() != 0) overtake();
  exchange_barriers();
}

void Task::overtake() {
  const uint64_t checkpoint = due_unaligned();
  StoredFrame unprocessed;
  if (at_hand_) {
    const Received& frame = std::get<InputStep>(at_hand_->from).frame;
    const size_t bytes = at_hand_->left.size_bytes();
    unprocessed = {frame.frame.channel, frame.frame.lane, frame.frame.width,
                   frame.records.slice(frame.records.size() - bytes, bytes)};
  }
  const uint64_t passed = unaligned_->inputs.passed();
  // The frame at hand may carry the barrier of `passed` behind its unprocessed records.
  const bool behind = at_hand_ && passed != 0 && std::get<InputStep>(at_hand_->from).frame.frame.barrier == passed;
  report_hashed(kSnapshotUnaligned(checkpoint, number(), participant_.overtaken(checkpoint, env_->now()).ns,
                                   behind ? passed - 1 : passed));
  unaligned_->inputs.overtake(std::move(unprocessed));
  unaligned_->overtaken = checkpoint;
  inputs_.abort(checkpoint);
  take_snapshot(checkpoint);
}

/// Call right after the barrier was queued. The upload waits until the data in flight is known.
void Task::hold_snapshot(uint64_t checkpoint, std::string object, TaskState state) {
  Unaligned& unaligned = *unaligned_;
  const Time started = source_ && unaligned.triggered == checkpoint ? unaligned.triggered_at : env_->now();
  const Time deadline = std::min(unaligned.inputs.deadline(checkpoint), started + config_.checkpoint.alignment_timeout);
  if (unaligned.overtaken != checkpoint) unaligned.inputs.aligned(checkpoint);
  unaligned.outputs.begin(checkpoint, deadline, watermark_ns_ == kFinalWatermark);
  unaligned.held = {checkpoint, std::move(object), std::move(state)};
  exchange_barriers();
}

void Task::exchange_barriers() {
  UnalignedInputs::Confirmations confirmations;
  unaligned_->inputs.poll(confirmations);
  for (const auto& [sender, confirmation] : confirmations) env_->send(sender, make_message(confirmation));
  std::vector<AnnounceBarrier> announcements;
  unaligned_->outputs.poll(env_->now(), announcements);
  for (const AnnounceBarrier& announcement : announcements)
    env_->send(peer_of(announcement.channel), make_message(announcement));
  stirred_ |= !announcements.empty();
  if (!unaligned_->held) return;
  // An announcement of a newer checkpoint shows that this one was aborted, and has discarded its input frames.
  if (unaligned_->inputs.checkpoint() != unaligned_->held->checkpoint) return unaligned_->held.reset();
  if (unaligned_->inputs.complete() && unaligned_->outputs.complete()) upload_held_snapshot();
}

void Task::upload_held_snapshot() {
  if (!unaligned_->held) return;
  Unaligned::Held held = std::move(*unaligned_->held);
  unaligned_->held.reset();
  ChannelState channels{held.checkpoint, unaligned_->inputs.take_stored(), unaligned_->outputs.take_stored()};
  std::map<uint32_t, ChannelAccount> accounts;
  for (const std::vector<StoredFrame>* frames : {&channels.inputs, &channels.outputs})
    for (const StoredFrame& frame : *frames) {
      const Batch rows = rows_in(frame.records.span(), frame.width);
      accounts[frame.channel].records += rows.size();
      accounts[frame.channel].fingerprint += fingerprint_sum(rows);
    }
  for (const auto& [channel, account] : accounts)
    report_hashed(kChannelStored(held.checkpoint, number(), channel, account.records, account.fingerprint));
  const StoredTotals totals = totals_of(channels);
  const auto bytes = static_cast<int64_t>(totals.bytes * config_.weight.record);
  env_->spend(config_.costs.per_snapshot_byte * bytes);
  if (bytes != 0) report_hashed(kInFlightData(held.checkpoint, number(), totals.records, bytes));
  tell_worker(UploadSnapshot{deployment_.task, held.object},
              encode_with_channel_state(std::move(held.state), std::move(channels), config_.weight));
}

void Task::abort_unaligned(uint64_t checkpoint) {
  unaligned_->inputs.abort(checkpoint);
  unaligned_->outputs.abort(checkpoint);
  if (unaligned_->held && unaligned_->held->checkpoint <= checkpoint) unaligned_->held.reset();
}

/// The barrier frame may be taken long after the snapshot, so it is here that the channel's two ends can be compared.
void Task::note_taken(const Received& taken) {
  unaligned_->inputs.taken(taken);
  if (taken.frame.barrier == 0) return;
  const ChannelAccount account = inputs_.account_of(taken.frame.channel);
  report(events::ChannelFlow{static_cast<int64_t>(taken.frame.barrier), account.channel,
                             static_cast<int64_t>(account.frames), static_cast<int64_t>(account.records),
                             static_cast<int64_t>(account.fingerprint)},
         1);
}

/// Takes the data in flight out of `restored_`. False if it is damaged or belongs to other channels.
bool Task::restore_in_flight() {
  Result<ChannelState> channels = take_channel_state(restored_, deployment_.restore_checkpoint);
  if (!channels) return false;
  if (const StoredTotals totals = totals_of(*channels); totals.records != 0)
    report_hashed(kInFlightData(restored_checkpoint(), number(), totals.records, totals.bytes * config_.weight.record),
                  1);
  for (const StoredFrame& stored : channels->outputs) {
    Bytes records = Bytes::copy_of(stored.records.span());
    records.weigh(config_.weight.record);
    const auto count = static_cast<uint32_t>(records.size() / row_bytes(stored.width));
    if (!outputs_.restore({.channel = stored.channel, .lane = stored.lane, .width = stored.width, .count = count},
                          std::move(records)))
      return false;
  }
  return unaligned_->inputs.restore(std::move(channels->inputs));
}

}  // namespace wavetank::engine::barrier
