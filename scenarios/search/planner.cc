// A plan is new, a mutation of a plan that reached something new, or one of several continuations from that state.
#include "scenarios/search/planner.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "env/check.h"
#include "scenarios/run/common_past.h"
#include "scenarios/search/batch_order.h"
#include "scenarios/search/generator.h"
#include "scenarios/search/search_extension.h"
#include "scenarios/search/supply.h"
#include "scenarios/text/reader.h"
#include "scenarios/text/roster.h"

namespace wavetank::scenarios::search {
namespace {

/// The plans of one batch are independent of each other, so that results do not depend on the number of jobs.
constexpr uint64_t kBatch = 48;
/// So many plans in a row are not all invalid by chance.
constexpr int kMostTries = 200;
constexpr uint64_t kSmallPlans = 96;
constexpr size_t kFaultsOfSmallPlan = 3;
/// A generated job gets so many plans at a time, which share its fault-free run.
constexpr uint64_t kPlansOfJob = 3;
/// So many if a survey of the scenario has cost a further run.
constexpr uint64_t kPlansAfterSurvey = 5;
/// From one state.
constexpr uint64_t kContinuations = 4;
constexpr size_t kMostFaultsBeforeBranch = 7;

bool is_small_plan(const faults::FaultPlan& plan) {
  return plan.faults.size() <= kFaultsOfSmallPlan && std::ranges::none_of(plan.faults, [](const faults::Fault& fault) {
           return fault.trigger.kind == faults::Trigger::Kind::kPeriod;
         });
}

/// Plans with near numbers that can share a fault-free run get the same seed. It depends on nothing but the plan, so
/// that shards run what a single exploration would.
uint64_t seed_offset(const DrawnPlan& plan) {
  const auto with_trigger = [&](faults::Trigger::Kind kind) {
    return static_cast<uint64_t>(std::ranges::count_if(
        plan.faults.faults, [&](const faults::Fault& fault) { return fault.trigger.kind == kind; }));
  };
  if (plan.faults.faults.empty() || with_trigger(faults::Trigger::Kind::kPeriod) > 0) return plan.number - 1;
  return (plan.number - 1) / kBatch * kBatch + with_trigger(faults::Trigger::Kind::kTime);
}

/// Without the faults that never began: others can have their places.
faults::FaultPlan started_faults(faults::FaultPlan plan, const RunResult& run) {
  if (std::ranges::none_of(run.ledger, &faults::LedgerEntry::started)) return plan;
  for (const faults::LedgerEntry& entry : run.ledger)
    if (!entry.started) std::erase_if(plan.faults, [&](const faults::Fault& fault) { return fault.id == entry.id; });
  return plan;
}

/// Triggers for those of `states` that are during the load and at an event where `reach` allows faults.
std::vector<faults::Trigger> triggers_at(const std::vector<EventOccurrence>& states, const Vocabulary& vocabulary,
                                         const Reach& reach) {
  std::vector<faults::Trigger> triggers;
  for (const EventOccurrence& state : states) {
    const EventType& type = vocabulary.events()[state.type];
    faults::Trigger trigger{.kind = faults::Trigger::Kind::kEvent, .event = std::string(type.name), .nth = state.nth};
    if (state.phase < type.phases.size()) trigger.phase = type.phases[state.phase];
    const bool allowed = std::ranges::any_of(reach.events, [&](const EventPlace& place) {
      return place.event == trigger.event && place.phase == trigger.phase;
    });
    if (allowed && state.nth > 0 && state.at < Time{} + reach.input) triggers.push_back(std::move(trigger));
  }
  return triggers;
}

}  // namespace

/// A plan that reached something new.
struct Planner::Forerunner {
  std::shared_ptr<const Scenario> scenario;  ///< with its faults
  std::shared_ptr<const Reach> reach;
  uint64_t seed = 0;
  faults::FaultPlan started;
  std::vector<std::string> events;      ///< the kinds that its run had
  std::vector<EventOccurrence> states;  ///< where it reached something new
  uint64_t fresh = 0;                   ///< how much was new, for what it cost
  uint64_t followed = 0;                ///< how often plans have been made from it

  /// What was new is soon known from all sides.
  uint64_t promise() const { return fresh * 1000 / (1 + followed * followed); }
};

/// What plans are drawn from.
struct Planner::Source {
  size_t base = 0;
  std::shared_ptr<const Scenario> scenario;
  std::shared_ptr<const Reach> reach;
  std::function<faults::FaultPlan(const Reach&, uint64_t seed)> draw = generate_plan;
  uint64_t plans = 1;                       ///< how many to draw
  std::optional<uint64_t> seed = {};        ///< of their runs; none: by seed_offset()
  std::shared_ptr<const Reach> aimed = {};  ///< if not null, plans are drawn from it in place of `reach`
  bool repeats = false;                     ///< the first plan is the scenario's own
  bool alone = false;                       ///< as Start::alone

