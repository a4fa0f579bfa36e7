// Checkpoints: the coordinator's core: trigger, acknowledge, complete, abort, subsume.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "engine/common/model/checkpoint/messages.h"
#include "engine/common/model/config.h"
#include "engine/common/model/events/checkpoint.h"
#include "wavetank/time.h"

namespace wavetank::engine {

/// How many completed checkpoints are kept. A pending incremental checkpoint builds on one that completed before it
/// began, and up to max_concurrent - 1 others may complete in between.
inline uint32_t retained_checkpoints(const CheckpointConfig& config) {
  return config.incremental ? std::max(config.retained, config.max_concurrent) : config.retained;
}

/// One attempt's checkpoints. A pure core: each call returns what must be done, in order.
///
/// Up to max_concurrent are pending. They end in the order of their numbers, because a completion or an abort stands
/// for all older checkpoints too. One that all tasks have acknowledged subsumes the older ones.
///
/// The life of a checkpoint: kReserve (its number must be durable first) → reserved() → kTrigger → acknowledgements
/// from all tasks → kStore (manifest and pointer must be durable) → stored() → kNotify until all tasks have confirmed.
/// While the outcome of storing is not known the checkpoint neither completes nor expires, and nothing of it is
/// deleted: its pointer may be durable though no answer has come, and the next attempt then restores what it names.
class Checkpoints {
 public:
  struct Reserve {
    uint64_t checkpoint;
  };
  struct Trigger {
    uint64_t checkpoint;
  };
  struct Store {
    Manifest manifest;
  };
  struct Notify {
    uint64_t checkpoint;
  };
  struct Aborted {
    uint64_t checkpoint;
    AbortReason reason;
    /// False: its number was not durable, so no task has been asked, and whoever leads next may use it for another one.
    /// Also false if a newer checkpoint has all acknowledgements: tasks release this one when the newer one ends.
    bool triggered = true;
  };
  /// More failures in a row than are tolerable.
  struct FailJob {
    std::vector<uint32_t> missing;  ///< tasks that had not acknowledged the last one, or the one that declined it
  };
  using Action = std::variant<Reserve, Trigger, Store, Notify, Aborted, FailJob>;
  using Actions = std::vector<Action>;

  /// `tasks`: how many must acknowledge, numbered from 1. `next`: the first checkpoint number not yet used. `first`:
  /// when the first checkpoint is due. `expired`: as expired() of the attempt before. `restored`: the checkpoint that
  /// the attempt began from, 0 if none: its tasks have to confirm that one, too.
  Checkpoints(const CheckpointConfig& config, uint32_t tasks, uint64_t next, Time first, uint32_t expired = 0,
              uint64_t restored = 0);

  /// Tasks may still hold channels for that checkpoint, which another coordinator has triggered.
  void given_up(uint64_t checkpoint) { aborted_ = checkpoint; }
  /// Keeps the timeout as configured, however many checkpoints expire.
  void fix_timeout() { grows_ = false; }
  /// Ends periodic triggers. Pending checkpoints continue.
  void suspend() { suspended_ = true; }
  /// No checkpoint is pending.
  bool idle() const { return !pending_; }
  /// Begins a checkpoint regardless of the schedule.
  Actions trigger_now(Time now);
  Actions tick(Time now);
  Actions reserved(uint64_t checkpoint);
  Actions acknowledge(const AcknowledgeCheckpoint& ack, Time now);
  Actions decline(uint64_t checkpoint, uint32_t task, Time now);
  /// Ends the checkpoint without counting a failure. By default, a source has begun a newer checkpoint instead.
  Actions skip(uint64_t checkpoint, Time now, AbortReason reason = AbortReason::kSubsumed);
  /// The manifest of `checkpoint` and the pointer to it are durable.
  Actions stored(uint64_t checkpoint, Time now);
  /// The manifest could not be stored, and no pointer to it was written.
  Actions store_failed(uint64_t checkpoint, Time now);
  /// The attempt is over.
  Actions abandon();
  /// A task has confirmed that `checkpoint` is committed.
  void confirm(uint64_t checkpoint, uint32_t task);
  /// A task has confirmed that it has given `checkpoint` up.
  void release(uint64_t checkpoint, uint32_t task);

  /// When tick() has something to do.
  Time next_wake() const;
  /// Whether `checkpoint` is triggered and lacks the acknowledgement of `task`.
  bool awaits(uint64_t checkpoint, uint32_t task) const;
  /// The checkpoints that wait for acknowledgements, oldest first.
  std::vector<uint64_t> all_triggered() const;
  /// The oldest pending checkpoint if it waits for acknowledgements, else 0.
  uint64_t triggered() const { return pending_ && pending_->state == State::kTriggered ? pending_->checkpoint : 0; }
  /// The newest completed checkpoint, 0 if none, and whether a task still has to confirm it.
  uint64_t completed() const { return completed_; }
  bool confirmed_by(uint32_t task) const { return confirmed_[task - 1] >= completed_; }
  bool all_confirmed() const { return committed() >= completed_; }
  /// What all tasks have confirmed: all output up to that checkpoint is committed.
  uint64_t committed() const;
  /// The newest checkpoint that was given up since the last one completed, 0 if none, and whether a task has confirmed
  /// it: until it has, it may keep channels waiting for barriers that never come.
  uint64_t aborted() const { return aborted_; }
  bool released_by(uint32_t task) const { return released_[task - 1] >= aborted_; }
  /// The completed checkpoint holds all input, and no other is pending.
  bool final() const { return final_ && !pending_; }
  /// When the oldest pending checkpoint was triggered, and when it times out.
  Time triggered_at() const { return pending_ ? pending_->began : Time::never(); }
  Time expires_at() const { return pending_ ? pending_->began + longer(config_.timeout, expired_) : Time::never(); }
  /// How often checkpoints get twice the time: once more after each that has expired, for what expires has to get
  /// through the same work again, and so has the next attempt; once less after each that was soon complete.
  uint32_t expired() const { return expired_; }

 private:
  enum class State : uint8_t { kReserving, kTriggered, kStoring };
  struct Pending {
    uint64_t checkpoint;
    State state;
    Time began;
    Manifest manifest;
    uint32_t missing;
    bool drained = true;
    uint32_t declined_by = 0;  ///< a task, while an older checkpoint is still pending
    std::optional<AbortReason> skipped = {};
  };

  const Pending* find(uint64_t checkpoint) const;
  Pending* find(uint64_t checkpoint);
  bool may_begin() const;
  Actions advance(Actions actions, Time now);
  Actions discard(AbortReason reason);

  Actions give_up(AbortReason reason, std::vector<uint32_t> missing, Time now);
  std::vector<uint32_t> missing() const;

  CheckpointConfig config_;
  uint64_t next_;
  Time next_trigger_;
  std::optional<Pending> pending_;   ///< the oldest
  std::vector<Pending> later_;       ///< the others, oldest first; empty if there is no oldest
  std::vector<uint64_t> confirmed_;  ///< per task: the newest checkpoint it confirmed
  std::vector<uint64_t> released_;   ///< per task: the newest one it gave up
  uint64_t completed_ = 0;
  uint64_t aborted_ = 0;
  bool final_ = false;
  uint32_t failures_ = 0;
  uint32_t expired_;
  bool grows_ = true;
  bool suspended_ = false;
};

}  // namespace wavetank::engine
