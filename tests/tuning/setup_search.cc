// The search of `tune --size` against a job whose figures are formulas.
#include "tuning/sizing/setup_search.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace wavetank::tuning {
namespace {

struct FormulaJob {
  double busy_tasks = 2.2;  ///< tasks that the input keeps busy
  double node_back = 30;    ///< seconds that a cluster without a spare worker waits
  double checkpoint = 0.3;  ///< seconds
  double latency_limit = 5;
  double recovery_limit = 90;
  uint32_t useful_parallelism = 1000;  ///< in one copy

  SetupScore score(const ClusterSetup& setup) const {
    const double load = busy_tasks / (std::min(setup.size.parallelism, useful_parallelism) * setup.size.copies);
    if (load >= 1) return {SetupScore::kOverloaded, load - 1};
    const double interval = static_cast<double>(setup.interval.ns) / 1e9;
    const double cycle = std::max(interval, checkpoint / (setup.mode == CheckpointMode::kConcurrent ? 3 : 1));
    const double latency = (cycle + checkpoint) / latency_limit - 1;
    const bool slow = checkpoint > interval / 2;
    if (latency >= 0) return {SetupScore::kMissedFaultFree, latency, slow};
    const double down = (setup.fast_heartbeats ? 5 : 20) + (setup.size.spares == 0 ? node_back : 0);
    const double excess = std::max(latency, (down + cycle * load) / (1 - load) / recovery_limit - 1);
    return {excess < 0 ? SetupScore::kMet : SetupScore::kMissed, excess, slow};
  }
};

SetupSpace formula_space() {
  return {{{1, 4, 0}, 15_s},
          {1, 2, 4, 6, 8, 10, 12, 14, 16, 20, 24, 28, 32},
          {500_ms, 1_s, 2_s, 4_s, 8_s, 15_s, 30_s},
          2,
          4};
}

SetupSearch searched(const FormulaJob& job) {
  SetupSearch search(formula_space(), [job](const ClusterSetup& setup) { return job.score(setup); });
  EXPECT_TRUE(search.run());
  return search;
}

uint32_t cheapest_single_copy(const FormulaJob& job) {
  const SetupSpace space = formula_space();
  uint32_t least = UINT32_MAX;
  for (const uint32_t parallelism : space.parallelisms)
    for (uint32_t spares = 0; spares < 3; ++spares)
      for (const Duration interval : space.intervals)
        if (job.score({{1, parallelism, spares}, interval, CheckpointMode::kAligned, true}).met())
          least = std::min(least, space.cost({1, parallelism, spares}));
  return least;
}

TEST(SetupSearch, finds_the_cost_that_trying_everything_finds_with_few_setups) {
  for (const double busy_tasks : {0.2, 1.8, 3.5, 7.0, 15.0})
    for (const double node_back : {3.0, 40.0, 300.0}) {
      const FormulaJob job{.busy_tasks = busy_tasks, .node_back = node_back};
      const SetupSearch search = searched(job);
      ASSERT_TRUE(search.winner()) << busy_tasks << " " << node_back;
      EXPECT_EQ(formula_space().cost(search.winner()->size), cheapest_single_copy(job))
          << busy_tasks << " " << node_back;
      EXPECT_LT(search.tried(), 140u) << "half of the 273 that were enumerated";
    }
}

TEST(SetupSearch, adds_a_spare_worker_when_a_failed_one_returns_too_late) {
  EXPECT_EQ(searched({.node_back = 120}).winner()->size, (SetupSize{1, 4, 1}));
}

TEST(SetupSearch, changes_only_what_the_limits_require) {
  EXPECT_EQ(searched({.node_back = 3, .latency_limit = 60}).winner(), formula_space().current);
  EXPECT_EQ(searched({.node_back = 3}).winner(), (ClusterSetup{{1, 4, 0}, 4_s}));
}

TEST(SetupSearch, overlaps_checkpoints_that_take_longer_than_the_interval) {
  EXPECT_EQ(searched({.checkpoint = 3}).winner()->mode, CheckpointMode::kConcurrent);
}

TEST(SetupSearch, copies_the_pipeline_when_parallelism_stops_helping) {
  EXPECT_EQ(searched({.busy_tasks = 3.9, .node_back = 3, .useful_parallelism = 4}).winner()->size,
            (SetupSize{3, 2, 0}));
}

TEST(SetupSearch, ends_without_a_winner_when_a_limit_cannot_be_met) {
  const SetupSearch search = searched({.recovery_limit = 4});
  EXPECT_FALSE(search.winner());
  EXPECT_GT(search.best_of_each_size().size(), 3u);
}

TEST(SetupSearch, moves_to_a_larger_size_when_confirmations_fail) {
  const FormulaJob job{.node_back = 3};
  std::set<ClusterSetup> failed;
  SetupSearch search(formula_space(), [&](const ClusterSetup& setup) {
    return failed.contains(setup) ? SetupScore{SetupScore::kMissed, 0.2} : job.score(setup);
  });
  for (search.run(); search.winner() && formula_space().cost(search.winner()->size) == 8; search.run()) {
    failed.insert(*search.winner());
    search.reject(*search.winner());
  }
  ASSERT_TRUE(search.winner());
  EXPECT_EQ(formula_space().cost(search.winner()->size), 12u);
  EXPECT_LE(failed.size(), 4u) << "two for one copy, and two for two copies";
}

TEST(SetupSearch, keeps_the_best_so_far_when_the_judge_stops) {
  int left = 3;
  SetupSearch search(formula_space(), [&](const ClusterSetup& setup) {
    return left-- > 0 ? std::optional(FormulaJob{.busy_tasks = 0.2, .latency_limit = 60}.score(setup)) : std::nullopt;
  });
  EXPECT_FALSE(search.run());
  EXPECT_EQ(left, -1) << "it asks no more";
  EXPECT_TRUE(search.winner());
}

}  // namespace
}  // namespace wavetank::tuning
