// delivery: what a complete checkpoint covers can soon be read as committed, not only when the job is over.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "base/ranges.h"
#include "engine/common/model/events/events.h"
#include "engine/flink/adapter/invariants/invariants.h"

namespace wavetank::flink {

namespace {

using engine::EventKind;

constexpr std::array kDeliveryNeeds{service::kRequests, service::kConsumer};

/// The times in which output is due: the job runs, nothing that can delay it is at work, and somebody reads. Each such
/// stretch counts for itself, since a restart or a fault may have cost the output whatever had been done for it.
class Delivery final : public Invariant {
 public:
  Delivery(DeliveryInputs inputs, adapter::Waivers& waivers) : inputs_(std::move(inputs)), waivers_(waivers) {}

  void observe(const Event& event) override {
    switch (engine::kind_of(event)) {
      case EventKind::kCheckpointCompleted:
        if (event.phase == 0)
          flows_.push_back(
              {event.at - Duration{engine::read<engine::events::CheckpointCompleted>(event).duration_ns}, event.at});
        break;
      case EventKind::kJobRunning:
        changes_.emplace_back(event.at, true);
        running_since_ = event.at;
        break;
      case EventKind::kWorkerLost:
        losses_.push_back(
            {static_cast<NodeId>(engine::read<engine::events::WorkerLost>(event).worker), {running_since_, event.at}});
        break;
      case EventKind::kCoordinatorStarted:
      case EventKind::kJobDeploying:
      case EventKind::kJobFailing:
      case EventKind::kJobFailed:
      case EventKind::kJobFinished:
        changes_.emplace_back(event.at, false);
        break;
      default:
        break;
    }
  }

  Finding finish(const Availability& availability) override {
    Violations violations;
    if (inputs_.deliveries.empty()) return violations.finding(false, "no completed checkpoint covered any output");
    std::vector<Interval> downtime = job_downtime();
    add_unnoticed_losses(availability, downtime);
    const Uptime uptime = uptime_of(availability, kDeliveryNeeds, {.except = std::move(downtime)});
    Duration longest;
    Duration limit = inputs_.delivery_limit;
    bool missing = false;  // after the longest time
    bool judged = false;
    for (const DeliveryEvidence& delivery : inputs_.deliveries) {
      const Duration allowed = inputs_.delivery_limit + longest_flow(delivery.covered, delivery.seen);
      const auto [verdict, waited] = waivers_.require(
          {delivery.covered, delivery.missing ? Time::never() : delivery.seen}, allowed, uptime, delivery.seen);
      if (verdict == Verdict::kWaived || verdict == Verdict::kNotExercised) continue;
      if (!judged || waited - allowed > longest - limit) {
        longest = waited;
        limit = allowed;
        missing = delivery.missing;
      }
      judged = true;
      if (verdict == Verdict::kViolated)
        violations.add(
            fmt::format("{}: checkpoint {} completed at {}, but its output {} at {}, after {} of healthy time",
                        delivery.partition, delivery.checkpoint, to_string(delivery.covered),
                        delivery.missing ? "was still not readable" : "became readable only", to_string(delivery.seen),
                        for_people(waited)));
    }
    if (!judged) return violations.finding(!waivers_.empty(), "the run ended before any output was due");
    const char* const readable = violations.count() == 0 ? "was readable within" : "was readable only after";
    return violations.finding(
        true, fmt::format("checkpointed output {} {}, limit {}", missing ? "was still missing after" : readable,
                          for_people(longest), for_people(limit)));
  }

 private:
  struct Stretch {
    Time from;
    Time until;
  };

  /// How long barriers took through the job while output was awaited. What tells a sink to commit has to wait behind
  /// the same records as they, when tasks have more to do than they can.
  Duration longest_flow(Time covered, Time seen) const {
    Duration longest;
    for (auto flow = std::ranges::lower_bound(flows_, covered, {}, &Stretch::until);
         flow != flows_.end() && flow->from < seen; ++flow)
      longest = std::max(longest, flow->until - flow->from);
    return longest;
  }

  std::vector<Interval> job_downtime() {
    ranges::stable_sort(changes_, {}, &std::pair<Time, bool>::first);
    std::vector<Interval> downtime{Interval{}};
    for (const auto& [at, runs] : changes_) {
      const bool down = downtime.back().ended == Time::never();
      if (down && runs) downtime.back().ended = at;
      if (!down && !runs) downtime.push_back({at});
    }
    return downtime;
  }

  /// A dead task commits nothing, and Flink can notice the death long after the worker's process is back.
  void add_unnoticed_losses(const Availability& availability, std::vector<Interval>& downtime) const {
    for (const NodeInterval& loss : losses_)
      for (const NodeInterval& absence : availability.absences())
        if (absence.node == loss.node && absence.span.began >= loss.span.began && absence.span.began < loss.span.ended)
          downtime.push_back({absence.span.began, loss.span.ended});
  }

  DeliveryInputs inputs_;
  adapter::Waivers& waivers_;
  std::vector<std::pair<Time, bool>> changes_;  ///< whether the job runs from then on
  std::vector<Stretch> flows_;                  ///< complete checkpoints, from trigger to completion
  std::vector<NodeInterval> losses_;  ///< of workers: from the start of the attempt until the coordinator noticed
  Time running_since_;
};

}  // namespace

harness::InvariantDescription delivery_description() {
  return {.name = "delivery",
          .sentence = "Output becomes readable soon after its checkpoint completes.",
          .checks =
              "The healthy time from the completion of the first checkpoint that covers a result's input until a "
              "read-committed consumer sees the result. The limit is 5 s, plus request retries on a lossy "
              "network, the longest checkpoint in that period, and the time to transfer the output. A result behind "
              "another task's transaction in the same partition is due only when that transaction is.",
          .witness = "The output partition, the checkpoint, its completion time, and when its output became readable.",
          .causes =
              "A sink keeps transactions open, a completion notification is lost, or an abandoned transaction blocks "
              "consumers.",
          .needs = kDeliveryNeeds,
          .waivers = {adapter::waiver(adapter::WaiverReason::kUnavailable, "late output"),
                      adapter::waiver(adapter::WaiverReason::kLogUnreadable, "")}};
}

NamedInvariant check_delivery(DeliveryInputs inputs, const adapter::WaiverReasons& of_run) {
  return adapter::make_invariant<Delivery>(delivery_description(), of_run, std::move(inputs));
}

}  // namespace wavetank::flink
