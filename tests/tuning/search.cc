// Who is measured on, who is recommended, and what is said of it, where a choice must keep limits.
#include "tuning/search.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "systems/barrier/spec.h"
#include "tests/tuning/paper_job.h"
#include "tuning/recommendation.h"

namespace wavetank::tuning {
namespace {

constexpr const char* kInterval = "engine.checkpoint.interval";

/// To show that 90 % of all recoveries are below something takes so many, none of them above.
constexpr uint64_t kEpisodesOfP90 = 29;

struct Searched {
  std::vector<Candidate> candidates;
  std::optional<size_t> best;
};

TuneOptions options_with(uint64_t most_runs) {
  TuneOptions options;
  options.jobs = 2;
  options.most_runs = most_runs;
  return options;
}

Searched search(const TunePlan& plan) {
  const TuneOptions options = options_with(1000);
  NoObserver observer;
  Laboratory laboratory(options, observer);
  Search search(plan, options, laboratory);
  search.run();
  return {search.results(), search.best()};
}

TEST(TuneSearch, the_best_goes_through_as_many_failures_as_its_limit_needs_and_the_others_do_not) {
  const Searched found =
      search(paper_plan(kInterval, {{"3s", 3}, {"12s", 12}, {"48s", 48}}, {"recovery_time.p90 < 10min"}));
  ASSERT_TRUE(found.best);
  const Candidate& best = found.candidates[*found.best];
  EXPECT_EQ(best.values.front(), "12s");
  EXPECT_EQ(best.limits.front().kind, LimitCheck::Kind::kMet);
  EXPECT_GE(best.failures, kEpisodesOfP90);
  EXPECT_LT(found.candidates[0].failures, kEpisodesOfP90);
}

/// A quarter of the recoveries of the best interval take longer: 16 failures do not show it, 32 do.
TEST(TuneSearch, when_the_best_breaks_its_limit_the_next_one_has_not_been_dropped_for_it) {
  const Searched found =
      search(paper_plan(kInterval, {{"3s", 3}, {"6s", 6}, {"12s", 12}}, {"recovery_time.p90 < 14s"}));
  ASSERT_TRUE(found.best);
  EXPECT_EQ(found.candidates[2].fate, Candidate::Fate::kUnfit);
  EXPECT_EQ(found.candidates[2].limits.front().kind, LimitCheck::Kind::kBroken);
  EXPECT_GT(found.candidates[2].failures, 16u);
  EXPECT_EQ(found.candidates[*found.best].values.front(), "6s");
  EXPECT_EQ(found.candidates[*found.best].limits.front().kind, LimitCheck::Kind::kMet);
}

TEST(TuneSearch, a_winner_that_breaks_its_limit_when_it_is_measured_again_gives_way_to_the_next) {
  const TunePlan plan = paper_plan(kInterval, {{"3s", 3}, {"6s", 6}, {"12s", 12}}, {"recovery_time.p90 < 10min"});
  const TuneOptions options = options_with(1000);
  NoObserver observer;
  Laboratory laboratory(options, observer);
  Search search(plan, options, laboratory);
  search.run();
  ASSERT_EQ(search.best(), 2u);
  search.exclude(2, {{"recovery_time.p90 < 10min", LimitCheck::Kind::kBroken, "as told"}});
  ASSERT_EQ(search.best(), 1u);
  const std::vector<Candidate> candidates = search.results();
  EXPECT_EQ(candidates[2].fate, Candidate::Fate::kUnfit);
  EXPECT_EQ(candidates[2].limits.front().reason, "as told");
  EXPECT_EQ(candidates[1].limits.front().kind, LimitCheck::Kind::kMet);
  EXPECT_GE(candidates[1].failures, kEpisodesOfP90) << "its own limit was decided, too";
}

TEST(TuneSearch, what_is_undecided_when_the_budget_ends_is_said_with_what_would_decide_it) {
  TunePlan plan = paper_plan(kInterval, {{"3s", 3}, {"12s", 12}}, {"recovery_time.p90 < 10min"});
  pipeline::engine_of(plan.base).checkpoint.interval = 3_s;
  TuneOptions options = options_with(70);  // 22 for worlds without failures, 16 for 8 failures of both, …
  options.limits = {"recovery_time.p90 < 10min"};
  NoObserver observer;
  const Tuning tuning = tune(plan, options, observer);
  ASSERT_TRUE(tuning.recommendation.given);
  ASSERT_EQ(tuning.recommendation.fresh.limits.size(), 1u);
  const LimitCheck& limit = tuning.recommendation.fresh.limits.front();
  EXPECT_EQ(limit.kind, LimitCheck::Kind::kUndecided);
  EXPECT_EQ(limit.needed, kEpisodesOfP90);
  const auto& words = tuning.recommendation.words;
  EXPECT_TRUE(std::any_of(words.begin(), words.end(), [&](const std::string& sentence) {
    return sentence.find("recovery_time.p90 < 10min is undecided") == 0 &&
           sentence.find("it needs at least 29 failures") != std::string::npos;
  })) << fmt::format("{}", fmt::join(words, "\n"));
  EXPECT_TRUE(std::ranges::any_of(words, [](const std::string& sentence) {
    return sentence.starts_with("Current interval (3s): ");
  })) << fmt::format("{}", fmt::join(words, "\n"));
}

/// More failures would not narrow down what has nothing to do with them.
TEST(TuneSearch, a_limit_that_failures_do_not_decide_does_not_call_for_more_of_them) {
  const Searched open = search(paper_plan(kInterval, {{"3s", 3}, {"12s", 12}}));
  ASSERT_TRUE(open.best);
  const double overhead = find_metric(open.candidates[1], "overhead")->estimate.value;
  const Searched found =
      search(paper_plan(kInterval, {{"3s", 3}, {"12s", 12}}, {fmt::format("overhead < {:.12f}", overhead)}));
  ASSERT_TRUE(found.best);
  const Candidate& best = found.candidates[*found.best];
  EXPECT_EQ(best.limits.front().kind, LimitCheck::Kind::kUndecided);
  EXPECT_EQ(best.limits.front().needed, 0u);
  EXPECT_LE(best.failures, 80u);
}

Estimate within(double value, double half) { return {value, value - half, value + half}; }

TEST(TuneSample, what_makes_an_interval_wide_is_sampled_until_it_does_not_hold_zero) {
  const SampleSize have{4, 16};
  const std::optional<SampleSize> by_seeds = enough(have, {within(2, 3), within(2, 0.1)});
  ASSERT_TRUE(by_seeds);
  EXPECT_GT(by_seeds->seeds, have.seeds);
  EXPECT_EQ(by_seeds->cycles, have.cycles);
  const std::optional<SampleSize> by_failures = enough(have, {within(-2, 4), within(-2, 4)});
  ASSERT_TRUE(by_failures);
  EXPECT_EQ(by_failures->seeds, have.seeds);
  EXPECT_EQ(by_failures->cycles, 4 * have.cycles);
  EXPECT_FALSE(enough(have, {within(0.001, 3), within(0.001, 2)})) << "too close to be worth it";
}

TEST(TuneSearch, a_limit_that_seeds_decide_gets_seeds_and_not_failures) {
  const std::vector<std::pair<std::string, double>> intervals{{"3s", 3}, {"12s", 12}};
  const Searched open = search(paper_plan(kInterval, intervals));
  ASSERT_EQ(open.best, 1u);
  const Estimate overhead = find_metric(open.candidates[1], "overhead")->estimate;
  const double near = overhead.value + 0.7 * (overhead.high - overhead.value);
  const Searched found = search(paper_plan(kInterval, intervals, {fmt::format("overhead < {:.12f}", near)}));
  ASSERT_EQ(found.best, 1u);
  EXPECT_EQ(found.candidates[1].failures, open.candidates[1].failures);
  EXPECT_GT(found.candidates[1].runs, open.candidates[1].runs);
}

/// A failure a month: a restart that is seven seconds longer costs no capacity that anybody would notice.
TEST(TuneSearch, of_settings_that_lose_as_little_the_one_that_recovers_first_is_chosen) {
  const TunePlan plan = paper_plan("engine.restart.initial", {{"8s", 8}, {"1s", 1}}, {}, {"failures.mtbf=30d"});
  NoObserver observer;
  const Tuning tuning = tune(plan, options_with(1000), observer);
  ASSERT_TRUE(tuning.recommendation.given);
  EXPECT_EQ(tuning.recommendation.candidate, 1u);
  EXPECT_TRUE(tuning.recommendation.separated);
  EXPECT_TRUE(tuning.candidates[0].indistinguishable);
  EXPECT_TRUE(
      std::ranges::count(tuning.recommendation.words, "About the same lost capacity, but more time in recovery: 8s."))
      << fmt::format("{}", fmt::join(tuning.recommendation.words, "\n"));
}

/// The job measured at 40,000 records a second, asked about 50,000; and the same job at that load.
TEST(TuneLoad, what_is_foretold_of_a_higher_load_is_what_is_simulated_at_it) {
  const auto searched = [](const char* rate, double factor) {
    const TunePlan plan =
        paper_plan(kInterval, {{"12s", 12}}, {}, {"failures.mtbf=1h", std::string("workload.rate=") + rate});
    const TuneOptions options = options_with(1000);
    NoObserver observer;
    Laboratory laboratory(options, observer);
    Search search(plan, options, laboratory);
    search.run();
    const Contender& only = search.contenders().front();
    const Values values = only.figures({.capacity = 1 / factor}).values();
    return std::pair(values, load_words(plan, only));
  };
  const auto [foretold, words] = searched("40k/s", 1.25);
  const auto [simulated, later] = searched("50k/s", 1);
  for (const char* name : {"recovery_time.mean", "utilisation", "capacity_lost"}) {
    const double then = simulated[metric_place(name)];
    EXPECT_NEAR(foretold[metric_place(name)], then, 0.05 * then) << name;
  }
  ASSERT_EQ(words.size(), 1u);
  const std::string median = in_words(Unit::kSeconds, foretold[metric_place("recovery_time.p50")]);
  EXPECT_NE(words[0].find("the median recovery takes " + median + " at 25 % more load and "), std::string::npos)
      << words[0];
  EXPECT_TRUE(later.back().starts_with("Estimated headroom: the job keeps up with at most ")) << later.back();
}

}  // namespace
}  // namespace wavetank::tuning
