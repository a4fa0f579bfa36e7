// The injector: faults start and end when they are due, cause each other, and are healed.
#include "faults/injector.h"

#include <fmt/format.h>

#include <map>
#include <optional>
#include <utility>

#include "base/check.h"
#include "base/ranges.h"
#include "faults/cycle_wait.h"
#include "faults/fault_at_work.h"
#include "faults/fault_timer.h"
#include "faults/held_plans.h"
#include "faults/injection_context.h"
#include "faults/planned_end.h"
#include "faults/trigger.h"
#include "faults/watchers.h"

namespace wavetank::faults {

struct Injector::State {
  using Status = FaultAtWork::Status;
  using CallAt = std::function<void(Time at, uint64_t token)>;

  State(Injector& injector, Cluster& world, const FaultPlan& plan, const Random& random, History* history,
        Roster roster);

  void arm();
  void await(size_t index, const CallAt& call_at);
  void hold(std::vector<FaultPlan> plans, HeldPlans::Due due);
  void release(size_t plan, const CallAt& call_at);
  void observe(const Event& event);
  void about_to(const Effect& effect);
  void learn(const Event& entry);
  const Vocabulary* vocabulary() const { return history != nullptr ? history->vocabulary() : nullptr; }
  /// Tells those of `interested` that wait for `step` of `node`.
  template <class Step>
  void happened(const std::vector<Watcher>& interested, const Step& step, uint64_t sequence);
  void anchor_came(const Watcher& watcher, NodeId node, uint64_t sequence);
  void set_timer(size_t fault, FaultTimer what, Duration after);
  void keep(size_t fault, FaultTimer what);
  bool waits_for_phase(size_t fault);
  void follow_cycle(const Event& event);
  void start(size_t fault);
  void end(size_t fault);
  void followers(size_t fault, Trigger::Kind kind);
  void heal();
  std::string why_never(size_t fault) const;

