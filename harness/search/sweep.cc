// The course of a sweep: places from a calm run, a scenario for each, and their results gathered by kind.
#include "harness/search/sweep.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <memory>

#include "base/ranges.h"
#include "harness/reader/reader.h"
#include "harness/reader/roster.h"
#include "harness/run/common_past.h"
#include "harness/run/trace/engine_steps.h"
#include "harness/search/explore.h"
#include "harness/search/failure_causes.h"
#include "harness/search/places.h"
#include "harness/suite/verdict.h"
#include "harness/sweep_row.h"

namespace wavetank::harness::search {
namespace {

/// One fault at one place.
struct Strike {
  size_t place = 0;
  size_t fault = 0;
};

/// "kill 1s"; without a time where the fault is over at once.
std::string name_of(const SweptFault& fault) {
  const bool momentary = faults::find_fault_kind(fault.kind)->lasting_key.empty();
  return momentary ? fault.kind : fault.kind + " " + to_string(fault.lasting);
}

/// As scenarios are called: small letters, digits and dashes.
std::string as_name(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return c == '.' || c == ' ' || c == '_'; }, '-');
  return text;
}

/// Only a node with child processes can lose one.
bool applies_to(const SweptFault& fault, const faults::Roster& roster, const std::string& node) {
  return fault.kind != "kill_child" || ranges::any_of(roster.nodes, [&](const NodePlace& each) {
           return each.name == node && roster.role_of(each.id).child_processes;
         });
}

faults::Fault fault_at(const Place& place, const SweptFault& fault) {
  const faults::FaultKind& kind = *faults::find_fault_kind(fault.kind);
  faults::Fault made;
  made.id = "F1";
  made.kind = fault.kind;
  made.trigger = place.trigger;
  made.arguments = {{std::string(kind.scalar_key), {place.node}}};
  if (!kind.lasting_key.empty()) made.lasting = fault.lasting;
  made.must_touch = false;
  return made;
}

class Sweeping {
 public:
  Sweeping(const Scenario& base, const SweepOptions& options, PlacesOfRun places)
      : base_(base), options_(options), places_(std::move(places)) {
    const faults::Roster roster = roster_of(base);
    for (size_t place = 0; place < places_.places.size(); ++place)
      for (size_t fault = 0; fault < options.faults.size(); ++fault)
        if (applies_to(options.faults[fault], roster, places_.places[place].node)) strikes_.push_back({place, fault});
  }

  /// The scenario that a strike belongs to while it holds, "smoke-kill-1s-at-task-running".
  std::string name_of(const Strike& strike) const {
    return fmt::format("{}-{}-at-{}", base_.name, as_name(search::name_of(options_.faults[strike.fault])),
                       as_name(kind_of(places_.places[strike.place])));
  }

  std::vector<Scenario> scenarios() const {
    std::vector<Scenario> all;
    for (const Strike& strike : strikes_) {
      const Place& place = places_.places[strike.place];
      faults::FaultPlan plan;
      plan.faults.push_back(fault_at(place, options_.faults[strike.fault]));
      Scenario scenario = with_plan(base_, plan, fmt::format("{}-{}", name_of(strike), place.trigger.nth));
      scenario.summary = fmt::format("One fault at one crash point of {}.", base_.name);
      all.push_back(std::move(scenario));
    }
    return all;
  }

  /// `done` has the runs of `scenarios`, of which those that were not done are missing.
  Swept gather(std::vector<Scenario> scenarios, SuiteResult done) {
    Swept swept;
    SuiteResult& suite = swept.suite;
    suite.planned = done.planned;
    suite.interrupted = done.interrupted;
    suite.stopped_at_max_fail = done.stopped_at_max_fail;
    suite.wall_time = done.wall_time;
    start_table();
    std::map<std::string, std::vector<RunResult>> held;
    size_t next = 0;
    for (RunResult& run : done.runs) {
      while (scenarios[next].name != run.scenario) ++next;
      const Strike& strike = strikes_[next];
      const bool failing = is_failure(run, {});
      count(strike, run, failing);
      if (!failing) {
        run.scenario = name_of(strike);
        held[run.scenario].push_back(std::move(run));
        continue;
      }
      if (!run.reproducer.empty()) run.path = scenarios[next].path = run.reproducer;
      add(suite, scenarios[next], {std::move(run)});
      swept.failed.push_back(std::move(scenarios[next]));
    }
    for (auto& [name, runs] : held) add(suite, with_plan(base_, {}, name), std::move(runs));
    table_.causes = failure_causes(suite.runs);
    suite.sweep = std::move(table_);
    return swept;
  }

 private:
  void start_table() {
    table_.seed = options_.seed;
    table_.after_healing = places_.after_healing;
    for (const SweptFault& fault : options_.faults) table_.faults.push_back(search::name_of(fault));
    std::map<std::string, uint64_t> places;
    for (const Place& place : places_.places) ++places[kind_of(place)];
    const auto add_row = [&](const std::string& kind) {
      if (!places.contains(kind) || rows_.contains(kind)) return;
      rows_[kind] = table_.rows.size();
      table_.rows.push_back({kind, places[kind], std::vector<SweptPlaces>(options_.faults.size())});
    };
    for (const std::string& kind : all_kinds_of_events(base_.system.kind().vocabulary)) add_row(kind);
    for (const auto& [kind, count] : places) add_row(kind);
  }

