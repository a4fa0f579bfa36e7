// The course of an exploration: batches of plans, made from what the batches before have brought.
#include "harness/search/explore.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "base/check.h"
#include "base/ranges.h"
#include "harness/run/common_past.h"
#include "harness/search/failure_causes.h"
#include "harness/search/planner.h"
#include "harness/search/result_spool.h"
#include "harness/search/search_extension.h"
#include "harness/search/supply.h"
#include "harness/suite/recovery_sample.h"
#include "harness/suite/run_queue.h"
#include "harness/suite/verdict.h"
#include "wavetank/system.h"

namespace wavetank::harness::search {
namespace {

constexpr Duration kTick = 200_ms;

/// Stands for all generated jobs that held.
Scenario generated_jobs(const ExploreOptions& options) {
  CHECK(options.generate != nullptr, "explore needs a scenario or a generator");
  const Scenario first = options.generate(options.seed);
  Scenario all(first.system.kind());
  all.name = "jobs";
  all.summary = "Randomly generated jobs.";
  return all;
}

/// What a plan's process answers: an AssessedRun whose result is encoded.
struct PlanAnswer {
  Bytes result;
  std::vector<EventOccurrence> reached_at;
  std::vector<NearMiss> near_misses;
  std::vector<ProtocolStep> steps;
};
BOOST_DESCRIBE_STRUCT(PlanAnswer, (), (result, reached_at, near_misses, steps))

/// The passing runs of one base.
struct PassingRuns {
  ResultSpool kept;
  uint64_t count = 0;
  ScenarioResult omitted;  ///< the counts of those that are not kept
  RecoverySample recoveries;
};

/// One plan, and what came of it.
struct Plan {
  DrawnPlan drawn;
  std::optional<Scenario> scenario = {};  ///< with its faults; made when it is about to run
  std::optional<Digest> past = {};        ///< as common_past_key()
  std::optional<AssessedRun> run = {};
  size_t group = 0;  ///< the number, from 1, of the process that runs it or is to; 0: none

  Plan& made() {
    if (scenario) return *this;
    scenario = drawn.scenario();
    past = common_past_key(*scenario);
    return *this;
  }

  void end(ChildEnding ending) {
    Result<PlanAnswer> decoded = decode<PlanAnswer>(ending.answer);
    if (decoded) ending.answer = decoded->result;
    PlanAnswer answer = decoded ? std::move(*decoded) : PlanAnswer();
    run = {result_of(ending), std::move(answer.reached_at), std::move(answer.near_misses), std::move(answer.steps)};
    run->result.seed = drawn.seed;
  }
};

/// The plan that each process is running now.
std::vector<const Plan*> running_plans(const std::vector<Plan>& batch) {
  std::vector<const Plan*> running;
  for (const Plan& plan : batch)
    if (plan.group != 0 && ranges::count(running, plan.group, &Plan::group) == 0) running.push_back(&plan);
  return running;
}

class Exploring {
 public:
  Exploring(const std::vector<Scenario>& bases, const ExploreOptions& options, const RunOne& run_one,
            SuiteObserver& observer)
      : bases_(bases),
        options_(options),
        run_one_(run_one),
        observer_(observer),
        began_(wall_clock()),
        planner_(bases, options) {
    if (bases.empty()) bases_ = {generated_jobs(options)};
    held_ = std::vector<PassingRuns>(bases_.size());
  }

  Explored run() {
    const uint64_t most = options_.trials.most_runs;
    while (may_start()) {
      std::vector<Plan> batch;
      for (DrawnPlan& drawn : planner_.next_batch(most > 0 ? most - done_ : std::numeric_limits<uint64_t>::max()))
        batch.push_back({std::move(drawn)});
      run_batch(batch);
    }
    return results();
  }

 private:
  bool interrupted() const { return options_.trials.stop && *options_.trials.stop; }
  bool enough_failed() const { return failing_ >= options_.most_failing; }
  bool may_start() const {
    if (interrupted() || enough_failed()) return false;
    const uint64_t most = options_.trials.most_runs;
    return most > 0 ? done_ < most : wall_clock() - began_ < options_.trials.budget;
  }

