// Where a tuning has no answer: it says so first, with what is missing, and shows no figure that was not measured.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "systems/barrier/spec.h"
#include "tests/tuning/paper_job.h"
#include "tuning/recommendation.h"

namespace wavetank::tuning {
namespace {

constexpr const char* kIntervalKey = "engine.checkpoint.interval";

Tuning tune_within(const TunePlan& plan, uint64_t runs, const std::vector<std::string>& limits = {}) {
  TuneOptions options;
  options.jobs = 2;
  options.most_runs = runs;
  options.limits = limits;
  NoObserver observer;
  return tune(plan, options, observer);
}

bool says(const std::vector<std::string>& sentences, const std::string& part) {
  return std::any_of(sentences.begin(), sentences.end(),
                     [&](const std::string& sentence) { return sentence.find(part) != std::string::npos; });
}

TEST(TuneObstacles, no_interval_is_recommended_for_a_job_that_can_never_keep_up) {
  TunePlan plan = paper_plan(kIntervalKey, {{"3s", 3}, {"12s", 12}}, {}, {"workload.rate=160k/s"});
  plan.backfill = false;
  const Tuning tuning = tune_within(plan, 1000);
  EXPECT_FALSE(tuning.recommendation.given);
  EXPECT_TRUE(tuning.recommendation.engine_lines.empty());
  ASSERT_FALSE(tuning.recommendation.words.empty());
  EXPECT_EQ(
      tuning.recommendation.words.front().find("The job cannot keep up at any checkpoint interval: the input rate is "
                                               "160,000 records/s, and the capacity without checkpoints is 7"),
      0u)
      << tuning.recommendation.words.front();
  for (const Candidate& candidate : tuning.candidates) EXPECT_TRUE(candidate.metrics.empty());
  EXPECT_LT(tuning.runs, 20u) << "nothing else is worth a world";
}

TEST(TuneObstacles, what_was_not_measured_has_no_figure) {
  const TunePlan plan = paper_plan(kIntervalKey, {{"3s", 3}, {"12s", 12}});
  // The job's capacity takes 6 worlds, and each candidate 8 before any failure.
  const Tuning tuning = tune_within(plan, 6 + 8 + 3);
  EXPECT_FALSE(tuning.recommendation.given);
  const Candidate& first = tuning.candidates[0];
  const Candidate& second = tuning.candidates[1];
  EXPECT_EQ(first.runs, 8u);
  EXPECT_NE(find_metric(first, "overhead"), nullptr);
  EXPECT_EQ(find_metric(first, "downtime"), nullptr);
  EXPECT_EQ(find_metric(first, "recovery_time.p50"), nullptr);
  EXPECT_FALSE(first.objective.measured());
  EXPECT_EQ(first.trouble, "not measured: the budget ran out before its failures were simulated");
  EXPECT_TRUE(second.metrics.empty());
  EXPECT_EQ(second.trouble, "not measured: the budget ran out before its checkpoints were simulated");
  // Those for the capacity, and 16 for each candidate and for the winner again.
  EXPECT_EQ(tuning.recommendation.words.front().find(
                "The budget ran out after 17 simulations, and comparing all candidates takes at least 54."),
            0u)
      << tuning.recommendation.words.front();
  EXPECT_TRUE(says(tuning.recommendation.words, "3s: not measured"));
}

TEST(TuneObstacles, a_budget_too_small_for_all_answers_about_some) {
  const TunePlan plan = paper_plan(kIntervalKey, {{"3s", 3}, {"6s", 6}, {"12s", 12}, {"24s", 24}});
  // The job's capacity takes 6 worlds, two candidates 16 each, and the winner as many again.
  const Tuning tuning = tune_within(plan, 6 + 3 * 16);
  EXPECT_TRUE(tuning.recommendation.given);
  for (const size_t left_out : {0, 2}) EXPECT_EQ(tuning.candidates[left_out].runs, 0u);
  for (const size_t kept : {1, 3}) EXPECT_GE(tuning.candidates[kept].runs, 16u);
  EXPECT_TRUE(says(tuning.recommendation.words, "3s, 12s: skipped to stay within the budget"));
}

TEST(TuneObstacles, a_limit_that_nothing_keeps_is_told_with_what_would_meet_it) {
  const std::vector<std::string> limits{"recovery_time.p90 < 9s"};
  const TunePlan plan = paper_plan(kIntervalKey, {{"3s", 3}, {"12s", 12}}, limits, {"workload.rate=40k/s"});
  const Tuning tuning = tune_within(plan, 1000, limits);
  EXPECT_FALSE(tuning.recommendation.given);
  const std::vector<std::string>& words = tuning.recommendation.words;
  const std::string told = fmt::format("{}", fmt::join(words, "\n"));
  EXPECT_TRUE(says(words, "No candidate meets recovery_time.p90 < 9s.")) << told;
  EXPECT_TRUE(says(words, "The closest is 3s, with")) << told;
  EXPECT_TRUE(says(words, "a downtime of")) << told;
  EXPECT_TRUE(tuning.closed_forms.applicable);
  EXPECT_EQ(tuning.sensitivity.size(), 8u) << "three costs, and the load, at two factors each";
}

TEST(TunePaste, scenario_settings_are_nested_yaml) {
  EXPECT_EQ(engine_lines({"failures.distribution=weibull(shape: 0.7)"}).back(),
            "  distribution: \"weibull(shape: 0.7)\"");
  EXPECT_EQ(
      engine_lines({"engine.transaction_timeout=41min", "engine.checkpoint.interval=25min"}),
      (std::vector<std::string>{"engine:", "  checkpoint:", "    interval: 25min", "  transaction_timeout: 41min"}));
}

TEST(TuneQuicker, keeps_the_heartbeat_timeout_above_the_pauses) {
  const auto suggested = [](const std::string& p99) {
    const TunePlan plan = paper_plan(kIntervalKey, {{"3s", 3}}, {}, {"failures.mtbf=7d", "failures.pauses.p99=" + p99});
    engine::EngineConfig engine = pipeline::engine_of(plan.base);
    engine.heartbeat = {10_s, 50_s};
    quicker_settings(plan, engine);
    return engine.heartbeat.timeout;
  };
  EXPECT_EQ(suggested("1s"), 10_s);
  EXPECT_EQ(suggested("5s"), 15_s);
  EXPECT_EQ(suggested("1min"), 50_s);
}

TEST(TuneQuicker, shortens_what_is_long_and_what_the_tuning_did_not_try) {
  const TunePlan plan = paper_plan(kIntervalKey, {{"3s", 3}, {"12s", 12}});
  engine::EngineConfig engine = pipeline::engine_of(plan.base);
  engine.heartbeat = {10_s, 50_s};
  engine.restart.initial = 1_s;
  engine.restart.max = 60_s;
  engine.restart.multiplier_percent = 150;
  engine::EngineConfig quick = engine;
  EXPECT_EQ(quicker_settings(plan, quick),
            (std::vector<std::string>{"engine.heartbeat.interval=2s", "engine.heartbeat.timeout=10s",
                                      "engine.restart.max=10s"}));
  EXPECT_EQ(quick.heartbeat.timeout, 10_s);
  EXPECT_TRUE(quicker_settings(plan, quick).empty()) << "it is quick already";
  engine.restart.strategy = "fixed";
  quick = engine;
  EXPECT_EQ(quicker_settings(plan, quick),
            (std::vector<std::string>{"engine.heartbeat.interval=2s", "engine.heartbeat.timeout=10s"}));
  engine.restart.strategy = "exponential";
  const TunePlan heartbeats = paper_plan("engine.heartbeat.timeout", {{"5s", 5}, {"50s", 50}});
  EXPECT_EQ(quicker_settings(heartbeats, engine), std::vector<std::string>{"engine.restart.max=10s"});
}

}  // namespace
}  // namespace wavetank::tuning
