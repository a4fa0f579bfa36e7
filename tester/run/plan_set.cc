// Releasing a fault early changes nothing, because a fault has no effect and draws no random number before it starts.
// Releasing it late would, so a plan for which that happens leaves the run, and gets a fresh one.
#include "tester/run/plan_set.h"

#include <numeric>
#include <utility>

namespace wavetank::tester {
namespace {

/// The loop can wake up later than it has asked to.
constexpr Duration kReleaseLead = 500_ms;
constexpr uint32_t kMostKeptSnapshots = 2;

/// The faults from `first` on that must be released with those that are due: all before them, so that the ledger keeps
/// the plan's order, and all that start relative to any of these.
std::vector<faults::Fault> faults_to_release(const std::vector<faults::Fault>& all, size_t first,
                                             const std::function<bool(const faults::Fault&)>& is_due) {
  const auto begin = all.begin() + static_cast<ptrdiff_t>(first);
  auto end = begin;
  for (auto each = begin; each != all.end(); ++each)
    if (is_due(*each) ||
        std::find_if(begin, end, [&](const auto& cause) { return cause.id == each->trigger.fault; }) != end)
      end = each + 1;
  return {begin, end};
}

}  // namespace

PlanSet::PlanSet(std::vector<RunPlan> plans, BranchPlans branch)
    : plans_(std::move(plans)), branch_(std::move(branch)), remaining_(plans_.size()) {
  std::iota(remaining_.begin(), remaining_.end(), 0);
}

faults::Injector& PlanSet::arm(Cluster& cluster, const Random& random, faults::History& history, const Roster& roster) {
  cluster_ = &cluster;
  const bool is_alone = plans_.size() == 1;
  injector_.emplace(cluster, is_alone ? plans_.front().faults : faults::FaultPlan(), random, &history, roster).arm();
  released_ = injector_->ledger().size();
  if (is_alone) return *injector_;
  std::vector<faults::FaultPlan> held;
  for (const RunPlan& plan : plans_) {
    first_held_.push_back(held.size());
    for (const faults::Fault& fault : plan.faults.faults) held.push_back({{fault}});
  }
  injector_->hold(std::move(held), [this](size_t fault, bool releasable) { take_event(fault, releasable); });
  return *injector_;
}

/// The plans that come first find most, so their branches go first. Every branch but the last keeps the snapshot in
/// memory while it runs, so the largest one, which takes most further snapshots, goes early only a few times.
void PlanSet::split(std::vector<PlanGroup> groups) {
  ranges::stable_sort(groups);
  const auto largest = std::ranges::max_element(groups, {}, &PlanGroup::size);
  const PlanGroup trunk = *largest;  // NOLINT(performance-unnecessary-copy-initialization): the rotation moves it
  if (kept_snapshots_ == kMostKeptSnapshots) std::rotate(largest, largest + 1, groups.end());
  const PlanGroup before = std::exchange(remaining_, branch_(groups));
  if (remaining_.front() == trunk.front() && trunk != groups.back()) ++kept_snapshots_;
  for (const size_t plan : before)
    for (size_t i = 0; i < plans_[plan].faults.faults.size() && !std::ranges::binary_search(remaining_, plan); ++i)
      injector_->discard(first_held_[plan] + i);
}

void PlanSet::release_first(size_t count) {
  const auto call_at = [this](Time at, uint64_t token) { cluster_->call_at(at, &*injector_, token); };
  for (; released_ < count; ++released_) {
    injector_->release(first_held_[remaining_.front()] + released_, call_at);
    for (const size_t plan : remaining_) injector_->discard(first_held_[plan] + released_);
  }
}

void PlanSet::release_due(const std::function<bool(const faults::Fault&)>& is_due) {
  const auto due_of = [&](const RunPlan& plan) { return faults_to_release(plan.faults.faults, released_, is_due); };
  release_first(released_ + agree(due_of).size());
}

void PlanSet::leave_out(const std::function<bool(const faults::Fault&)>& is_late) {
  PlanGroup others = remaining_;
  std::erase_if(
      others, [&](size_t plan) { return !faults_to_release(plans_[plan].faults.faults, released_, is_late).empty(); });
  if (others.size() != remaining_.size()) split({std::move(others)});
}

void PlanSet::before_sleep(Time wake) {
  if (!injector_ || plans_.size() == 1) return;
  const auto starts_by = [](Time time) {
    return [time](const faults::Fault& fault) {
      return fault.trigger.kind == faults::Trigger::Kind::kTime && Time{} + fault.trigger.at <= time;
    };
  };
  if (std::exchange(has_slept_, true)) leave_out(starts_by(cluster_->now()));
  release_due(starts_by(wake == Time::never() ? wake : wake + kReleaseLead));
}

/// Other plans with the same trigger are due too, and take the same snapshot.
void PlanSet::take_event(size_t held, bool releasable) {
  const auto plan = static_cast<size_t>(std::ranges::upper_bound(first_held_, held) - first_held_.begin()) - 1;
  const faults::Trigger& trigger = plans_[plan].faults.faults[held - first_held_[plan]].trigger;
  const auto is_due = [&](const faults::Fault& fault) { return fault.trigger == trigger; };
  if (releasable)
    release_due(is_due);
  else
    leave_out(is_due);
}

void PlanSet::choose_one() {
  agree([](const RunPlan& plan) { return &plan; });
  release_first(plans_[remaining_.front()].faults.faults.size());
}

std::vector<faults::LedgerEntry> PlanSet::ledger_of(const RunPlan& plan) const {
  std::vector<faults::LedgerEntry> ledger = injector_->ledger();
  for (size_t i = ledger.size(); i < plan.faults.faults.size(); ++i) ledger.push_back({.id = plan.faults.faults[i].id});
  return ledger;
}

}  // namespace wavetank::tester
