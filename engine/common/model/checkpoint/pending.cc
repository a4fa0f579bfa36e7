// The coordinator's checkpoint core.
#include "engine/common/model/checkpoint/pending.h"

#include <utility>

#include "base/ranges.h"

namespace wavetank::engine {

Checkpoints::Checkpoints(const CheckpointConfig& config, uint32_t tasks, uint64_t next, Time first, uint32_t expired,
                         uint64_t restored)
    : config_(config),
      next_(next),
      next_trigger_(first),
      confirmed_(tasks, 0),
      released_(tasks, 0),
      completed_(restored),
      expired_(expired) {}

Checkpoints::Actions Checkpoints::tick(Time now) {
  if (pending_ && pending_->state != State::kStoring && now >= expires_at())
    return advance(give_up(AbortReason::kExpired, missing(), now), now);
  if (!may_begin() || now < next_trigger_) return {};
  // As in Flink, triggers are at least min_pause apart even if no checkpoint completes between them.
  const Duration period = config_.max_concurrent > 1 ? std::max(config_.interval, config_.min_pause) : config_.interval;
  next_trigger_ += period;
  // A trigger that waited for long must not be followed by another one at once.
  if (next_trigger_ <= now) next_trigger_ = config_.max_concurrent > 1 ? now + period : now;
  return trigger_now(now);
}

bool Checkpoints::may_begin() const {
  return !suspended_ && !final_ && (!pending_ || later_.size() + 1 < config_.max_concurrent);
}

Checkpoints::Actions Checkpoints::trigger_now(Time now) {
  Pending begun{next_++, State::kReserving, now, {}, static_cast<uint32_t>(confirmed_.size())};
  begun.manifest.snapshots.resize(confirmed_.size());
  if (pending_)
    later_.push_back(std::move(begun));
  else
    pending_ = std::move(begun);
  return {Reserve{next_ - 1}};
}

const Checkpoints::Pending* Checkpoints::find(uint64_t checkpoint) const {
  if (pending_ && pending_->checkpoint == checkpoint) return &*pending_;
  const auto later = ranges::find(later_, checkpoint, &Pending::checkpoint);
  return later == later_.end() ? nullptr : &*later;
}

Checkpoints::Pending* Checkpoints::find(uint64_t checkpoint) {
  if (pending_ && pending_->checkpoint == checkpoint) return &*pending_;
  const auto later = ranges::find(later_, checkpoint, &Pending::checkpoint);
  return later == later_.end() ? nullptr : &*later;
}

Checkpoints::Actions Checkpoints::reserved(uint64_t checkpoint) {
  Pending* const pending = find(checkpoint);
  if (pending == nullptr || pending->state != State::kReserving) return {};
  pending->state = State::kTriggered;
  return {Trigger{checkpoint}};
}

Checkpoints::Actions Checkpoints::acknowledge(const AcknowledgeCheckpoint& ack, Time now) {
  const uint32_t task = ack.snapshot.task;
  if (!awaits(ack.checkpoint, task)) return {};
  Pending& pending = *find(ack.checkpoint);
  pending.manifest.snapshots[task - 1] = ack.snapshot;
  pending.drained = pending.drained && ack.drained;
  if (ack.commits) pending.manifest.commits.push_back(task);
  if (--pending.missing != 0) return {};
  pending.manifest.checkpoint = ack.checkpoint;
  pending.manifest.attempt = ack.attempt;
  pending.manifest.final = pending.drained;
  return advance({}, now);
}

Checkpoints::Actions Checkpoints::decline(uint64_t checkpoint, uint32_t task, Time now) {
  Pending* const pending = find(checkpoint);
  if (pending == nullptr || pending->missing == 0) return {};
  pending->declined_by = task;
  return advance({}, now);
}

/// Appends to `actions` what is due for the oldest checkpoints, up to one that has to wait.
Checkpoints::Actions Checkpoints::advance(Actions actions, Time now) {
  const auto append = [&](const Actions& more) { actions.insert(actions.end(), more.begin(), more.end()); };
  while (pending_ || !later_.empty()) {
    if (!pending_) {
      pending_ = std::move(later_.front());
      later_.erase(later_.begin());
    }
    const bool job_fails = !actions.empty() && std::holds_alternative<FailJob>(actions.back());
    if (pending_->state == State::kStoring || job_fails) break;
    if (pending_->declined_by != 0) {
      append(give_up(AbortReason::kDeclined, {pending_->declined_by}, now));
    } else if (pending_->missing == 0) {
      pending_->state = State::kStoring;
      actions.emplace_back(Store{pending_->manifest});
    } else if (ranges::count(later_, 0U, &Pending::missing) != 0) {
      append(discard(AbortReason::kSubsumed));
    } else if (pending_->skipped) {
      aborted_ = pending_->checkpoint;
      actions.emplace_back(Aborted{aborted_, *pending_->skipped});
      pending_.reset();
    } else if (failures_ == config_.tolerable_failures &&
               ranges::any_of(later_, [](const Pending& later) { return later.declined_by != 0; })) {
      append(discard(AbortReason::kJobRestarted));
    } else {
      break;
    }
  }
  return actions;
}

Checkpoints::Actions Checkpoints::skip(uint64_t checkpoint, Time now, AbortReason reason) {
  Pending* const pending = find(checkpoint);
  if (pending == nullptr || pending->missing == 0) return {};
  pending->skipped = reason;
  return advance({}, now);
}

Checkpoints::Actions Checkpoints::store_failed(uint64_t checkpoint, Time now) {
  if (!pending_ || pending_->checkpoint != checkpoint || pending_->state != State::kStoring) return {};
  const bool timed_out = !grows_ && now >= expires_at();
  return advance(give_up(timed_out ? AbortReason::kExpired : AbortReason::kStoreFailed, {}, now), now);
}

Checkpoints::Actions Checkpoints::stored(uint64_t checkpoint, Time now) {
  if (!pending_ || pending_->checkpoint != checkpoint || pending_->state != State::kStoring) return {};
  completed_ = checkpoint;
  aborted_ = 0;  // every task has seen this one's barriers since
  final_ = pending_->manifest.final;
  failures_ = 0;
  // Not if it was near its time: the next one may have as much before it.
  if (expired_ > 0 && (now - pending_->began) * 2 < longer(config_.timeout, expired_ - 1)) --expired_;
  pending_.reset();
  next_trigger_ = std::max(next_trigger_, now + config_.min_pause);
  return advance({Notify{checkpoint}}, now);
}

Checkpoints::Actions Checkpoints::abandon() {
  Actions actions = pending_ ? discard(AbortReason::kJobRestarted) : Actions{};
  for (const Pending& later : std::exchange(later_, {}))
    actions.emplace_back(Aborted{later.checkpoint, AbortReason::kJobRestarted});
  return actions;
}

/// Ends the oldest checkpoint without counting a failure.
Checkpoints::Actions Checkpoints::discard(AbortReason reason) {
  const uint64_t checkpoint = pending_->checkpoint;
  pending_.reset();
  return {Aborted{checkpoint, reason, reason != AbortReason::kSubsumed}};
}

Checkpoints::Actions Checkpoints::give_up(AbortReason reason, std::vector<uint32_t> missing, Time now) {
  final_ = false;  // the job ends with a completed checkpoint
  const bool triggered = pending_->state != State::kReserving;
  Actions actions{Aborted{pending_->checkpoint, reason, triggered}};
  // Who tolerates three failures waits for three timeouts, however long each has become.
  const int64_t timeouts = (now - pending_->began) / config_.timeout;
  failures_ += static_cast<uint32_t>(std::max(timeouts, int64_t{1}));
  if (grows_ && now >= expires_at()) ++expired_;
  if (triggered) aborted_ = pending_->checkpoint;
  pending_.reset();
  next_trigger_ = std::max(next_trigger_, now + config_.min_pause);
  if (failures_ > config_.tolerable_failures) actions.push_back(FailJob{std::move(missing)});
  return actions;
}

/// Nobody, as long as its number is not durable: then no task has been asked.
std::vector<uint32_t> Checkpoints::missing() const {
  std::vector<uint32_t> tasks;
  if (triggered() == 0) return tasks;
  for (uint32_t task = 1; task <= confirmed_.size(); ++task)
    if (awaits(pending_->checkpoint, task)) tasks.push_back(task);
  return tasks;
}

void Checkpoints::confirm(uint64_t checkpoint, uint32_t task) {
  if (task == 0 || task > confirmed_.size()) return;
  confirmed_[task - 1] = std::max(confirmed_[task - 1], checkpoint);
}

void Checkpoints::release(uint64_t checkpoint, uint32_t task) {
  if (task == 0 || task > released_.size()) return;
  released_[task - 1] = std::max(released_[task - 1], checkpoint);
}

uint64_t Checkpoints::committed() const { return *std::ranges::min_element(confirmed_); }

bool Checkpoints::awaits(uint64_t checkpoint, uint32_t task) const {
  const Pending* const pending = find(checkpoint);
  if (pending == nullptr || pending->state != State::kTriggered || pending->declined_by != 0) return false;
  return task != 0 && task <= confirmed_.size() && pending->manifest.snapshots[task - 1].task == 0;
}

std::vector<uint64_t> Checkpoints::all_triggered() const {
  std::vector<uint64_t> checkpoints;
  if (triggered() != 0) checkpoints.push_back(triggered());
  for (const Pending& later : later_)
    if (later.state == State::kTriggered) checkpoints.push_back(later.checkpoint);
  return checkpoints;
}

Time Checkpoints::next_wake() const {
  const Time expiry = pending_ && pending_->state != State::kStoring ? expires_at() : Time::never();
  return may_begin() ? std::min(expiry, next_trigger_) : expiry;
}

}  // namespace wavetank::engine