  InjectionContext context;
  const History* history;
  size_t milestones_seen = 0;
  std::map<std::pair<uint32_t, bool>, uint32_t> leader_epochs;  // the newest, by unit and Milestone::supporting
  int64_t unit_set = 0;                                         // to which population.owners belong
  size_t supporting_leaders = 0;                                // the first of Population::leaders
  std::vector<std::unique_ptr<FaultAtWork>> works;
  Random random;
  Watchers watchers;
  std::optional<HeldPlans> held;
  std::optional<Cycle> cycle;
  CyclePhase seed_phase;
  std::map<size_t, std::optional<CycleWait>> waits;  // by fault; none: its phase has come
  uint64_t steps = 0;                                // events, and effects if any fault waits for one
  uint32_t depth = 0;  // of calls that may start or end a fault; its effects can report events
  bool armed = false;
  bool healed = false;
};

Injector::State::State(Injector& injector, Cluster& world, const FaultPlan& plan, const Random& random,
                       History* history, Roster roster)
    : context(injector, world, plan, history, std::move(roster)),
      history(history),
      random(random),
      watchers(vocabulary()) {
  for (size_t i = 0; i < plan.faults.size(); ++i)
    works.push_back(std::make_unique<FaultAtWork>(context, i, random.child(plan.faults[i].id)));
}

void Injector::State::arm() {
  CHECK(!armed, "armed twice");
  armed = true;
  context.cluster.watch(&context.caller);
  for (size_t i = 0; i < context.plan.faults.size(); ++i)
    await(i, [this](Time at, uint64_t token) { context.cluster.call_at(at, &context.caller, token); });
  if (!watchers.of_effects.empty()) context.cluster.watch_effects(&context.caller);
}

void Injector::State::await(size_t index, const CallAt& call_at) {
  const Fault& fault = context.plan.faults[index];
  CHECK(fault.trigger.kind != Trigger::Kind::kPeriod, "fault {} was not expanded", fault.id);
  if (fault.trigger.kind == Trigger::Kind::kTime)
    call_at(Time{} + fault.trigger.at, token_of(index, FaultTimer::kStart));
  if (fault.trigger.kind == Trigger::Kind::kEvent) watchers.add(index, fault.trigger, FaultTimer::kStart);
  if (fault.until && fault.until->kind == Trigger::Kind::kEvent) watchers.add(index, *fault.until, FaultTimer::kEnd);
}

void Injector::State::hold(std::vector<FaultPlan> plans, HeldPlans::Due due) {
  CHECK(armed && !held && works.empty(), "only an armed injector without faults can hold plans");
  held.emplace(std::move(plans), std::move(due), vocabulary(), context.population, random);
  context.plan.faults.reserve(held->faults());  // watchers will point into it
  if (held->waits_for_effects()) context.cluster.watch_effects(&context.caller);
}

void Injector::State::release(size_t plan, const CallAt& call_at) {
  CHECK(held && depth == 0, "plan {} cannot be released", plan);
  for (HeldPlans::HeldFault& released : held->take(plan)) {
    const size_t index = works.size();
    const Fault& fault = context.plan.faults.emplace_back(std::move(released.fault));
    context.ledger.add(fault);
    works.push_back(std::make_unique<FaultAtWork>(context, index, random.child(fault.id)));
    works.back()->anchors_seen = released.seen;
    await(index, call_at);
  }
}

void Injector::State::observe(const Event& event) {
  const uint64_t sequence = ++steps;
  if (vocabulary() == nullptr) return;
  // The history has seen the event first, so the milestones that are new in it are this event's.
  const History& milestones = history->milestones();
  const size_t first = std::exchange(milestones_seen, milestones.size());
  const size_t end = milestones_seen;
  for (size_t i = first; i < end; ++i) learn(milestones[i]);
  const size_t type = vocabulary()->index_of(event);
  if (held && !held->empty()) {
    held->match(held->watchers().of_events[type], event);
    for (size_t i = first; i < end; ++i) held->match(held->watchers().of_milestones, milestones[i]);
    held->settle(depth == 0);
  }
  if (!waits.empty()) follow_cycle(event);
  happened(watchers.of_events[type], event, sequence);
  for (size_t i = first; i < end && !watchers.of_milestones.empty(); ++i)
    happened(watchers.of_milestones, Event(milestones[i]), sequence);
}

void Injector::State::about_to(const Effect& effect) {
  if (held && !held->empty()) {
    held->match(held->watchers().of_effects, effect);
    held->settle(depth == 0);
  }
  happened(watchers.of_effects, effect, ++steps);
}

template <class Step>
void Injector::State::happened(const std::vector<Watcher>& interested, const Step& step, uint64_t sequence) {
  if (interested.empty()) return;
  // Faults may kill, killing may report, and a report comes back here: what is ours is put aside and restored.
  const std::optional<Time> outer = std::exchange(context.event_at, step.at);
  ++depth;
  for (const Watcher& watcher : interested) {
    if (!watcher.waits_for(step)) continue;
    FaultAtWork& work = *works[watcher.fault];
    // In an `until`, `here` is the node at which this fault has started.
    if (watcher.trigger->by == kHere || watcher.trigger->to == kHere) {
      if (work.here == kNoNode) continue;
      context.population.bound[std::string(kHere)] = {work.here};
    }
    if (watcher.selects(step, context.population, work.random())) anchor_came(watcher, watcher.here(step), sequence);
  }
  --depth;
  context.event_at = outer;
}

void Injector::State::learn(const Event& entry) {
  if (entry.kind == Milestone::kRestarting) {
    // A system whose set of units changes numbers each set with the position.
    const int64_t units = milestone_of(entry).position;
    if (std::exchange(unit_set, units) != units) context.population.owners.clear();
  }
  if (entry.kind != Milestone::kAssigned && entry.kind != Milestone::kLeads) return;
  const Milestone milestone = milestone_of(entry);
  if (milestone.kind == Milestone::kAssigned) {
    context.population.owners[milestone.unit] = entry.node;
    return;
  }
  uint32_t& newest = leader_epochs[{milestone.unit, milestone.supporting}];
  if (milestone.epoch < newest) return;
  newest = milestone.epoch;
  std::vector<NodeId>& leaders = context.population.leaders;
  if (const auto known = ranges::find(leaders, entry.node); known != leaders.end()) {
    supporting_leaders -= static_cast<size_t>(known - leaders.begin()) < supporting_leaders;
    leaders.erase(known);
  }
  const size_t place = milestone.supporting ? supporting_leaders++ : leaders.size();
  leaders.insert(leaders.begin() + static_cast<std::ptrdiff_t>(place), entry.node);
}

void Injector::State::anchor_came(const Watcher& watcher, NodeId node, uint64_t sequence) {
  FaultAtWork& work = *works[watcher.fault];
  const Fault& fault = work.fault();
  if (watcher.what == FaultTimer::kStart) {
    if (++work.anchors_seen != fault.trigger.nth) return;
    work.here = node;
    return set_timer(watcher.fault, FaultTimer::kStart, fault.trigger.at);
  }
  const bool since_start = work.status == Status::kActive || work.status == Status::kStarting;
  if (!since_start || sequence <= work.started_in_event) return;
  if (++work.until_seen == fault.until->nth) set_timer(watcher.fault, FaultTimer::kEnd, fault.until->at);
}

void Injector::State::set_timer(size_t fault, FaultTimer what, Duration after) {
  if (after == Duration{})
    keep(fault, what);
  else
    context.set_timer(fault, what, after);
}

void Injector::State::keep(size_t fault, FaultTimer what) {
  switch (what) {
    case FaultTimer::kStart:
      if (!waits_for_phase(fault)) start(fault);
      return;
    case FaultTimer::kEnd:
      return end(fault);
    case FaultTimer::kAgain:
      if (works[fault]->status == Status::kActive) works[fault]->again();
  }
}

bool Injector::State::waits_for_phase(size_t fault) {
  FaultAtWork* const work = works[fault].get();
  const CyclePhase asked = work->fault().trigger.cycle_phase;
  if (!cycle || !asked.waits() || waits.contains(fault)) return false;
  waits[fault].emplace(*cycle,
                       CycleWait::Request{asked.kind == CyclePhase::Kind::kAny ? seed_phase : asked,
                                          work->is_immediate(), [work] { return work->targets(); }},
                       *history, context.population);
  return true;
}

void Injector::State::follow_cycle(const Event& event) {
  const std::optional<Time> outer = std::exchange(context.event_at, event.at);
  ++depth;
  for (auto& [fault, wait] : waits)
    if (const std::optional<Duration> delay = wait && !healed ? wait->observe(event) : std::nullopt) {
      wait.reset();
      // An event is dated after the CPU time that its handler has spent. A fault that started now would take effect
      // that much earlier, so it waits until just before the handler's messages leave.
      const bool ahead = *delay == 0_s && event.at > context.cluster.now();
      set_timer(fault, FaultTimer::kStart, ahead ? Duration{-1} : *delay);
    }
  --depth;
  context.event_at = outer;
}

void Injector::State::start(size_t fault) {
  FaultAtWork& work = *works[fault];
  const Fault& self = work.fault();
  if (healed || work.status != Status::kWaiting) return;
  work.status = Status::kStarting;
  work.started_in_event = context.event_at ? steps : 0;
  // A fault that an event triggers has the event's time, so that it follows the event in a timeline. But it takes
  // effect where the handler began, which for a whole Spark task is noticeably earlier.
  constexpr Duration kNoticeableLead = 100_ms;
  const Time effect = context.cluster.now();
  context.ledger.started(fault, context.now() - effect > kNoticeableLead ? effect : context.now());
  work.begin();
  work.status = Status::kActive;
  followers(fault, Trigger::Kind::kFaultStart);
  const bool momentary = find_fault_kind(self.kind)->lasting_key.empty() && !self.lasting;
  if (work.end_wanted || momentary)
    end(fault);
  else if (self.lasting)
    set_timer(fault, FaultTimer::kEnd, *self.lasting);
  if (self.until && self.until->kind == Trigger::Kind::kTime) set_timer(fault, FaultTimer::kEnd, self.until->at);
}

void Injector::State::end(size_t fault) {
  FaultAtWork& work = *works[fault];
  if (work.status == Status::kStarting) work.end_wanted = true;
  if (work.status != Status::kActive) return;
  work.status = Status::kOver;
  work.undo();
  context.ledger.ended(fault, context.now());
  followers(fault, Trigger::Kind::kFaultEnd);
}

void Injector::State::followers(size_t fault, Trigger::Kind kind) {
  const std::string& id = context.plan.faults[fault].id;
  for (size_t i = 0; i < context.plan.faults.size(); ++i) {
    const Trigger& trigger = context.plan.faults[i].trigger;
    if (trigger.kind != kind || trigger.fault != id) continue;
    works[i]->here = works[fault]->here;
    set_timer(i, FaultTimer::kStart, trigger.at);
  }
}

void Injector::State::heal() {
  healed = true;
  // Before healing ends what others wait for.
  for (size_t i = 0; i < works.size(); ++i)
    if (works[i]->status == Status::kWaiting) context.ledger.describe(i, why_never(i));
  for (size_t i = 0; i < works.size(); ++i)
    if (!works[i]->fault().permanent) end(i);
}

/// For what a fault that has not started was still waiting, in words.
std::string Injector::State::why_never(size_t fault) const {
  const Trigger& trigger = works[fault]->fault().trigger;
  const uint32_t seen = works[fault]->anchors_seen;
  if (waits.contains(fault)) return fmt::format("its phase of the {} cycle never came", cycle->name);
  switch (trigger.kind) {
    case Trigger::Kind::kEvent:
      if (seen >= trigger.nth) break;
      if (seen == 0) return fmt::format("{} never occurred", awaited(trigger));
      return fmt::format("{} occurred {}, not {} times", awaited(trigger),
                         seen == 1 ? "once" : fmt::format("{} times", seen), trigger.nth);
    case Trigger::Kind::kFaultStart:
    case Trigger::Kind::kFaultEnd: {
      const bool start = trigger.kind == Trigger::Kind::kFaultStart;
      const auto other = ranges::find(context.ledger.entries(), trigger.fault, &LedgerEntry::id);
      if (other != context.ledger.entries().end() && (start ? other->started : other->ended)) break;
      return fmt::format("{} {}", trigger.fault, start ? "never started" : "did not end before all faults were healed");
    }
    case Trigger::Kind::kTime:
    case Trigger::Kind::kPeriod:
      break;
  }
  return "all faults were healed before its start time";
}

Injector::Injector(Cluster& cluster, const FaultPlan& plan, const Random& random, History* history, Roster roster)
    : state_(std::make_unique<State>(*this, cluster, plan, random, history, std::move(roster))) {}

Injector::~Injector() = default;

void Injector::overlook(Duration delay) { state_->context.unnoticed = delay; }

void Injector::connect(Wire* wire) { state_->context.wire = wire; }

void Injector::follow(const Cycle& cycle, uint64_t seed) {
  CHECK(!state_->armed && state_->vocabulary() != nullptr, "a cycle needs events, and must be given before arm()");
  state_->cycle = cycle;
  state_->seed_phase = phase_of_seed(seed, cycle.covers_unfinished_work);
}

void Injector::arm() { state_->arm(); }

void Injector::hold(std::vector<FaultPlan> plans, std::function<void(size_t plan, bool releasable)> due) {
  state_->hold(std::move(plans), std::move(due));
}

void Injector::release(size_t plan, const std::function<void(Time at, uint64_t token)>& call_at) {
  state_->release(plan, call_at);
}

void Injector::discard(size_t plan) {
  if (state_->held) state_->held->discard(plan);
}

void Injector::observe(const Event& event) { state_->observe(event); }

void Injector::about_to(const Effect& effect) { state_->about_to(effect); }

void Injector::due(uint64_t token) {
  ++state_->depth;
  state_->keep(fault_of(token), timer_of(token));
  --state_->depth;
}

void Injector::heal() { state_->heal(); }

bool Injector::healed() const { return state_->healed; }

Time Injector::last_planned_end() const { return planned_end(state_->context.plan, ledger()); }

const FaultPlan& Injector::plan() const { return state_->context.plan; }

const std::vector<LedgerEntry>& Injector::ledger() const { return state_->context.ledger.entries(); }

const std::vector<Harm>& Injector::harms() const { return state_->context.ledger.harms(); }

const Population& Injector::population() const { return state_->context.population; }

}  // namespace wavetank::faults
