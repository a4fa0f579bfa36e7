// The estimator against brute force: a job on paper that works, checkpoints, fails and comes back, for which the exact
// expectation is known.
#include <gtest/gtest.h>

#include <cmath>
#include <numeric>

#include "systems/barrier/spec.h"
#include "tuning/assessment.h"
#include "tuning/closed_forms.h"
#include "tuning/contender.h"

namespace wavetank::tuning {
namespace {

constexpr double kRate = 1000;  // records a second without checkpoints

Duration seconds(double value) { return {std::llround(value * 1e9)}; }

/// A job that stops for `cost` at the end of every `interval`, and needs `restart` to run again.
struct PaperJob {
  CheckpointCosts costs;
  double interval;

  double work() const { return interval - costs.cost; }

  /// What it gets done in a long time with Poisson failures, second by second of its life.
  double loss_by_brute_force(uint64_t seed, double failures) const {
    Random random(seed);
    const auto next = [&] {
      return -costs.mtbf * std::log((static_cast<double>(random.next() >> 11) + 0.5) * 0x1p-53);
    };
    const double end = failures * costs.mtbf;
    double now = 0;
    double done = 0;
    double failure = next();
    while (now < end) {
      if (now + interval <= failure) {  // a whole cycle, then another
        const double cycles = std::min(std::floor((failure - now) / interval), std::ceil((end - now) / interval));
        done += cycles * work();
        now += cycles * interval;
        continue;
      }
      now = failure;  // what was begun is lost
      failure = now + next();
      while (failure < now + costs.restart) {  // again, from the start
        now = failure;
        failure = now + next();
      }
      now += costs.restart;
    }
    return 1 - done / now;
  }

  /// What a tuning would see of it: steady and saturated worlds, and one world for each point of a design.
  Sample observe(const scenarios::FailureModel& model, const Design& design, size_t cycles, bool further) const {
    Sample sample;
    sample.several_failures = further;
    for (size_t i = 0; i < kSteadySeeds; ++i) {
      SteadyObservation steady;
      steady.cycle_ns = seconds(interval).ns;
      steady.durations_ns = {seconds(costs.cost).ns};
      sample.steady.push_back(steady);
      CapacityObservation capacity;
      capacity.span_ns = seconds(100 * interval).ns;
      capacity.first = {0};
      capacity.last = {std::llround(100 * work() * kRate)};
      sample.capacity.push_back(capacity);
    }
    for (size_t i = 0; i < cycles; ++i) sample.cycles.push_back(cycle(model, design, i, further));
    return sample;
  }