  /// Results are taken in the order of `batch`, so that they do not depend on the number of jobs. When the budget ends,
  /// the running plans still finish, because one of them may hang.
  void run_batch(std::vector<Plan>& batch) {
    const uint32_t jobs = std::max(options_.trials.jobs, 1u);
    ProcessPool pool({jobs, options_.trials.watchdog});
    RunQueue queue(jobs, [&](uint64_t i) {
      return RunPast{options_.run_group ? batch[i].made().past : std::nullopt, batch[i].drawn.seed};
    });
    for (size_t i = 0; i < batch.size(); ++i) queue.push_back(i);
    size_t taken = 0;
    std::vector<const Plan*> last_running;
    while (!interrupted() && !enough_failed()) {
      while (!queue.empty() && !pool.full() && may_start()) start(pool, batch, queue.take());
      if (pool.idle()) break;
      if (may_start() || last_running.empty()) last_running = running_plans(batch);
      std::vector<ChildEnding> endings = pool.wait(kTick);
      for (const ChildEnding& ending : endings) batch[ending.token].group = 0;
      for (ChildEnding& ending : queue.requeue_skipped(std::move(endings))) {
        Plan& plan = batch[ending.token];
        plan.end(std::move(ending));
      }
      for (; taken < batch.size() && batch[taken].run && !enough_failed(); ++taken) take(batch[taken]);
      if (!may_start() && ranges::all_of(last_running, [](const Plan* plan) { return plan->group == 0; }))
        pool.kill_groups();
      observer_.tick({.finished = done_, .planned = options_.trials.most_runs});
    }
    // The end of the budget or an interruption may leave gaps.
    for (; taken < batch.size() && !enough_failed(); ++taken)
      if (batch[taken].run) take(batch[taken]);
  }

  void start(ProcessPool& pool, std::vector<Plan>& batch, const std::vector<uint64_t>& tokens) {
    std::vector<const Scenario*> group;
    ++groups_;
    for (const uint64_t token : tokens) {
      batch[token].group = groups_;
      group.push_back(&*batch[token].made().scenario);
    }
    const uint64_t seed = batch[tokens.front()].drawn.seed;
    pool.start_group(tokens, [&] {
      const AssessedRun run =
          options_.run_group ? options_.run_group(group, seed) : AssessedRun{run_one_(*group.front(), seed), {}};
      return encode(PlanAnswer{encode(run.result), run.reached_at, run.near_misses, run.steps});
    });
  }

  void take(Plan& plan) {
    const size_t base = plan.drawn.base;
    Scenario& scenario = *plan.scenario;
    RunResult& run = plan.run->result;
    if (explained_violation(run) != nullptr) {
      const bool generated = !options_.supplies.empty() && options_.supplies[base]->generated(scenario);
      accept_violations(generated || generates_jobs_ ? std::vector<std::string>{"*"} : options_.accepted_settings, run);
    }
    if (planner_.learn(plan.drawn, scenario, *plan.run)) {
      exploration_.last_new = done_ * options_.shards + options_.shard;
      ++exploration_.kept;
    }
    ++done_;
    waive_relaxed(scenario, run);
    run.event_kinds.clear();
    run.reached.clear();
    const bool failing = is_failure(run, scenario.expect.violated);
    run.scenario = failing ? scenario.name : bases_[base].name;
    run.path = scenario.path;
    if (failing) {
      ++failing_;
      if (options_.keep_failure) run.reproducer = options_.keep_failure(scenario, run);
      if (!run.reproducer.empty()) run.path = scenario.path = run.reproducer;
      observer_.run_finished(scenario, run, true, done_, options_.trials.most_runs);
      failed_.emplace(plan.drawn.number, std::pair(std::move(scenario), std::move(run)));
      return;
    }
    observer_.run_finished(scenario, run, false, done_, options_.trials.most_runs);
    // Of what holds, only what is counted is kept: there may be thousands.
    drop_timeline(run);
    run.progress = {};
    run.chronicle = {};
    run.details = {.counters = run.details.counters};
    if (options_.command_of) run.command = options_.command_of(scenario);
    add_passing(run, held_[base]);
    const Duration recovery = longest_recovery(run);
    if (!worst_ || recovery > worst_->recovery) worst_ = WorstPlan{std::move(scenario), std::move(run), recovery};
  }

