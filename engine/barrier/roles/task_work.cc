// A task's work: what came in goes through its operators and on, in small steps.
#include <algorithm>
#include <utility>

#include "engine/barrier/roles/task.h"
#include "engine/events/events.h"
#include "engine/record/batch.h"

namespace wavetank::engine::barrier {
namespace {

/// Records are worked on for about so long at once.
constexpr Duration kStep = 10_ms;

}  // namespace

void Task::pump() {
  ready_when_opened();
  while (state_ == State::kRunning && !blocked() && !turn_is_over() && !waits_for_calls() && !waits_for_disk()) {
    note_batches_waiting();
    if (emitting_)
      emit_due();
    else if (unaligned_ && due_unaligned() != 0)
      overtake();
    else if (fallible_ && fallible_->can_release())
      release_calls();
    else if (at_hand_)
      work_on();
    else if (source_ && env_->now() >= source_->next_idle())
      mark_idle_partitions();
    else if (env_->now() >= watermark_at_ && watermark_waits())
      advance_source();
    else if (unaligned_ && unaligned_->inputs.replaying())
      take_up(InputStep{unaligned_->inputs.replay(), {}});
    else if (auto step = inputs_.take(env_->now()))
      take_from_channel(std::move(*step));
    else if (auto batch = take_from_source())
      take_up(std::move(*batch));
    else if (becomes_idle())
      set_idle(true);
    else
      break;
  }
  if (unaligned_) serve_unaligned();
  if (state_ == State::kRunning && (blocked() || waits_for_calls()) != was_blocked_) {
    was_blocked_ = !was_blocked_;
    report(events::Backpressured{number()}, was_blocked_ ? 0 : 1);
  }
  if (!turn_is_over()) return tell();
  read_mail_first();
}

void Task::tell() {
  if (!stirred_) return acknowledge_frames();
  acknowledge_when_stored();
  confirm_when_committed();
  flush();
}

void Task::note_batches_waiting() {
  if (sink_) batches_at_work_ = std::max(batches_at_work_, sink_->waiting());
}

bool Task::blocked() const { return outputs_.blocked() || (sink_ && sink_->blocked()); }

CpuTime Task::cost_of(size_t records, size_t bytes) const {
  const auto operators = static_cast<int64_t>(std::max<size_t>(chain_.length(), chain_.own_cost().ps == 0 ? 1 : 0));
  return (config_.costs.per_record * (static_cast<int64_t>(records) * operators) +
          config_.costs.per_byte_serialised * static_cast<int64_t>(bytes)) *
         config_.weight.record;
}

void Task::take_up(SourceBatch batch) {
  stirred_ = true;
  const Batch records = batch.span();
  if (batch.resumes)
    report(events::WatermarkIdle{number(), batch.partition.topic, batch.partition.partition},
           events::WatermarkIdle::kActive);
  if (outputs_.idle()) set_idle(false);
  look(Observation::Stage::kRead, records, static_cast<int64_t>(batch.next_offset));
  received_ += fingerprint_sum(records);
  at_hand_.emplace(AtHand{std::move(batch), Lane::kResults, records});
}

void Task::take_from_channel(InputStep&& step) {
  if (unaligned_) note_taken(step.frame);
  take_up(std::move(step));
}

void Task::take_up(InputStep step) {
  if (outputs_.idle() && !inputs_.idle()) set_idle(false);
  const Lane lane = step.frame.frame.lane;
  const Batch records = rows_in(step.frame.records.span(), step.frame.frame.width);
  const std::optional<uint32_t>& second = deployment_.second_input.value;
  const uint32_t input = second && step.frame.frame.channel >= *second ? 1 : 0;
  if (!records.empty()) {
    look(Observation::Stage::kReceived, records, step.frame.frame.channel);
    received_ += step.frame.fingerprint;
    if (step.overtook != 0 && replays_ != nullptr) replays_->overtook(step.overtook, lane, input, records);
  }
  at_hand_.emplace(AtHand{std::move(step), lane, records, input});
}

size_t Task::records_per_step(uint32_t width) const {
  CpuTime each = cost_of(1, row_bytes(width)) + chain_.own_cost() * config_.weight.record + fallible_cost_;
  if (state_reads_) each += CpuTime::of(state_reads_->time_per_record());
  return static_cast<size_t>(std::max<int64_t>(CpuTime::of(kStep).ps / std::max<int64_t>(each.ps, 1), 1));
}

/// Works on what is at hand, in steps that end before others have waited long: for what comes of it, and for an answer.
void Task::work_on() {
  const size_t step = records_per_step(at_hand_->left.width());
  const auto records = at_hand_->left.first(std::min(step, at_hand_->left.size()));
  if (!records.empty()) at_hand_->left = at_hand_->left.subspan(process(records));
  if (!at_hand_->left.empty()) {
    if (const auto* batch = std::get_if<SourceBatch>(&at_hand_->from)) report_part(*batch);
    return;
  }
  const AtHand done = std::move(*at_hand_);
  at_hand_.reset();
  std::visit([&](const auto& from) { finish(from); }, done.from);
  if (participant_.has_deferred_triggers())
    for (const uint64_t checkpoint : participant_.take_deferred_triggers()) trigger(checkpoint);
}

/// Returns how many of `records` have been processed.
size_t Task::process(Batch records) {
  if (fallible_ && at_hand_->lane == Lane::kResults) return call(records);
  spend_on_records(cost_of(records.size(), records.size_bytes()));
  chain_.process(at_hand_->lane, records, at_hand_->input);
  const uint64_t late = at_hand_->lane == Lane::kResults ? chain_.out().late_records() : 0;
  if (late > 0) report(events::LateRecords{number(), static_cast<int64_t>(late), inputs_.watermark()});
  hand_on();
  return records.size();
}

void Task::finish(const SourceBatch& batch) {
  report_progress(source_->position(batch.partition));
  if (!source_->drained() || drained_reported_) return;
  drained_reported_ = true;
  watermark_at_ = {};
  report(events::TaskDrained{number()});
}

/// An answer of a broker can be seconds of work.
void Task::report_part(const SourceBatch& batch) {
  SourcePosition position = source_->position(batch.partition);
  position.offset -= at_hand_->left.size() + (position.sealed ? 1 : 0);
  position.sealed = false;
  report_progress(position);
}

void Task::report_progress(const SourcePosition& position) {
  source_->note_activity(position.partition, env_->now());
  // The seal has an offset, too, but is no record: reading it is no progress.
  const uint64_t end = position.offset - (position.sealed ? 1 : 0);
  report(events::SourceProgress{number(), position.partition.partition, static_cast<int64_t>(end), source_->watermark(),
                                position.partition.topic});
}

void Task::finish(const InputStep& step) {
  const Frame& frame = step.frame.frame;
  if (step.watermark_ns && !(fallible_ && fallible_->hold(*step.watermark_ns))) advance(*step.watermark_ns);
  if (step.barrier == Alignment::Step::kIgnored || !participant_.barrier(frame.barrier, env_->now())) return;
  const auto checkpoint = static_cast<int64_t>(frame.barrier);
  report(events::BarrierReceived{checkpoint, number(), frame.channel});
  if (step.barrier != Alignment::Step::kAligned) return;
  stirred_ = true;
  report(events::BarrierAligned{checkpoint, number(), participant_.aligned(env_->now()).ns});
  snapshot_when_emitted(frame.barrier);
}

void Task::advance(int64_t watermark_ns) {
  if (watermark_ns <= watermark_ns_) return;
  stirred_ = true;
  watermark_ns_ = watermark_ns;
  emitting_ = true;
  if (!blocked()) emit_due();
}

/// The source knows a newer one than was told.
bool Task::watermark_waits() const { return source_ && source_->watermark() > watermark_ns_; }

void Task::advance_source() {
  watermark_at_ = env_->now() + config_.watermark_interval;
  advance(source_->watermark());
}

void Task::mark_idle_partitions() {
  stirred_ = true;
  for (const PartitionId partition : source_->mark_idle(env_->now()))
    report(events::WatermarkIdle{number(), partition.topic, partition.partition, source_->idle_timeout().ns},
           events::WatermarkIdle::kIdle);
}

/// The idle mark follows the last watermark and all lookups in flight.
bool Task::becomes_idle() const {
  if (outputs_.idle() || !(source_ ? source_->idle() : inputs_.idle()) || watermark_waits()) return false;
  return !fallible_ || fallible_->in_flight().records == 0;
}

void Task::set_idle(bool idle) {
  stirred_ = true;
  outputs_.set_idle(idle);
  report(events::WatermarkIdle{number(), -1, -1}, idle ? events::WatermarkIdle::kIdle : events::WatermarkIdle::kActive);
}

/// What the watermark makes due may be more than channels have credit for. Then the rest stays with its operators, and
/// the watermark, a barrier and all that has yet to come in wait behind it.
void Task::emit_due() {
  while (emitting_) {
    emitting_ = !chain_.advance(watermark_ns_);
    hand_on();
    if (!emitting_) break;
    if (blocked()) return;
    note_batches_waiting();
  }
  outputs_.watermark(watermark_ns_, env_->now());
  report(events::WatermarkAdvanced{number(), watermark_ns_});
  if (const uint64_t checkpoint = participant_.take_postponed_snapshot()) take_snapshot(checkpoint);
}

void Task::hand_on() {
  if (const CpuTime spent = chain_.take_spent(); spent.ps != 0) spend_on_records(spent * config_.weight.record);
  const ChainOutput& out = chain_.out();
  if (!out.empty()) {
    stirred_ = true;
    spend_on_records(cost_of(0, out.size_bytes()));
    look(Observation::Stage::kEmitted, out.results);
    hand_on(Lane::kResults, out.results);
    for (const ChainOutput::Late& late : out.late) {
      look(Observation::Stage::kLate, late.records, watermark_ns_);
      hand_on(late.lane, late.records);
    }
  }
  chain_.clear();
  if (state_reads_) state_reads_->account(*env_, chain_);
}

void Task::hand_on(Lane lane, Batch records) {
  emitted_ += fingerprint_sum(records);
  outputs_.emit(lane, records, env_->now());
  if (!sink_) return;
  sink_->write(lane, records);
  if (replays_ != nullptr) replays_->wrote(records.size());
  look(Observation::Stage::kWritten, records, static_cast<int64_t>(sink_->transaction()));
}

}  // namespace wavetank::engine::barrier
