// A plan is new, a mutation of an earlier one, or part of a sweep over the steps of an earlier run.
#include "harness/search/planner.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/check.h"
#include "base/ranges.h"
#include "harness/reader/reader.h"
#include "harness/reader/roster.h"
#include "harness/run/common_past.h"
#include "harness/run/trace/rare_states.h"
#include "harness/search/batch_order.h"
#include "harness/search/generator.h"
#include "harness/search/search_extension.h"
#include "harness/search/supply.h"

namespace wavetank::harness::search {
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
constexpr uint64_t kPlansAfterSurvey = 4;
constexpr size_t kMostFaultsBeforeBranch = 7;
/// What the plans that a scenario gets at a time should cost together, as cost_of().
constexpr uint64_t kCostOfTurn = 130'000;

bool is_small_plan(const faults::FaultPlan& plan) {
  return plan.faults.size() <= kFaultsOfSmallPlan && ranges::none_of(plan.faults, [](const faults::Fault& fault) {
           return fault.trigger.kind == faults::Trigger::Kind::kPeriod;
         });
}

/// Plans with near numbers that can share a fault-free run get the same seed. It depends on nothing but the plan, so
/// that shards run what a single exploration would.
uint64_t seed_offset(const DrawnPlan& plan) {
  const auto with_trigger = [&](faults::Trigger::Kind kind) {
    return static_cast<uint64_t>(
        ranges::count_if(plan.faults.faults, [&](const faults::Fault& fault) { return fault.trigger.kind == kind; }));
  };
  if (plan.faults.faults.empty() || with_trigger(faults::Trigger::Kind::kPeriod) > 0) return plan.number - 1;
  return (plan.number - 1) / kBatch * kBatch + with_trigger(faults::Trigger::Kind::kTime);
}

/// How many plans a scenario gets at a time, so that cheap and costly ones get about the same CPU time.
uint64_t plans_at_cost(uint64_t cost) {
  constexpr uint64_t kMostPlans = 20;
  return std::clamp<uint64_t>(kCostOfTurn / cost, 2, kMostPlans);
}

/// Not if its scenario is very costly, or has too little input to show any damage.
bool deserves_turn(const RunResult& run) {
  constexpr uint64_t kLeastRecords = 10;
  return 4 * cost_of(run) <= kCostOfTurn && (!run.counts.of_records || run.counts.input_records >= kLeastRecords);
}

/// The times at which `run` reached something that `coverage` lacks. A rare state counts several times.
std::vector<Time> new_moments(const AssessedRun& run, const Coverage& coverage) {
  constexpr size_t kWeightOfRareState = 8;
  std::vector<Time> moments;
  for (size_t i = 0; i < run.reached_at.size(); ++i)
    if (const uint64_t place = run.result.reached.at(i); !coverage.has(place))
      moments.insert(moments.end(), is_rare_state(place) ? kWeightOfRareState : 1, run.reached_at[i].at);
  return moments;
}

/// The steady state before the faults of `run`, and the recovery from each of them that had an effect.
std::vector<Time> fault_moments(const RunResult& run) {
  std::vector<Time> moments;
  for (const faults::LedgerEntry& entry : run.ledger)
    if (entry.touched > 0) moments.push_back(entry.start);
  moments.insert(moments.end(), (moments.size() + 1) / 2, Time{});
  return moments;
}

}  // namespace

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
  std::shared_ptr<const Choices> choices = {};
  std::vector<faults::FaultPlan> swept = {};  ///< if not empty, these are the plans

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
    : bases_(bases), options_(options), progress_(std::max<size_t>(bases.size(), 1)), random_(options.seed) {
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
    const size_t base = (draws_++ + options_.shard - 1) % progress_.size();
    Random random = random_.child(fmt::format("plan/{}", next_number()));
    const Source source = options_.faults ? next_source(base, random) : new_source(base, random);
    const size_t first = batch.size();
    for (uint64_t i = 0; i < source.plans && batch.size() < size; ++i)
      batch.push_back(draw(source, random.child(i), i > 0 ? &batch[first].faults : nullptr, i));
  }
  return in_running_order(std::move(batch));
}