  void add_passing(const RunResult& run, PassingRuns& runs) {
    add_causes(run, exploration_.causes);
    const bool kept = runs.count++ <= (options_.most_kept - 1) / bases_.size();
    runs.recoveries.add(run, !kept);
    if (kept) return runs.kept.add(run);
    add_passing_runs(judge(ScenarioResult{.searched = true}, {&run}, false), runs.omitted);
    if (options_.omit_run) options_.omit_run(run);
  }

  Explored results() {
    Explored explored;
    explored.worst = std::move(worst_);
    SuiteResult& suite = explored.suite;
    suite.wall_time = wall_clock() - began_;
    suite.interrupted = interrupted();
    suite.planned = done_;
    exploration_.seed = options_.seed;
    exploration_.plans = done_;
    planner_.describe(bases_, exploration_);
    suite.exploration = exploration_;
    if (options_.shards > 1) suite.shard = fmt::format("{}/{}", options_.shard, options_.shards);
    for (size_t i = 0; i < bases_.size(); ++i) {
      if (held_[i].count == 0) continue;
      add(suite, with_plan(bases_[i], {}, bases_[i].name), held_[i].kept.take());
      add_passing_runs(held_[i].omitted, suite.scenarios.back());
      suite.scenarios.back().recovery = held_[i].recoveries.statistics();
    }
    for (auto& [number, failure] : failed_) {
      auto& [scenario, run] = failure;
      add_causes(run, suite.exploration->causes);
      add(suite, scenario, {std::move(run)});
      explored.failed.push_back(std::move(scenario));
    }
    return explored;
  }

  /// A scenario with its runs, judged.
  static void add(SuiteResult& suite, const Scenario& scenario, std::vector<RunResult> runs) {
    std::vector<const RunResult*> judged;
    for (const RunResult& run : runs) judged.push_back(&run);
    suite.scenarios.push_back(judge_searched(scenario, judged));
    // The question is what faults do. Late records are the jobs' own affair, and jobs by chance have many.
    suite.scenarios.back().late_expected = true;
    for (RunResult& run : runs) suite.runs.push_back(std::move(run));
  }

  std::vector<Scenario> bases_;
  bool generates_jobs_ = bases_.empty();
  const ExploreOptions& options_;
  const RunOne& run_one_;
  SuiteObserver& observer_;
  Time began_;
  Planner planner_;
  std::vector<PassingRuns> held_;                              // by base
  std::map<uint64_t, std::pair<Scenario, RunResult>> failed_;  // by plan number, since cheap plans run first
  std::optional<WorstPlan> worst_;
  Exploration exploration_;
  size_t groups_ = 0;
  uint64_t done_ = 0;
  uint64_t failing_ = 0;
};

}  // namespace

Scenario with_plan(const Scenario& base, const faults::FaultPlan& plan, const std::string& name) {
  Scenario scenario = base;
  scenario.name = name;
  if (!plan.faults.empty()) scenario.summary = fmt::format("A random fault plan for {}.", base.name);
  scenario.faults = plan;
  scenario.failures = {};
  scenario.reproduces = {};
  scenario.expect.recovery_time = {};
  scenario.expect.violated.clear();
  scenario.expect.accounting = {};
  if (auto* const extension = dynamic_cast<RelaxExtension*>(scenario.system.get())) extension->relax(scenario);
  return scenario;
}

void waive_relaxed(const Scenario& planned, RunResult& run) {
  if (const SearchExtension* const extension = search_extension_of(planned)) extension->waive_relaxed(planned, run);
}

Explored explore(const std::vector<Scenario>& bases, const ExploreOptions& options, const RunOne& run_one,
                 SuiteObserver& observer) {
  return Exploring(bases, options, run_one, observer).run();
}

}  // namespace wavetank::harness::search