  /// A selector can name nobody, which makes a plan invalid; another draw soon gives a valid one.
  /// Unless `sibling` is null, the plan should be able to share a fault-free run with it.
  faults::FaultPlan valid_plan(Random& random, bool small, const faults::FaultPlan* sibling) const {
    const Roster roster = roster_of(*scenario);
    for (int tries = 1;; ++tries) {
      faults::FaultPlan plan = draw(aimed ? *aimed : *reach, random.next());
      const bool fits = (!small || is_small_plan(plan)) &&
                        (sibling == nullptr || time_triggers_of(plan) == time_triggers_of(*sibling));
      const bool wanted = !plan.faults.empty() && (fits || tries >= kMostTries / 2);
      if (tries == kMostTries || (wanted && faults::validate(plan, roster, scenario->system.kind().vocabulary).empty()))
        return plan;
    }
  }
};

Planner::Planner(const std::vector<Scenario>& bases, const ExploreOptions& options)
    : bases_(bases), options_(options), corpus_(std::max<size_t>(bases.size(), 1)), random_(options.seed) {
  for (size_t base = 0; base < bases.size(); ++base) {
    Supply* const supply = supply_of(base);
    reaches_.push_back(supply == nullptr ? std::make_shared<Reach>(reach_of(bases[base])) : nullptr);
    const Corpus* const saved = supply != nullptr ? supply->corpus() : nullptr;
    if (saved == nullptr || saved->places().empty()) continue;
    coverage_[bases[base].system.kind().name].add_known(saved->places());
    // The same seed must not repeat the plans that filled the corpus.
    random_ = random_.child(saved->places().size());
  }
}

Planner::~Planner() = default;

std::vector<DrawnPlan> Planner::next_batch(uint64_t most) {
  std::vector<DrawnPlan> batch;
  const uint64_t size = std::min(kBatch, most);
  while (batch.size() < size) {
    // Also where as many shards take turns as bases, each shard comes to all of them.
    const size_t base = (draws_++ + options_.shard - 1) % corpus_.size();
    Random random = random_.child(fmt::format("plan/{}", next_number()));
    Forerunner* const other = options_.faults ? someone_to_follow(base, random) : nullptr;
    const Source source = other != nullptr ? source_after(*other, base, random) : new_source(base, random);
    const size_t first = batch.size();
    for (uint64_t i = 0; i < source.plans && batch.size() < size; ++i)
      batch.push_back(draw(source, random.child(i), i > 0 ? &batch[first].faults : nullptr));
  }
  return in_running_order(std::move(batch));
}

Planner::Source Planner::source_at(const Start& start, size_t base) const {
  Source source{base, start.scenario, start.reach};
  source.seed = start.seed.value_or(options_.seed + next_number() - 1);
  if (!options_.faults) return source;
  source.plans = search_extension_of(*start.scenario) != nullptr ? kPlansOfJob : kPlansAfterSurvey;
  if (start.scenario->faults.faults.empty()) return source;
  source.draw = [known = start.scenario->faults](const Reach& reach, uint64_t seed) {
    return seed % 2 == 0 ? mutate_plan(known, reach, seed) : generate_plan(reach, seed);
  };
  source.plans = start.alone ? 1 : source.plans - 1;
  source.repeats = true;
  source.alone = start.alone;
  return source;
}

Planner::Source Planner::new_source(size_t base, Random& random) const {
  if (Supply* const supply = supply_of(base)) return source_at(supply->next(random), base);
  if (!bases_.empty()) return {base, {std::shared_ptr<void>(), &bases_[base]}, reaches_[base]};
  const uint64_t seed = options_.seed + next_number() - 1;
  const auto job = std::make_shared<const Scenario>(options_.generate(seed));
  return {base, job, std::make_shared<Reach>(reach_of(*job)), generate_plan, options_.faults ? kPlansOfJob : 1, seed};
}

/// For two draws in five, which make about half of the plans: of a few forerunners the one that promises most.
Planner::Forerunner* Planner::someone_to_follow(size_t base, Random& random) {
  std::vector<Forerunner>& corpus = corpus_[base];
  if (random.below(5) >= 2 || corpus.empty()) return nullptr;
  Forerunner* best = nullptr;
  for (int i = 0; i < 8; ++i) {
    Forerunner& one = corpus[random.below(corpus.size())];
    if (best == nullptr || one.promise() > best->promise()) best = &one;
  }
  return best;
}

/// Mutations or continuations, about equally many of each. Where settings vary, a third change those.
Planner::Source Planner::source_after(Forerunner& other, size_t base, Random& random) {
  ++other.followed;
  Supply* const supply = supply_of(base);
  if (supply != nullptr && supply->varies() && random.below(3) == 0)
    return source_at(supply->vary({other.scenario, other.reach}, random), base);
  Source source = bases_.empty() || supply != nullptr
                      ? Source{base, other.scenario, other.reach, {}, kPlansOfJob, options_.seed + next_number() - 1}
                      : new_source(base, random);
  Reach reach = *source.reach;
  const std::vector<faults::Trigger> states =
      triggers_at(other.states, other.scenario->system.kind().vocabulary, reach);
  const Coverage& coverage = coverage_[other.scenario->system.kind().name];
  coverage.aim(reach.events, other.events);
  for (Reach& role : reach.by_role) coverage.aim(role.events, other.events);
  const faults::FaultPlan& past = other.scenario->faults;
  const size_t room = only_small_plans(*source.scenario) ? kFaultsOfSmallPlan - 1 : kMostFaultsBeforeBranch;
  const bool can_continue = !states.empty() && past.faults.size() <= room && !(reach.is_fixed && reach.is_fixed(past));
  source.aimed = std::make_shared<Reach>(std::move(reach));
  if (!can_continue || random.below(kContinuations + source.plans) >= source.plans) {
    source.draw = std::bind_front(mutate_plan, other.started);
    return source;
  }
  source.draw = std::bind_front(continue_plan, past, states[random.below(states.size())]);
  source.plans = kContinuations;
  source.seed = other.seed;
  return source;
}

/// The first plans are small: a bug that one of them finds has a short reproducer. A system with an extension orders
/// its plans itself, and a supply has plans of its own.
bool Planner::only_small_plans(const Scenario& scenario) const {
  return options_.supplies.empty() && made_ < kSmallPlans * corpus_.size() && search_extension_of(scenario) == nullptr;
}

DrawnPlan Planner::draw(const Source& source, Random random, const faults::FaultPlan* sibling) {
  const bool jobs = bases_.empty();
  const bool small = only_small_plans(*source.scenario);
  const bool with_faults = options_.faults;
  DrawnPlan plan{.base = source.base,
                 .number = next_number(),
                 .load = source.reach->input,
                 .actors = source.reach->nodes.size() + source.reach->tasks.size(),
                 .faults = {},
                 .reach = source.alone ? nullptr : source.reach};
  if (with_faults)
    plan.faults =
        source.repeats && sibling == nullptr ? source.scenario->faults : source.valid_plan(random, small, sibling);
  plan.seed = source.seed.value_or(options_.seed + seed_offset(plan));
  ++made_;
  const std::string name = fmt::format("{}-{}", jobs ? "job" : bases_[source.base].name + "-plan", plan.number);
  plan.scenario = [=, faults = plan.faults, path = jobs ? "" : bases_[source.base].path]() mutable {
    for (int tries = 1;; ++tries) {
      ReadResult read = read_back(with_plan(*source.scenario, faults, name));
      if (read.scenario) {
        read.scenario->path = path;
        return std::move(*read.scenario);
      }
      CHECK(with_faults && tries < kMostTries, "{} is not a valid scenario: {}", name, render(read.problems));
      faults = source.valid_plan(random, small && tries < kMostTries / 2, nullptr);
    }
  };
  return plan;
}

bool Planner::learn(const DrawnPlan& plan, const Scenario& scenario, const RunResult& run,
                    const std::vector<EventOccurrence>& reached_at) {
  constexpr uint64_t kUsualWakeups = 30'000;
  Coverage& coverage = coverage_[scenario.system.kind().name];
  std::vector<EventOccurrence> states;
  for (size_t i = 0; i < reached_at.size(); ++i)
    if (!coverage.has(run.reached.at(i))) states.push_back(reached_at[i]);
  const uint64_t fresh = coverage.add(run);
  // Others like one that fails would fail in the same way.
  if (is_failure(run, {}) || scenario.faults.faults.empty() || !plan.reach) return fresh > 0;
  if (Supply* const supply = supply_of(plan.base); supply != nullptr && supply->corpus() != nullptr)
    supply->corpus()->offer(scenario, run.seed, run.reached);
  if (fresh > 0)
    corpus_[plan.base].push_back({std::make_shared<const Scenario>(scenario), plan.reach, run.seed,
                                  started_faults(scenario.faults, run), run.event_kinds, std::move(states),
                                  100 * fresh * kUsualWakeups / (kUsualWakeups + run.counts.wakeups)});
  return fresh > 0;
}

void Planner::describe(const std::vector<Scenario>& bases, Exploration& exploration) {
  std::map<std::string_view, const Scenario*> systems;
  for (const Scenario& base : bases) systems.emplace(base.system.kind().name, &base);
  std::set<FaultMeeting> met;
  for (const auto& [name, base] : systems) {
    Exploration part;
    coverage_[name].describe(*base, part);
    exploration.places += part.places;
    exploration.events += part.events;
    exploration.events_of += part.events_of;
    exploration.meetings_of = std::max(exploration.meetings_of, part.meetings_of);
    if (part.meetings_of > 0 || systems.size() == 1) met.insert(part.met.begin(), part.met.end());
    for (UnmetEvent& unmet : part.unmet) {
      if (systems.size() > 1) unmet.event = fmt::format("{}/{}", name, unmet.event);
      exploration.unmet.push_back(std::move(unmet));
    }
    exploration.rare_states.insert(exploration.rare_states.end(), part.rare_states.begin(), part.rare_states.end());
  }
  exploration.met.assign(met.begin(), met.end());
  exploration.meetings = met.size();
}

}  // namespace wavetank::scenarios::search
