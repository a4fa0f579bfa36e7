// undisturbed: where no fault strikes, no attempt fails and no checkpoint is given up.
#include <fmt/format.h>

#include <utility>
#include <vector>

#include "engine/events/events.h"
#include "faults/invariant.h"
#include "faults/quiet.h"

namespace wavetank::faults {

InvariantKind undisturbed_invariant();

namespace {

/// A job that gets stuck and is healed by its own restart ends well: only what it took to get there shows it.
class Undisturbed final : public Invariant {
 public:
  void observe(const Event& event) override {
    switch (engine::kind_of(event)) {
      case engine::EventKind::kJobRunning:
        running_ = event.at;
        steady_ = Time::never();
        break;
      case engine::EventKind::kCheckpointTriggered:
        triggered_ = event.at;
        break;
      case engine::EventKind::kCheckpointAborted:
        if (const auto aborted = engine::read<engine::events::CheckpointAborted>(event);
            aborted.reason == static_cast<int64_t>(engine::AbortReason::kExpired))
          timeouts_.push_back({triggered_, {event.at, fmt::format("checkpoint {} expired", aborted.checkpoint)}});
        else if (aborted.reason != static_cast<int64_t>(engine::AbortReason::kStoreFailed))
          relapse({event.at, fmt::format("checkpoint {} was given up", aborted.checkpoint)});
        triggered_ = steady_ = Time::never();
        break;
      case engine::EventKind::kCheckpointCompleted:
        if (event.phase == 0) steady_ = std::exchange(triggered_, Time::never());
        break;
      case engine::EventKind::kJobFailing:
        if (const auto reason =
                static_cast<engine::FailureReason>(engine::read<engine::events::JobFailing>(event).reason);
            reason == engine::FailureReason::kSource || reason == engine::FailureReason::kSink)
          timeouts_.push_back({running_, {event.at, fmt::format("a task of attempt {} gave up", event.attempt)}});
        else if (reason != engine::FailureReason::kCommits)
          relapse({event.at, fmt::format("attempt {} failed", event.attempt)});
        running_ = steady_ = Time::never();
        break;
      default:
        break;
    }
  }

  Finding finish(const Evidence& evidence) override {
    Violations violations;
    if (!evidence.setbacks) return violations.finding(false, "there was no run without faults");
    for (const Setback& setback : *evidence.setbacks)
      violations.add(fmt::format("at {} {}, though nothing was wrong", to_string(setback.at), setback.what));
    if (evidence.recovery_limits.calm && evidence.pace) {
      std::vector<TroubleSpan> wrong = evidence.trouble;
      for (const NodeAway& away : evidence.away) wrong.push_back(away.span);
      judge_timeouts(*evidence.recovery_limits.calm - evidence.pace->timeout, wrong, violations);
      judge_relapses(evidence.heard_within, wrong, violations);
    }
    return violations.finding(true,
                              fmt::format("{} attempts and checkpoints failed without a fault", violations.count()));
  }

 private:
  /// A setback, and since when what it ended had gone on; Time::never(): that is not known.
  struct Ending {
    Time since;
    Setback setback;
  };

  void relapse(Setback setback) {
    if (steady_ != Time::never()) relapses_.push_back({std::exchange(steady_, Time::never()), std::move(setback)});
  }

  /// A recovery may take `calm` with a checkpoint that expires in it. In the rest of that time all that was lost is
  /// repeated and all backlog worked off: so what still hangs then, no fault holds up.
  void judge_timeouts(Duration enough, const std::vector<TroubleSpan>& wrong, Violations& violations) const {
    if (enough <= 0_s) return;
    for (const auto& [since, setback] : timeouts_)
      if (since <= setback.at - enough && longest_quiet(wrong, setback.at - enough, setback.at) == enough)
        violations.add(fmt::format("at {} {}, though nothing had been wrong for {}", to_string(setback.at),
                                   setback.what, for_people(enough)));
  }

  /// A checkpoint that is begun when every worker has been heard again, and completes, shows that the faults are
  /// overcome. What fails after it fails for an old message, or for something that they have left behind. Not so
  /// what a timeout ends: the next checkpoint may have more to do, and a request may have waited since before.
  void judge_relapses(Duration heard_within, const std::vector<TroubleSpan>& wrong, Violations& violations) const {
    if (heard_within <= 0_s) return;
    for (const auto& [since, setback] : relapses_)
      // A fault that strikes in the middle of a task's work is dated by that task, which is ahead of the others.
      if (const Time from = since - heard_within, to = setback.at + heard_within;
          longest_quiet(wrong, from, to) == to - from)
        violations.add(fmt::format("at {} {}, though nothing had been wrong since before the checkpoint of {}",
                                   to_string(setback.at), setback.what, to_string(since)));
  }

  Time running_ = Time::never();
  Time steady_ = Time::never();  ///< when the last checkpoint was triggered, if it completed and nothing failed since
  Time triggered_ = Time::never();
  std::vector<Ending> timeouts_;
  std::vector<Ending> relapses_;
};

}  // namespace

InvariantKind undisturbed_invariant() {
  return {
      .name = "undisturbed",
      .sentence = "Where no fault strikes, no attempt fails and no checkpoint is given up.",
      .checks =
          "The run without faults that recoveries are compared with, of the same seed; or the run itself, if the "
          "scenario has no faults. Not where a checkpoint takes more than half of `engine.checkpoint.timeout`, "
          "nor on a lossy network where a request has fewer than four tries; and there one worker may be lost by "
          "chance. "
          "With `expect.recovery_time.calm` also the run with faults: no checkpoint expires, and no source or sink "
          "gives up, when nothing has been wrong for that long, less a checkpoint's timeout; and nothing else fails "
          "once a checkpoint has been taken after the faults, if all machines are there and the network loses nothing.",
      .witness = "Names what failed, and when.",
      .causes =
          "A lost wake-up or a deadlock that a timeout ends; a late copy of a message that is believed; timeouts "
          "that are too short for the load, the state or "
          "the network of the scenario.",
      .make = [] { return std::unique_ptr<Invariant>(new Undisturbed()); }};
}

}  // namespace wavetank::faults
