// The idle-crash job under Storm. The goal is at most five times the CPU time of the barrier engine.
#include <benchmark/benchmark.h>

#include <ctime>

#include "base/check.h"
#include "engine/registry/built_in.h"
#include "harness/run/run.h"
#include "tests/where.h"

namespace wavetank::storm {
namespace {

harness::Scenario idle_crash_with(const std::vector<std::string>& overrides) {
  auto read =
      registry::read_scenario(std::string(kSourceFolder) + "/tests/catalog/barrier/basics/idle-crash.yaml", overrides);
  CHECK(read.scenario.has_value(), "{}", read.problems.front().message);
  return std::move(*read.scenario);
}

/// One iteration is one run, its fault-free run included.
void storm_idle_crash_run(benchmark::State& state) {
  constexpr uint64_t kBarrierRuns = 20;
  const harness::Scenario barrier = idle_crash_with({});
  const std::clock_t start = std::clock();
  for (uint64_t seed = 1; seed <= kBarrierRuns; ++seed) benchmark::DoNotOptimize(harness::run(barrier, seed, {}));
  const double barrier_ns = 1e9 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC / kBarrierRuns;

  // Storm's windows have closed when it replays a tuple, so some records are late.
  const harness::Scenario storm =
      idle_crash_with({"system=storm", "storm.late_tuple_stream=true", "expect.guarantee=at_least_once",
                       "expect.recovery_time.max=120s", "expect.late=0.."});
  uint64_t seed = 0;
  for (auto _ : state) {
    const harness::RunResult result = harness::run(storm, ++seed, {});
    CHECK(result.outcome == harness::Outcome::kHeld, "seed {}", seed);
  }
  state.counters["goal_ns"] = 5 * barrier_ns;
}
BENCHMARK(storm_idle_crash_run)->Unit(benchmark::kMillisecond)->MinTime(1);

}  // namespace
}  // namespace wavetank::storm

BENCHMARK_MAIN();