  /// Progress stands still while a checkpoint is taken at the end of the cycle, so that it is complete on its trigger
  /// plus cost; the engine's cycles begin with the trigger, and so does the account of time since then.
  CycleObservation cycle(const scenarios::FailureModel& model, const Design& design, size_t number,
                         bool further) const {
    const scenarios::FailurePoint point = design.failure(number);
    CycleObservation seen;
    seen.failures = 1;
    const double begun = model.phase(point.phase, interval) * interval;
    double down = costs.restart;
    if (further)
      for (const scenarios::PlannedFailure& failure :
           model.draw(point, design.cycle_seed(number), true, seconds(1e4))) {
        const double after = static_cast<double>(failure.after.ns) / 1e9;
        if (after == 0 || after > down) continue;
        ++seen.failures;
        down = after + costs.restart;
      }
    seen.down_ns = seconds(down).ns;
    seen.recovery_ns = seen.down_ns;
    seen.rework = std::llround(std::min(begun, work()) * kRate);
    // Of the share of checkpoints in all time, this cycle has paid what it has begun of its own.
    const double paid = std::max(begun - work(), 0.0);
    seen.since_trigger_ns = seconds(begun - paid * interval / costs.cost).ns;
    return seen;
  }
};

scenarios::Scenario failing_every(double mtbf) {
  scenarios::Scenario scenario = barrier::barrier_scenario();
  scenario.failures.mtbf = seconds(mtbf);
  return scenario;
}

/// The same job, measured as a tuning measures it.
Estimate estimated_loss(const PaperJob& job, size_t cycles, bool further, uint64_t seed = 1) {
  const scenarios::Scenario scenario = failing_every(job.costs.mtbf);
  const Design design(seed);
  Contender contender(scenario, 0);
  contender.load = {10, 1};
  contender.sample = job.observe(contender.model, design, cycles, further);
  BaselineObservation baseline;
  baseline.step_ns = 1;
  baseline.rate_milli = std::llround(kRate * 1000);
  contender.reference =
      std::make_shared<Reference>(Reference{std::vector(kSteadySeeds, baseline), std::vector(kSteadySeeds, kRate), 1});
  const size_t place = metric_place("capacity_lost");
  return Assessment(contender, design).estimate([place](const Values& values) { return values[place]; });
}

TEST(TuneEstimate, the_exact_expectation_is_what_brute_force_finds) {
  const PaperJob job{{2, 300, 20}, 40};
  EXPECT_NEAR(job.loss_by_brute_force(3, 200'000), exact_capacity_lost(job.costs, job.interval), 0.001);
}

/// What cycles of one failure leave out is of the second order in the restart over the time between failures.
constexpr double kSecondOrder = 5e-4;

TEST(TuneEstimate, stratified_cycles_find_the_exact_loss_at_any_interval) {
  for (const double interval : {5.0, 20.0, 40.0, 160.0, 400.0}) {
    const PaperJob job{{2, 3000, 20}, interval};
    const double exact = exact_capacity_lost(job.costs, interval);
    const Estimate estimate = estimated_loss(job, 64, false);
    EXPECT_NEAR(estimate.value, exact, 0.01 * exact) << interval;
    EXPECT_LE(estimate.low, exact + kSecondOrder) << interval;
    EXPECT_GE(estimate.high, exact - kSecondOrder) << interval;
  }
}

/// Else each failure would be charged with half a checkpoint too much.
TEST(TuneEstimate, a_failure_starts_the_checkpoint_clock_anew) {
  const PaperJob job{{20, 2000, 20}, 100};
  const double exact = exact_capacity_lost(job.costs, job.interval);
  EXPECT_NEAR(estimated_loss(job, 64, false).value, exact, kSecondOrder);
}

TEST(TuneEstimate, failures_that_meet_are_judged_by_cycles_that_hold_them) {
  const PaperJob job{{2, 120, 60}, 20};  // during every second restart another failure comes
  const double exact = exact_capacity_lost(job.costs, job.interval);
  const Estimate several = estimated_loss(job, 512, true);
  EXPECT_NEAR(several.value, exact, 0.03);
  EXPECT_LE(several.low, exact);
  EXPECT_GE(several.high, exact);
}

/// 40 tunings on other seeds: an interval of 95 % misses in 2 of them on average, and hardly ever in more than 6.
TEST(TuneEstimate, intervals_hold_the_truth_as_often_as_they_say) {
  const PaperJob job{{2, 3000, 20}, 100};
  const double exact = exact_capacity_lost(job.costs, job.interval);
  int missed = 0;
  for (uint64_t seed = 1; seed <= 40; ++seed) {
    const Estimate estimate = estimated_loss(job, 16, false, seed);
    missed += exact + kSecondOrder < estimate.low || exact - kSecondOrder > estimate.high;
  }
  EXPECT_LE(missed, 6);
}

TEST(TuneDesign, the_first_failures_are_spread_evenly_over_the_cycle) {
  const Design design(9);
  for (const size_t count : {8u, 16u, 64u}) {
    std::vector<int> strata(count);
    for (size_t i = 0; i < count; ++i)
      ++strata[static_cast<size_t>(design.failure(i).phase * static_cast<double>(count))];
    EXPECT_EQ(strata, std::vector<int>(count, 1));
  }
}

TEST(TuneDesign, half_samples_hold_one_of_each_two_neighbours) {
  const Design design(9);
  for (const Draw& draw : make_draws(design, {kSteadySeeds, 16}, 20)) {
    EXPECT_EQ(draw.cycles.size(), 8u);
    std::vector<int> strata(8);
    for (const size_t i : draw.cycles) ++strata[static_cast<size_t>(design.failure(i).phase * 8)];
    EXPECT_EQ(strata, std::vector<int>(8, 1));
  }
}

TEST(TuneLatency, a_quantile_is_within_a_cell_of_the_truth) {
  LatencyCounts counts;
  for (int ms = 1; ms <= 1000; ++ms) counts.add(1_ms * ms);
  EXPECT_NEAR(quantile(counts, 0.5), 0.5, 0.05);
  EXPECT_NEAR(quantile(counts, 0.99), 0.99, 0.1);
}

TEST(TuneEstimate, shorter_checkpoints_that_had_held_each_other_up_come_at_their_interval) {
  Sample sample;
  sample.steady.emplace_back().cycle_ns = (95_s).ns;
  sample.steady.back().durations_ns = {(90_s).ns};
  const Reference reference{};
  const scenarios::FailureModel model((barrier::barrier_scenario()));
  const Load load{.offered = 1, .interval = 60};
  const auto cycle = [&](double factor) {
    return Figures(sample, reference, model, load, {factor}).checkpoint_cycle();
  };
  EXPECT_DOUBLE_EQ(cycle(1), 95);
  EXPECT_DOUBLE_EQ(cycle(0.5), 60);
  EXPECT_DOUBLE_EQ(cycle(0.9), 86);
  EXPECT_DOUBLE_EQ(cycle(2), 185);
}

}  // namespace
}  // namespace wavetank::tuning
