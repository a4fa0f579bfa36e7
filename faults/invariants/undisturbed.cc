// undisturbed: where no fault strikes, no attempt fails and no checkpoint is given up.
#include <fmt/format.h>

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
        break;
      case engine::EventKind::kCheckpointTriggered:
        triggered_ = event.at;
        break;
      case engine::EventKind::kCheckpointAborted:
        if (const auto aborted = engine::read<engine::events::CheckpointAborted>(event);
            aborted.reason == static_cast<int64_t>(engine::AbortReason::kExpired))
          timeouts_.push_back({triggered_, {event.at, fmt::format("checkpoint {} expired", aborted.checkpoint)}});
        [[fallthrough]];
      case engine::EventKind::kCheckpointCompleted:
        triggered_ = Time::never();
        break;
      case engine::EventKind::kJobFailing:
        if (const auto reason =
                static_cast<engine::FailureReason>(engine::read<engine::events::JobFailing>(event).reason);
            reason == engine::FailureReason::kSource || reason == engine::FailureReason::kSink)
          timeouts_.push_back({running_, {event.at, fmt::format("a task of attempt {} gave up", event.attempt)}});
        running_ = Time::never();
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
    if (evidence.recovery_limits.calm && evidence.pace) judge_timeouts(evidence, violations);
    return violations.finding(true,
                              fmt::format("{} attempts and checkpoints failed without a fault", violations.count()));
  }

 private:
  /// What a timeout has ended, and since when that had gone on; Time::never(): that is not known.
  struct Timeout {
    Time since;
    Setback setback;
  };

  /// A recovery may take `calm` with a checkpoint that expires in it. In the rest of that time all that was lost is
  /// repeated and all backlog worked off: so what still hangs then, no fault holds up.
  void judge_timeouts(const Evidence& evidence, Violations& violations) const {
    const Duration enough = *evidence.recovery_limits.calm - evidence.pace->timeout;
    if (enough <= 0_s) return;
    std::vector<TroubleSpan> wrong = evidence.trouble;
    for (const NodeAway& away : evidence.away) wrong.push_back(away.span);
    for (const auto& [since, setback] : timeouts_)
      if (since <= setback.at - enough && longest_quiet(wrong, setback.at - enough, setback.at) == enough)
        violations.add(fmt::format("at {} {}, though nothing had been wrong for {}", to_string(setback.at),
                                   setback.what, for_people(enough)));
  }

  Time running_ = Time::never();
  Time triggered_ = Time::never();
  std::vector<Timeout> timeouts_;
};

}  // namespace

InvariantKind undisturbed_invariant() {
  return {
      .name = "undisturbed",
      .sentence = "Where no fault strikes, no attempt fails and no checkpoint is given up.",
      .checks =
          "The run without faults that recoveries are compared with, of the same seed; or the run itself, if the "
          "scenario has no faults. Not where a checkpoint takes more than half of `engine.checkpoint.timeout`. "
          "With `expect.recovery_time.calm` also the run with faults: no checkpoint expires, and no source or sink "
          "gives up, when nothing has been wrong for that long, less a checkpoint's timeout.",
      .witness = "Names what failed, and when.",
      .causes =
          "A lost wake-up or a deadlock that a timeout ends; timeouts that are too short for the load, the state or "
          "the network of the scenario.",
      .make = [] { return std::unique_ptr<Invariant>(new Undisturbed()); }};
}

}  // namespace wavetank::faults
