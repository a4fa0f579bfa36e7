// rescaling: every requested rescale takes place, and an adaptive scheduler uses the slots that it has.
#include <fmt/format.h>

#include <array>
#include <map>
#include <vector>

#include "base/ranges.h"
#include "engine/common/model/events/events.h"
#include "engine/flink/adapter/evidence/plan_history.h"
#include "engine/flink/adapter/invariants/invariants.h"

namespace wavetank::flink {

namespace {

constexpr std::array kRescalingNeeds{service::kCoordinator, service::kWorkers};

class Rescaling final : public Invariant {
 public:
  Rescaling(const PlanHistory* plans, adapter::Waivers& waivers) : plans_(plans), waivers_(waivers) {}

  void observe(const Event& event) override {
    using engine::EventKind;
    if (plans_ == nullptr) return;
    switch (engine::kind_of(event)) {
      case EventKind::kWorkerRegistered: {
        const auto registered = engine::read<engine::events::WorkerRegistered>(event);
        slots_[registered.worker] = registered.slots;
        break;
      }
      case EventKind::kWorkerLost:
        slots_.erase(engine::read<engine::events::WorkerLost>(event).worker);
        break;
      case EventKind::kJobRunning:
        running_ = plans_->of_attempt(event.attempt);
        break;
      case EventKind::kCoordinatorStarted:
        slots_.clear();
        running_ = nullptr;
        break;
      case EventKind::kJobFinished:
        finished_ = true;
        [[fallthrough]];
      case EventKind::kJobFailing:
      case EventKind::kJobFailed:
        running_ = nullptr;
        break;
      default:
        return;
    }
    watch_unused_slots(event.at);
  }

  Finding finish(const Availability& availability) override {
    Violations violations;
    if (plans_ == nullptr) return violations.finding(false, "the job has a fixed parallelism");
    for (uint32_t step = 1; step <= plans_->planned_steps; ++step)
      if (const std::string why = why_not(step); !why.empty())
        violations.add(fmt::format("rescale step {} did not take place: {}", step, why));
    if (violations.count() != 0)
      return violations.finding(true, fmt::format("{} of {} did not take place", violations.count(),
                                                  quantity(plans_->planned_steps, "rescale step")));
    const Uptime uptime = uptime_of(availability, kRescalingNeeds);
    for (const Interval& unused : unused_)
      if (waivers_.require(unused, plans_->scale_up_limit, uptime, availability.end()).verdict == Verdict::kViolated)
        violations.add(
            fmt::format("from {}, the slots allowed a higher parallelism, but the job did not use them within {}",
                        to_string(unused.began), for_people(plans_->scale_up_limit)));
    return violations.finding(!plans_->changes.empty(), summary());
  }

 private:
  void watch_unused_slots(Time now) {
    int64_t slots = 0;
    for (const auto& [worker, own] : slots_) slots += own;
    const bool unused = running_ != nullptr && ranges::any_of(plans_->adaptive_slots, [&](uint32_t needed) {
                          return running_->parallelism < needed && needed <= slots;
                        });
    const bool open = !unused_.empty() && unused_.back().ended == Time::never();
    if (unused && !open) unused_.push_back({now});
    if (!unused && open) unused_.back().ended = now;
  }

  /// "" if it took place.
  std::string why_not(uint32_t step) const {
    const auto found = plans_->steps.find(step);
    const StepOutcome outcome = found == plans_->steps.end() ? StepOutcome{} : found->second;
    if (outcome.done) return {};
    if (outcome.abandoned)
      return fmt::format("it was abandoned after {}",
                         quantity(static_cast<uint64_t>(outcome.tries), "failed savepoint"));
    if (finished_) return "the job reached the end of its input first";
    if (outcome.saved) return "its savepoint completed, but the job never ran at the new parallelism";
    if (outcome.tries != 0) return fmt::format("no savepoint completed; {} began", outcome.tries);
    return outcome.requested == Time::never() ? "it was never requested" : "the job never ran after the request";
  }

  std::string summary() const {
    if (plans_->changes.empty()) return "the parallelism did not change";
    std::string text = fmt::format("parallelism {}", plans_->changes.front().from.parallelism);
    for (const PlanChange& change : plans_->changes) text += fmt::format(" -> {}", change.to.parallelism);
    return text;
  }

  const PlanHistory* plans_;
  adapter::Waivers& waivers_;

  const PlanSpan* running_ = nullptr;
  std::map<int64_t, int64_t> slots_;  // by worker
  std::vector<Interval> unused_;
  bool finished_ = false;
};

}  // namespace

harness::InvariantDescription rescaling_description() {
  return {.name = "rescaling",
          .sentence = "Every requested rescale takes place, and an adaptive scheduler uses the available slots.",
          .checks =
              "The job must run with the parallelism of each step of `rescale`. With an adaptive scheduler, a running "
              "job must be stopped to use additional slots within the longest of the cooldown, the scale-up delay and "
              "the wait "
              "for a checkpoint, plus 5 s.",
          .witness = "The step and how far it came, or since when slots were unused.",
          .causes =
              "More savepoints fail than the step's `attempts` allow, a bounded input ends first, or the job is not "
              "running or lacks the slots for the new parallelism.",
          .needs = kRescalingNeeds,
          .waivers = {adapter::waiver(adapter::WaiverReason::kUnavailable, "unused slots")}};
}

NamedInvariant check_rescaling(const PlanHistory* plans) {
  return adapter::make_invariant<Rescaling>(rescaling_description(), {}, plans);
}

}  // namespace wavetank::flink
