// The course of a suite: which runs it asks for, what an ending means, and when enough has failed.
#include "harness/suite/suite.h"

#include <stdlib.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <tuple>
#include <utility>

#include "base/ranges.h"
#include "harness/accounting.h"
#include "harness/run/common_past.h"
#include "harness/run/world/progress.h"
#include "harness/suite/folded_seeds.h"
#include "harness/suite/limited_times.h"
#include "harness/suite/pool.h"
#include "harness/suite/run_key.h"
#include "harness/suite/run_limits.h"
#include "harness/suite/seed_plan.h"
#include "harness/suite/verdict.h"
#include "harness/time_limits.h"
#include "wavetank/hash.h"

namespace wavetank::harness {
namespace {

/// Of runs of one scenario that violate the same, so many keep their timeline and depth: the parent must stay small,
/// since it forks.
constexpr size_t kWholeFailures = 3;
/// Only there, and as long as it is, so that the second environment differs from the first.
constexpr const char* kRepetition = "WAVETANK_REPETITION";

/// Gives this process another heap layout and environment than the run before it had. What it takes it keeps.
void disturb_process(uint64_t seed) {
  static std::vector<std::unique_ptr<char[]>> kept;
  Random random = Random(seed).child("another heap layout");
  const uint64_t blocks = 500 + random.below(1000);
  const size_t first = kept.size();
  for (uint64_t i = 0; i < blocks; ++i) {
    const uint64_t size = 1 + random.below(random.below(20) == 0 ? 400'000 : 2000);
    kept.push_back(std::make_unique<char[]>(size));
    // Never zero, as a fresh page would be: what is read uninitialised then differs too.
    std::fill_n(kept.back().get(), size, static_cast<char>(random.next() | 1));
  }
  for (size_t i = first; i < kept.size(); ++i)
    if (random.below(2) == 0) kept[i].reset();
  ::setenv(kRepetition, std::string(1 + random.below(3000), 'x').c_str(), 1);
}

/// One (scenario, seed) pair, from its first run to its place in the results.
struct Planned {
  size_t scenario = 0;
  uint64_t seed = 0;
  bool repeat = false;
  RunResult result;
  bool has_result = false;
  bool finished = false;
  // The reasons to keep the depth of the result.
  bool is_early_failure = false;
  bool is_slowest = false;
};

enum class Step : uint8_t { kRun, kRepeat, kExplain };

/// How a repetition differs from its run; "" if it does not.
std::string difference_between(const RunResult& run, const RunResult& repetition) {
  const auto tell = [](std::string_view what, const std::string& one, const std::string& other) {
    return fmt::format("the same seed gave {} {} in one process and {} in another", what, one, other);
  };
  if (has_no_result(repetition.outcome))
    return tell("digest", to_string(run.digest), fmt::format("no result ({})", repetition.trouble));
  if (repetition.digest != run.digest) return tell("digest", to_string(run.digest), to_string(repetition.digest));
  if (repetition.payload_digest != run.payload_digest)
    return tell("payload digest", to_string(run.payload_digest), to_string(repetition.payload_digest));
  return {};
}

/// Seeds chosen because they failed are no sample of recovery times.
ScenarioResult without_quantile_limits(ScenarioResult asked) {
  asked.limits.clear();
  return asked;
}

/// Orders runs as the headline of a report does: by the time that comes closest to its limit, or else by the recovery,
/// or else by the output gap after a fault and the p99 latency without one.
std::tuple<double, Duration, Duration> slowness_of(const ScenarioResult& scenario, const RunResult& run) {
  double share = 0;
  for (const LimitedTime& time : limited_times(scenario, run))
    share = std::max(share,
                     static_cast<double>(time.measured.ns) / static_cast<double>(std::max<int64_t>(time.limit.ns, 1)));
  if (share > 0) return {share, 0_s, 0_s};
  if (const Duration recovery = longest_recovery(run); recovery > 0_s || !run.consumer) return {0, recovery, 0_s};
  return {0, 0_s, scenario.faults.empty() ? run.consumer->latency.p99 : run.consumer->longest_gap.length};
}

/// A group finds its members by these.
bool have_distinct_names(const std::vector<Scenario>& scenarios) {
  std::set<std::pair<std::string_view, std::string_view>> names;
  return ranges::all_of(scenarios, [&](const Scenario& one) { return names.emplace(one.name, one.path).second; });
}

class Suite {
 public:
  /// `key` stands for `run_one` in the cache, as in RunRequest.
  Suite(const std::vector<Scenario>& scenarios, const SuiteOptions& options, const RunOne& run_one, std::string key,
        SuiteObserver& observer)
      : scenarios_(scenarios),
        options_(options),
        run_one_(run_one),
        key_(std::move(key)),
        observer_(observer),
        runner_(counting_runs(runner_options_of(options))) {
    plan();
  }

  SuiteResult run() {
    const Time began = wall_clock();
    RunBatch batch{.title = options_.title};
    // No new run starts once enough have failed, but those that have begun are repeated and explained.
    batch.may_start = [this](const RunRequest& request) {
      return begun_.contains({request.scenario, request.seed}) || !(enough_failed() || set_up_failed_);
    };
    batch.simulate_group = [this](const std::vector<const RunRequest*>& requests) {
      std::vector<const Scenario*> group(requests.size());
      std::ranges::transform(requests, group.begin(), &RunRequest::scenario);
      return encode(options_.run_group(group, requests.front()->seed));
    };
    interrupted_ = !runner_.run(first_requests(), batch) && runner_.interrupted();
    SuiteResult result = gather();
    result.wall_time = wall_clock() - began;
    return result;
  }

 private:
  void plan() {
    places_.resize(scenarios_.size());
    for (size_t scenario = 0; scenario < scenarios_.size(); ++scenario) {
      // With many seeds each shard has some of each scenario, and with one seed some scenarios. Automatic seeds stay in
      // one shard, because their results decide whether more follow.
      uint64_t number = scenario;
      for (const uint64_t seed : seeds_of(scenario))
        if ((is_automatic(scenario) ? number : number++) % options_.shards == options_.shard - 1) add(scenario, seed);
      const std::vector<size_t>& places = places_[scenario];
      const bool any = ranges::any_of(places, [&](size_t place) { return plan_[place].repeat; });
      if (!any && options_.check_determinism.ppb > 0 && !places.empty()) plan_[places.front()].repeat = true;
    }
  }

  void add(size_t scenario, uint64_t seed) {
    places_[scenario].push_back(plan_.size());
    Planned& planned = plan_.emplace_back();
    planned.scenario = scenario;
    planned.seed = seed;
    const uint64_t draw = mix64(seed ^ hash_name("check determinism/" + scenarios_[scenario].name));
    planned.repeat = Random::scale(draw, 1'000'000'000) < options_.check_determinism.ppb;
  }

  /// Plans the next round of automatic seeds once the previous one has ended. It invalidates references into `plan_`.
  void add_further_seeds(size_t scenario) {
    std::vector<const RunResult*> runs;
    for (const size_t place : places_[scenario]) {
      if (!plan_[place].finished) return;
      runs.push_back(&plan_[place].result);
    }
    const std::vector<RunResult>& folded = options_.seed_plans.at(scenario).folded;
    if (!folded.empty() && runs.size() < kFirstSeeds && proposal_decides(scenarios_[scenario], runs, folded)) return;
    for (const uint64_t seed : further_seeds(scenarios_[scenario], runs)) {
      add(scenario, seed);
      runner_.add(request_for(plan_.size() - 1, Step::kRun));
    }
    ranges::stable_sort(places_[scenario], {}, [this](size_t place) { return plan_[place].seed; });
  }

  /// Runs with a common past become neighbours, unless the order decides which runs are done.
  std::vector<RunRequest> first_requests() {
    pasts_.resize(scenarios_.size());
    if (options_.run_group && options_.fork && scenarios_.size() > 1)
      std::ranges::transform(scenarios_, pasts_.begin(), common_past_key);
    std::map<std::pair<Digest, uint64_t>, size_t> first_alike;
    std::vector<std::pair<size_t, size_t>> order;
    for (size_t i = 0; i < plan_.size(); ++i) {
      const std::optional<Digest>& key = pasts_[plan_[i].scenario];
      const bool moves = key && options_.max_fail == 0;
      order.emplace_back(moves ? first_alike.try_emplace({*key, plan_[i].seed}, i).first->second : i, i);
    }
    ranges::stable_sort(order);
    std::vector<RunRequest> requests;
    requests.reserve(order.size());
    for (const auto& [first, place] : order) requests.push_back(request_for(place, Step::kRun));
    return requests;
  }

  RunRequest request_for(size_t place, Step step) {
    const Planned& planned = plan_[place];
    return {.scenario = &scenarios_[planned.scenario],
            .seed = planned.seed,
            .key = planned.repeat ? "" : key_,
            .simulate = [this, place, step] { return work(plan_[place], step); },
            .finished = [this, place, step](const ChildEnding& ending) { take(place, step, ending); },
            .past = step == Step::kRun ? pasts_[planned.scenario] : std::nullopt};
  }

  /// The progress report does not count repetitions as runs.
  RunnerOptions counting_runs(RunnerOptions options) const {
    if (!options.progress) return options;
    options.progress = [this](RunnerProgress progress) {
      progress.finished = finished_;
      progress.planned = plan_.size();
      options_.progress(progress);
    };
    return options;
  }

  const std::vector<uint64_t>& seeds_of(size_t scenario) const {
    if (!options_.chosen_seeds.empty()) return options_.chosen_seeds.at(scenario);
    return options_.seed_plans.empty() ? options_.seeds : options_.seed_plans.at(scenario).seeds;
  }

  bool is_automatic(size_t scenario) const {
    return !options_.seed_plans.empty() && options_.seed_plans.at(scenario).automatic;
  }

  /// The usual failures of several jobs, whose runs are many.
  bool is_fleet() const {
    return scenarios_.front().usual_failure && scenarios_.front().path != scenarios_.back().path;
  }

  bool enough_failed() const { return options_.max_fail > 0 && failing_ >= options_.max_fail; }

  Bytes work(const Planned& planned, Step step) const {
    const Scenario& scenario = scenarios_[planned.scenario];
    if (step == Step::kExplain) return Bytes::copy_of(options_.explain_divergence(scenario, planned.seed));
    if (step == Step::kRepeat) {
      disturb_process(planned.seed);
      // A process that nobody watches does not fork, so this also compares a forked run with one from the start.
      watched_progress = nullptr;
    }
    Bytes answer = encode(run_one_(scenario, planned.seed));
    ::unsetenv(kRepetition);
    return answer;
  }

  void take(size_t place, Step step, const ChildEnding& ending) {
    Planned& planned = plan_[place];
    if (step == Step::kExplain) {
      planned.result.trouble += "\n" + (ending.answered ? std::string(ending.answer.text()) : ending.trouble);
      return finish(planned);
    }
    RunResult result = result_of(planned, ending);
    if (step == Step::kRun) {
      planned.result = std::move(result);
      planned.has_result = true;
      if (planned.repeat && !has_no_result(planned.result.outcome))
        follow_up(place, Step::kRepeat);
      else
        finish(planned);
      return;
    }
    ++repeated_;
    const std::string difference = difference_between(planned.result, result);
    if (difference.empty()) return finish(planned);
    planned.result.outcome = Outcome::kNondeterministic;
    planned.result.trouble = difference;
    planned.result.options += planned.result.options.empty() ? "" : " ";
    planned.result.options += "--check-determinism 100%";
    if (options_.explain_divergence)
      follow_up(place, Step::kExplain);
    else
      finish(planned);
  }

  void follow_up(size_t place, Step step) {
    begun_.emplace(&scenarios_[plan_[place].scenario], plan_[place].seed);
    runner_.add(request_for(place, step), true);
  }

  /// What the child sent, or what its death amounts to.
  RunResult result_of(const Planned& planned, const ChildEnding& ending) const {
    RunResult result;
    std::string trouble = ending.trouble;
    bool good = ending.answered;
    if (good) {
      Result<RunResult> decoded = decode<RunResult>(ending.answer);
      good = decoded.has_value();
      if (good) result = std::move(*decoded);
      if (!good) trouble = "the process sent a result that cannot be decoded";
    }
    if (!good) {
      result = RunResult{};
      result.outcome = ending.hung ? Outcome::kTooSlow : Outcome::kCrashed;
      result.trouble = std::move(trouble);
    }
    const Scenario& scenario = scenarios_[planned.scenario];
    if (ending.hung || ending.out_of_memory) result.trouble += cheaper_run_advice(scenario, ending.hung);
    result.scenario = scenario.name;
    result.path = scenario.path;
    result.seed = planned.seed;
    result.options = options_.run_options;
    result.anchored = options_.anchored;
    if (result.wall_time == Duration{}) result.wall_time = ending.wall_time;
    return result;
  }

  void finish(Planned& planned) {
    const Scenario& scenario = scenarios_[planned.scenario];
    const bool failing = is_failure(planned.result, scenario.expect.violated);
    planned.finished = true;
    failing_ += failing;
    set_up_failed_ |= planned.result.outcome == Outcome::kSetUpFailed;
    ++finished_;
    if (enough_failed()) runner_.cancel_groups();
    if (failing && options_.keep_failure) planned.result.reproducer = options_.keep_failure(scenario, planned.result);
    observer_.run_finished(scenario, planned.result, failing, finished_, plan_.size());
    const bool automatic = is_automatic(planned.scenario);
    if (automatic && planned.seed <= kMostUsualSeeds && !is_fleet()) {
      // These runs are few, so they stay as complete as the single run of a scenario without a time limit.
      if (scenarios_.size() > 1 && !failing) drop_timeline(planned.result);
    } else if (plan_.size() > 1) {
      const bool only_slow = planned.result.outcome == Outcome::kViolated &&
                             ranges::all_of(violated_by(planned.result, scenario.expect.violated), is_time_limit);
      planned.is_early_failure = failing;  // until keep_first() finds enough earlier ones
      if (!failing || only_slow) keep_slowest(planned, failing);
      failing ? keep_first(planned) : drop_timeline(planned.result);
    }
    if (automatic) add_further_seeds(planned.scenario);
  }

  size_t place_of(const Planned& planned) const { return static_cast<size_t>(&planned - plan_.data()); }

  /// Of failures that are alike the first by seed keep all that is known, whatever order they end in.
  void keep_first(const Planned& planned) {
    const RunResult& run = planned.result;
    std::string kind = std::string(1, static_cast<char>(run.outcome));
    for (const std::string& invariant : violated_by(run, scenarios_[planned.scenario].expect.violated))
      kind += "\n" + invariant;
    std::set<size_t>& whole = whole_failures_[{planned.scenario, kind}];
    whole.insert(place_of(planned));
    if (whole.size() <= kWholeFailures) return;
    Planned& last = plan_[whole.extract(std::prev(whole.end())).value()];
    last.is_early_failure = false;
    drop_unneeded_depth(last);
  }

  /// Reports show the slowest run, so each scenario keeps the depth of the slowest that holds and of the slowest that
  /// only exceeds a time limit. Of equals, the first counts.
  void keep_slowest(Planned& planned, bool failing) {
    planned.is_slowest = true;
    const auto [slowest, first] = slowest_.try_emplace({planned.scenario, failing}, place_of(planned));
    if (first) return;
    if (!limits_.contains(planned.scenario)) limits_.emplace(planned.scenario, asked(planned.scenario));
    const auto kept = slowness_of(limits_.at(planned.scenario), plan_[slowest->second].result);
    const auto now = slowness_of(limits_.at(planned.scenario), planned.result);
    const bool slower = now != kept ? now > kept : place_of(planned) < slowest->second;
    Planned& loser = slower ? plan_[std::exchange(slowest->second, place_of(planned))] : planned;
    loser.is_slowest = false;
    drop_unneeded_depth(loser);
  }

  /// Drops what only a run in depth shows, unless a report may show this run.
  static void drop_unneeded_depth(Planned& planned) {
    if (planned.is_early_failure || planned.is_slowest) return;
    RunResult& run = planned.result;
    drop_timeline(run);
    run.progress = {};
    run.chronicle = {};
    Details& details = run.details;
    std::erase_if(details.tables, [](const Details::Table& table) { return table.id != kLateRecordsId; });
    details = {.counters = details.counters, .tables = details.tables, .measures = details.measures};
  }

  SuiteResult gather() {
    SuiteResult suite;
    suite.settings = options_.settings;
    if (options_.shards > 1) suite.shard = fmt::format("{}/{}", options_.shard, options_.shards);
    suite.planned = plan_.size();
    suite.repeated = repeated_;
    suite.interrupted = interrupted_;
    suite.stopped_at_max_fail = finished_ < plan_.size() && !interrupted_;
    std::vector<size_t> begins;
    for (const std::vector<size_t>& places : places_) {
      begins.push_back(suite.runs.size());
      for (const size_t place : places)
        if (plan_[place].finished || plan_[place].has_result) suite.runs.push_back(std::move(plan_[place].result));
    }
    begins.push_back(suite.runs.size());
    for (size_t scenario = 0; scenario < scenarios_.size(); ++scenario) {
      std::vector<const RunResult*> runs;
      for (size_t i = begins[scenario]; i < begins[scenario + 1]; ++i) runs.push_back(&suite.runs[i]);
      const bool complete = runs.size() == places_[scenario].size();
      if (options_.shards > 1) {
        if (!places_[scenario].empty()) suite.scenarios.push_back(part_of(scenario, runs, complete));
      } else if (options_.chosen_seeds.empty())
        suite.scenarios.push_back(judge(asked(scenario), runs, complete));
      else
        suite.scenarios.push_back(judge(without_quantile_limits(asked(scenario)), runs, false));
    }
    return suite;
  }

  ScenarioResult asked(size_t scenario) const {
    const Scenario& read = scenarios_[scenario];
    ScenarioResult result = options_.asked_of ? options_.asked_of(read) : asked_of(read);
    result.automatic_seeds |= is_automatic(scenario);
    if (is_automatic(scenario) && places_[scenario].size() < kFirstSeeds)
      result.folded_runs = static_cast<uint32_t>(options_.seed_plans[scenario].folded.size());
    return result;
  }

  /// What only all runs together can say is asked, and not judged.
  ScenarioResult part_of(size_t scenario, const std::vector<const RunResult*>& runs, bool complete) const {
    ScenarioResult part = judge(without_quantile_limits(asked(scenario)), runs, false);
    part.limits = asked_of(scenarios_[scenario]).limits;
    part.complete = complete;
    return part;
  }

  const std::vector<Scenario>& scenarios_;
  const SuiteOptions& options_;
  const RunOne& run_one_;
  std::string key_;
  SuiteObserver& observer_;
  WhatIfRunner runner_;
  std::vector<Planned> plan_;
  std::vector<std::vector<size_t>> places_;               // by scenario: its runs in `plan_`
  std::vector<std::optional<Digest>> pasts_;              // by scenario, as common_past_key()
  std::set<std::pair<const Scenario*, uint64_t>> begun_;  // with their seeds: the runs that are repeated
  std::map<std::pair<size_t, bool>, size_t> slowest_;     // by scenario and failure: the place of that run
  std::map<size_t, ScenarioResult> limits_;               // asked() of the scenarios that have several runs
  std::map<std::pair<size_t, std::string>, std::set<size_t>> whole_failures_;  // by scenario and what is violated
  uint64_t finished_ = 0;
  uint64_t failing_ = 0;
  uint64_t repeated_ = 0;
  bool interrupted_ = false;
  bool set_up_failed_ = false;
};

}  // namespace

RunnerOptions runner_options_of(const SuiteOptions& options) {
  return {.jobs = options.jobs,
          .fork = options.fork,
          .watchdog = options.watchdog,
          .cpu_limit = options.cpu_limit,
          .stop = options.stop,
          .cache = options.cache,
          .progress = options.progress};
}

SuiteResult run_suite(const std::vector<Scenario>& scenarios, const SuiteOptions& options, const RunOne& run_one,
                      SuiteObserver& observer) {
  return Suite(scenarios, options, run_one, "", observer).run();
}

SuiteResult simulate_suite(const std::vector<Scenario>& scenarios, SuiteOptions options, const RunOptions& run,
                           SuiteObserver& observer) {
  options.run_group = have_distinct_names(scenarios) ? run_group_with(run) : nullptr;
  const Time began = wall_clock();
  propose_seeds(scenarios, run, options);
  SuiteResult suite = Suite(scenarios, options, run_one_with(run), key_of(run), observer).run();
  suite.wall_time = wall_clock() - began;
  return suite;
}

}  // namespace wavetank::harness