Planner::Source Planner::source_at(const Start& start, size_t base) const {
  Source source{base, start.scenario, start.reach};
  source.choices = start.choices;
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

Planner::Source Planner::next_source(size_t base, Random& random) {
  Progress& progress = progress_[base];
  if (!progress.owed.empty()) return owed_source(base, random);
  const Lead* lead = random.below(6) == 0 ? progress.forerunners.follow_near_miss(random) : nullptr;
  // Without a supply, a new source has only one plan or a few.
  const uint64_t percent = supply_of(base) != nullptr ? 45 : 25;
  if (lead == nullptr && random.below(100) < percent) lead = progress.forerunners.follow(random);
  return lead != nullptr ? source_after(*lead, base, random) : new_source(base, random);
}

Planner::Source Planner::owed_source(size_t base, Random& random) {
  Progress& progress = progress_[base];
  const Lead lead = progress.owed.front();
  if (!std::exchange(progress.swept_owed, true))
    if (std::optional<Source> sweep = sweep_of(lead, base, random)) return std::move(*sweep);
  progress.owed.pop_front();
  progress.swept_owed = false;
  return {base,
          lead.run->scenario,
          lead.run->reach,
          generate_plan,
          plans_at_cost(lead.run->cost * 3 / 2),
          options_.seed + next_number() - 1};
}

std::optional<Planner::Source> Planner::sweep_of(const Lead& lead, size_t base, Random& random) {
  constexpr int kTries = 3;
  const Forerunner& run = *lead.run;
  const bool small = only_small_plans(*run.scenario);
  Source source{base, run.scenario, run.reach};
  for (int i = 0; i < kTries && source.swept.empty() && !lead.moments.empty(); ++i) {
    const Time from = lead.moments[random.below(lead.moments.size())];
    source.swept = progress_[base].sweep.next_slice(run, from, plans_at_cost(run.cost),
                                                    small ? kFaultsOfSmallPlan - 1 : kMostFaultsBeforeBranch, random);
    if (small) std::erase_if(source.swept, std::not_fn(is_small_plan));
  }
  if (source.swept.empty()) return std::nullopt;
  source.plans = source.swept.size();
  source.seed = run.seed;
  return source;
}

/// A sweep or mutations. Where settings vary, a fifth of the sources change those.
Planner::Source Planner::source_after(const Lead& lead, size_t base, Random& random) {
  const Forerunner& other = *lead.run;
  Supply* const supply = supply_of(base);
  if (supply != nullptr && supply->varies() && random.below(5) == 0)
    return source_at(supply->vary({other.scenario, other.reach}, random), base);
  const bool own_scenario = bases_.empty() || supply != nullptr;
  if (random.below(4) < (own_scenario ? 3 : 1))
    if (std::optional<Source> sweep = sweep_of(lead, base, random)) return std::move(*sweep);
  Source source = own_scenario ? Source{base,
                                        other.scenario,
                                        other.reach,
                                        {},
                                        plans_at_cost(2 * other.cost),
                                        options_.seed + next_number() - 1}
                               : new_source(base, random);
  Reach reach = *source.reach;
  const Coverage& coverage = coverage_[other.scenario->system.kind().name];
  coverage.aim(reach.events, other.events);
  for (Reach& role : reach.by_role) coverage.aim(role.events, other.events);
  source.aimed = std::make_shared<Reach>(std::move(reach));
  source.draw = std::bind_front(mutate_plan, other.started_faults());
  return source;
}

/// The first plans are small: a bug that one of them finds has a short reproducer. A system with an extension orders
/// its plans itself, and a supply has plans of its own.
bool Planner::only_small_plans(const Scenario& scenario) const {
  return options_.supplies.empty() && made_ < kSmallPlans * progress_.size() &&
         search_extension_of(scenario) == nullptr;
}

DrawnPlan Planner::draw(const Source& source, Random random, const faults::FaultPlan* sibling, size_t index) {
  const bool jobs = bases_.empty();
  const bool small = only_small_plans(*source.scenario);
  const bool with_faults = options_.faults;
  DrawnPlan plan{.base = source.base,
                 .number = next_number(),
                 .load = source.reach->input,
                 .actors = source.reach->nodes.size() + source.reach->tasks.size(),
                 .faults = {},
                 .reach = source.alone ? nullptr : source.reach,
                 .sweep = source.swept.empty() ? 0 : next_number() - index * options_.shards,
                 .choices = source.choices};
  if (!source.swept.empty())
    plan.faults = source.swept[index];
  else if (with_faults)
    plan.faults =
        source.repeats && sibling == nullptr ? source.scenario->faults : source.valid_plan(random, small, sibling);
  plan.seed = source.seed.value_or(options_.seed + seed_offset(plan));
  ++made_;
  const std::string name = fmt::format("{}-{}", jobs ? "job" : bases_[source.base].name + "-plan", plan.number);
  plan.scenario = [=, source = Source{source.base, source.scenario, source.reach}, faults = plan.faults,
                   path = jobs ? "" : bases_[source.base].path]() mutable {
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

bool Planner::learn(const DrawnPlan& plan, const Scenario& scenario, const AssessedRun& run) {
  const RunResult& result = run.result;
  Coverage& coverage = coverage_[scenario.system.kind().name];
  std::vector<Time> moments = new_moments(run, coverage);
  const uint64_t fresh = coverage.add(result);
  for (const uint64_t place : result.reached)
    if (is_rare_state(place)) progress_[plan.base].forerunners.reached(place);
  Supply* const supply = supply_of(plan.base);
  if (plan.choices) supply->pairs().reached(*plan.choices);
  // Others like one that fails would fail in the same way.
  if (is_failure(result, {}) || scenario.faults.faults.empty() || !plan.reach) return fresh > 0;
  if (supply != nullptr && supply->corpus() != nullptr) supply->corpus()->offer(scenario, result.seed, result.reached);
  keep(plan, scenario, run, std::move(moments), fresh);
  return fresh > 0;
}

void Planner::keep(const DrawnPlan& plan, const Scenario& scenario, const AssessedRun& run, std::vector<Time> moments,
                   uint64_t fresh) {
  Progress& progress = progress_[plan.base];
  std::shared_ptr<const Forerunner> made;
  const auto forerunner = [&] { return made ? made : made = std::make_shared<Forerunner>(scenario, plan.reach, run); };
  if (fresh > 0 && (supply_of(plan.base) == nullptr || cost_of(run.result) <= kCostOfTurn / 2))
    progress.forerunners.add({forerunner(), std::move(moments)}, fresh);
  const Coverage& coverage = coverage_[scenario.system.kind().name];
  for (const NearMiss& miss : run.near_misses)
    if (!coverage.has_reached_rare_state(miss.place) && progress.forerunners.is_closer(miss))
      progress.forerunners.add_near_miss(forerunner(), miss);
  if (!plan.choices || plan.choices == progress.latest_owed || !deserves_turn(run.result)) return;
  // Runs with other settings have usually had its coverage, so a new scenario is swept whatever it has reached.
  if (std::vector<Time> faulty = fault_moments(run.result); !faulty.empty()) {
    progress.owed.push_back({forerunner(), std::move(faulty)});
    progress.latest_owed = plan.choices;
  }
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
}

}  // namespace wavetank::harness::search
