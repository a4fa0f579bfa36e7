// The pause model against values of the log-normal distribution.
#include "tuning/pauses.h"

#include <gtest/gtest.h>

#include "tests/tuning/paper_job.h"
#include "tuning/measurement.h"

namespace wavetank::tuning {
namespace {

constexpr scenarios::PauseSpec kHourlyPauses{3600_s, 500_ms, 5_s};

double timeouts_per_pause(Duration interval, Duration timeout) {
  return pause_timeout_rate(kHourlyPauses, {interval, timeout}) * 3600;
}

TEST(TunePauses, exceed_a_timeout_as_often_as_their_quantiles_say) {
  EXPECT_NEAR(timeouts_per_pause(1_us, 500_ms), 0.5, 1e-4);
  EXPECT_NEAR(timeouts_per_pause(1_us, 5_s), 0.01, 1e-5);
}

TEST(TunePauses, need_only_outlast_what_is_left_of_the_timeout_since_the_last_heartbeat) {
  EXPECT_GT(timeouts_per_pause(4_s, 5_s), 2 * timeouts_per_pause(1_us, 5_s));
  EXPECT_LT(timeouts_per_pause(4_s, 5_s), timeouts_per_pause(1_us, 1_s));
  // Pauses of exactly 3 s expire a 5 s timeout when the last heartbeat is 2 s to 4 s old.
  EXPECT_DOUBLE_EQ(pause_timeout_rate({1_s, 3_s, 3_s}, {4_s, 5_s}), 0.5);
}

TEST(TunePauses, can_be_disabled) { EXPECT_EQ(pause_timeout_rate({0_s, 500_ms, 5_s}, {1_s, 2_s}), 0); }

TEST(TunePauses, that_are_simulated_come_from_the_tail_beyond_the_timeout) {
  // Of the half that is longer than the median, 2 % are longer than the p99.
  EXPECT_NEAR(static_cast<double>(pause_longer_than(kHourlyPauses, 500_ms, 0.98) / 1_ms), 5000, 5);
  EXPECT_GT(pause_longer_than(kHourlyPauses, 50_s, 0.1), 50_s);
}

TEST(TunePauses, that_matter_are_simulated_as_failovers_and_cost_capacity) {
  const TunePlan plan =
      paper_plan("engine.heartbeat.timeout", {{"2s", 2}}, {}, {"failures.mtbf=30d", "workload.rate=40k/s"});
  TuneOptions options;
  options.most_runs = 100;
  NoObserver observer;
  Laboratory laboratory(options, observer);
  const Design design(1);
  Measurement measurement(design, laboratory);
  Contender contender(plan.scenarios.front(), 0);
  contender.reference =
      std::make_shared<Reference>(Reference{.scenario = &plan.base, .ends = capacity_ends(plan.base)});
  std::string trouble;
  ASSERT_TRUE(measurement.reference(*contender.reference, trouble)) << trouble;
  ASSERT_TRUE(measurement.steady({&contender}) && measurement.cycles({&contender}, 4, 1));
  measurement.pauses({&contender}, 1);
  ASSERT_EQ(contender.sample.pauses.size(), 4u);
  for (const CycleObservation& pause : contender.sample.pauses) EXPECT_GE(pause.restarts, 1u);
  const size_t lost = metric_place("capacity_lost");
  const double with_pauses = contender.figures().values()[lost];
  contender.load.pause_timeouts = 0;
  EXPECT_GT(with_pauses, contender.figures().values()[lost]);
}

}  // namespace
}  // namespace wavetank::tuning
