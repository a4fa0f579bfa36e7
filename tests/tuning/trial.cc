// A trial's world: what its checkpoints meet.
#include "tuning/trial.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "scenarios/text/reader.h"
#include "systems/built_in.h"
#include "tuning/probe.h"

namespace wavetank::tuning {
namespace {

TEST(Trial, checkpoints_whose_interval_divides_a_window_meet_its_state_at_each_size) {
  const scenarios::Scenario scenario = *systems::read_scenario_text("windows", R"(version: 1
name: windows
job:
  sources: {events: {partitions: 1}}
  operators: {counts: {from: events, window: {tumbling: 20s, aggregate: count}}}
  sinks: {out: {from: counts, partitions: 1}}
workload: {rate: 400/s, keys: {count: 100k}, duration: 10s}
engine: {checkpoint: {interval: 10s}}
)")
                                            .scenario;
  std::vector<double> shares;  // of the largest state that the smallest one is, by phase
  for (const double phase : {0.05, 0.3, 0.55, 0.8}) {
    const scenarios::Scenario world = endless(scenario, 1, phase);
    Trial trial(world, 1);
    trial.run([] { return false; }, Time{} + 100_s);
    std::vector<int64_t> bytes;
    for (const CheckpointSeen& seen : trial.checkpoints())
      if (seen.triggered > Time{} + 40_s && seen.bytes > 0) bytes.push_back(seen.bytes);
    ASSERT_GE(bytes.size(), 4u);
    const auto [smallest, largest] = std::ranges::minmax(bytes);
    shares.push_back(static_cast<double>(smallest) / static_cast<double>(largest));
  }
  const auto [least, most] = std::ranges::minmax(shares);
  EXPECT_GT(most - least, 0.2);
}

scenarios::Scenario with_checkpoints(const std::string& checkpoint) {
  return *systems::read_scenario_text("early", R"(version: 1
name: early
job:
  sources: {events: {partitions: 1}}
  operators: {counts: {from: events, window: {tumbling: 5s, aggregate: count}}}
  sinks: {out: {from: counts, partitions: 1}}
cluster: {workers: {count: 1, slots: 4}}
workload: {rate: 200/s, keys: {count: 50}, duration: 10s}
engine: {checkpoint: )" + checkpoint + "}\n")
              .scenario;
}

TEST(Trial, only_a_long_interval_of_full_checkpoints_starts_early) {
  EXPECT_EQ(early_checkpoint(with_checkpoints("{interval: 2min}")), Time{} + 30_s);
  EXPECT_EQ(early_checkpoint(with_checkpoints("{interval: 50s}")), Time{});
  EXPECT_EQ(early_checkpoint(with_checkpoints("{interval: 2min, incremental: true}")), Time{});
}

TEST(Trial, the_early_checkpoint_is_not_counted_as_a_short_cycle) {
  const SteadyObservation seen = observe_steady(with_checkpoints("{interval: 2min}"), 1, 0);
  ASSERT_EQ(seen.trouble, "");
  EXPECT_NEAR(static_cast<double>(seen.cycle_ns), 120e9, 1e9);
}

TEST(Trial, a_failure_after_the_early_checkpoint_costs_as_much_as_after_a_usual_one) {
  const scenarios::Scenario scenario = with_checkpoints("{interval: 2min}");
  CycleQuestion question;
  question.failures = {{.after = 0_s, .kind = "kill", .node = "worker-1"}};
  question.phase = 0.75;
  question.cycle = 120_s;
  question.checkpoint = 1_s;
  question.usual_lag = 200;
  question.patience = 600_s;
  question.lasting = 5_s;
  const CycleObservation usual = observe_cycle(scenario, 1, question);
  question.first_trigger = early_checkpoint(scenario);
  const CycleObservation early = observe_cycle(scenario, 1, question);
  for (const CycleObservation* seen : {&usual, &early}) {
    ASSERT_EQ(seen->trouble, "");
    EXPECT_NEAR(static_cast<double>(seen->rework), 90 * 200, 400);  // 90 s of input
  }
  EXPECT_NEAR(static_cast<double>(early.down_ns), static_cast<double>(usual.down_ns), 2e9);
}

}  // namespace
}  // namespace wavetank::tuning
