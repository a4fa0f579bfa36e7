// Latency where checkpoints and the ends of windows always meet in the same way, against a job where they do not.
#include "tuning/latency.h"

#include <gtest/gtest.h>

#include "scenarios/text/reader.h"
#include "systems/built_in.h"
#include "tuning/figures.h"
#include "tuning/probe.h"

namespace wavetank::tuning {
namespace {

constexpr const char* kWindowedJob = R"(version: 1
name: small
cluster: {workers: {count: 1}}
job:
  sources: {in: {partitions: 1}}
  operators: {sums: {from: in, window: 10s}}
  sinks: {out: {from: sums}}
workload: {rate: 20/s, keys: {count: 5}, duration: 10s}
)";

struct Quantiles {
  double p50;
  double p99;
};

Quantiles steady_latency(const std::string& interval) {
  const scenarios::ReadResult read =
      systems::read_scenario_text("small.yaml", kWindowedJob, {"engine.checkpoint.interval=" + interval});
  const LatencyCounts counts = observe_steady(*read.scenario, 1, 0).latency;
  return {quantile(counts, 0.5), quantile(counts, 0.99)};
}

/// 9.7 s and 10 s meet at another phase each time: what comes is what there is.
TEST(TuneLatencyPhases, do_not_depend_on_how_checkpoints_and_windows_meet) {
  const scenarios::ReadResult read =
      systems::read_scenario_text("small.yaml", kWindowedJob, {"engine.checkpoint.interval=9700ms"});
  const scenarios::Scenario world = endless(*read.scenario, 1);
  Trial trial(world, 1);
  trial.run([] { return false; }, Time{} + 700_s);
  const LatencyCounts raw = latencies(trial, Time{} + 30_s, trial.now());
  for (const char* interval : {"9700ms", "10s", "5s"}) {
    const Quantiles found = steady_latency(interval);
    const double share = std::string(interval) == "5s" ? 0.5 : 1;
    EXPECT_NEAR(found.p50, share * quantile(raw, 0.5), 0.7) << interval;
    EXPECT_NEAR(found.p99, share * quantile(raw, 0.99), 1) << interval;
  }
}

TEST(TuneLatencyPhases, of_a_window_of_an_hour_are_known_after_its_first_end) {
  std::string job = kWindowedJob;
  job.replace(job.find("window: 10s"), 11, "window: 1h");
  const scenarios::ReadResult read = systems::read_scenario_text("small.yaml", job, {"workload.rate=1/s"});
  ASSERT_TRUE(read.scenario) << scenarios::render(read.problems);
  const LatencyCounts counts = observe_steady(*read.scenario, 1, 0).latency;
  EXPECT_FALSE(counts.cells.empty());
}

}  // namespace
}  // namespace wavetank::tuning