  void count(const Strike& strike, const RunResult& run, bool failing) {
    SweptPlaces& cell = table_.rows[rows_.at(kind_of(places_.places[strike.place]))].faults[strike.fault];
    ++cell.runs;
    cell.failing += failing;
    cell.by_setting += explained_violation(run) != nullptr;
    cell.slowest_recovery = std::max(cell.slowest_recovery, longest_recovery(run));
  }

  static void add(SuiteResult& suite, const Scenario& scenario, std::vector<RunResult> runs) {
    std::vector<const RunResult*> judged;
    for (const RunResult& run : runs) judged.push_back(&run);
    suite.scenarios.push_back(judge_searched(scenario, judged));
    std::ranges::move(runs, std::back_inserter(suite.runs));
  }

  const Scenario& base_;
  const SweepOptions& options_;
  PlacesOfRun places_;
  std::vector<Strike> strikes_;
  Sweep table_;
  std::map<std::string, size_t> rows_;
};

/// As run_group().
RunResult run_strikes(const RunOptions& options, const std::vector<std::string>& accepted_settings,
                      const std::vector<const Scenario*>& scenarios, uint64_t seed) {
  RunResult result = run_group(scenarios, seed, options).result;
  waive_relaxed(**ranges::find(scenarios, result.scenario, &Scenario::name), result);
  accept_violations(accepted_settings, result);
  // There may be thousands, and of those that hold only what is counted is kept.
  if (is_failure(result, {})) return result;
  drop_timeline(result);
  result.progress = {};
  result.chronicle = {};
  result.details = {.counters = result.details.counters};
  return result;
}

/// "" or what is wrong with a fault.
std::string complaint_about(const Scenario& base, const SweptFault& fault) {
  if (!faults::find_fault_kind(fault.kind)) {
    std::vector<std::string> kinds;
    for (const faults::FaultKind& kind : faults::fault_kinds()) kinds.emplace_back(kind.name);
    return fmt::format("unknown fault '{}'; expected one of {}", fault.kind, fmt::join(kinds, ", "));
  }
  const faults::Roster roster = roster_of(base);
  const auto target =
      ranges::find_if(roster.nodes, [&](const NodePlace& node) { return applies_to(fault, roster, node.name); });
  const Place anywhere{{.at = 1_s}, target == roster.nodes.end() ? roster.nodes.front().name : target->name};
  const Scenario tried = with_plan(base, {{fault_at(anywhere, fault)}}, base.name);
  const ReadResult read = read_back(tried);
  return read.problems.empty() ? std::string() : fmt::format("{}: {}", fault.kind, read.problems.front().message);
}

}  // namespace

Swept sweep(const Scenario& base, const SweepOptions& options, const RunOptions& run_options, SuiteObserver& observer) {
  Swept swept;
  for (const SweptFault& fault : options.faults)
    if (swept.complaint = complaint_about(base, fault); !swept.complaint.empty()) return swept;
  const Scenario calm = with_plan(base, {}, base.name);
  Result<PlacesOfRun> places = places_of(calm, options.seed, options.places, options.watchdog);
  if (!places) {
    swept.complaint = "the fault-free run failed: " + places.error().message;
    return swept;
  }
  if (places->places.empty()) {
    swept.complaint = "no crash point matches --at before the input ends";
    return swept;
  }
  const faults::Roster roster = roster_of(base);
  std::erase_if(places->places, [&](const Place& place) {
    return ranges::none_of(options.faults,
                           [&](const SweptFault& fault) { return applies_to(fault, roster, place.node); });
  });
  if (places->places.empty()) {
    swept.complaint = "kill_child: no crash point that matches --at is on a node with child processes";
    return swept;
  }
  RunOptions each = run_options;
  each.undisturbed = std::make_shared<FaultFreeRun>(
      FaultFreeRun{.exists = true, .progress = std::move(places->undisturbed), .output = places->output});
  SuiteOptions suite;
  suite.seeds = {options.seed};
  suite.jobs = options.jobs;
  suite.max_fail = options.most_failing;
  suite.cpu_limit = options.watchdog;
  suite.stop = options.stop;
  suite.keep_failure = options.keep_failure;
  suite.progress = [&](const RunnerProgress& progress) { observer.tick(progress); };
  if (!each.from_start) suite.run_group = std::bind_front(run_strikes, each, options.accepted_settings);
  const RunOne run_one = [&](const Scenario& scenario, uint64_t seed) {
    return run_strikes(each, options.accepted_settings, {&scenario}, seed);
  };
  Sweeping sweeping(base, options, std::move(*places));
  std::vector<Scenario> scenarios = sweeping.scenarios();
  SuiteResult done = run_suite(scenarios, suite, run_one, observer);
  return sweeping.gather(std::move(scenarios), std::move(done));
}

}  // namespace wavetank::harness::search
