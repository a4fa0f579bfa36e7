// The figures of each candidate's runs, extrapolated to other costs of checkpoints, restarts and records.
#include "tuning/sensitivity.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/ranges.h"
#include "engine/common/adapter/spec/spec.h"
#include "tuning/assessment.h"
#include "tuning/measure/job.h"

namespace wavetank::tuning {
namespace {

struct CostFactors {
  double checkpoint = 1;  ///< of a checkpoint's duration, and of the time for which it stops a task
  double restore = 1;
  double restart = 1;  ///< of the time until tasks begin to restore their state
  double load = 1;
};

constexpr struct {
  const char* cost;
  double factor;
  CostFactors factors;
} kCostCases[] = {
    {"checkpoint duration", 0.5, {.checkpoint = 0.5}},
    {"checkpoint duration", 2, {.checkpoint = 2}},
    {"load", 1.25, {.load = 1.25}},
    {"load", 1.5, {.load = 1.5}},
    {"restart time", 0.5, {.restore = 0.5, .restart = 0.5}},
    {"restart time", 2, {.restore = 2, .restart = 2}},
    {"state size", 0.5, {.checkpoint = 0.5, .restore = 0.5}},
    {"state size", 2, {.checkpoint = 2, .restore = 2}},
};

double value_in(const MetricInputs& inputs, std::string_view metric) {
  return metric_kinds()[metric_place(metric)].of(inputs);
}

void scale_checkpoints(const harness::Scenario& scenario, double factor, RunFigures& run) {
  if (factor == 1) return;
  const engine::CheckpointConfig& config = adapter::engine_of(scenario).checkpoint;
  const double longer = run.checkpoint_p50 * (factor - 1);
  // Output that does not wait for checkpoints is faster than they are.
  const bool waits = run.latency_p50 > run.checkpoint_p50;
  for (double* figure :
       {&run.checkpoint_p50, &run.checkpoint_max, &run.checkpoint_serialise, &run.checkpoint_store,
        &run.checkpoint_finish, &run.checkpoint_cost, &run.checkpoint_mean, &run.paused_cpu, &run.background_cpu})
    *figure *= factor;
  const double cycle = std::max(to_seconds(commit_cycle(scenario)),
                                run.checkpoint_p50 / config.max_concurrent + to_seconds(config.min_pause));
  const double later = cycle - std::exchange(run.checkpoint_cycle, cycle);
  if (!waits) return;
  run.latency_p50 += longer + later / 2;
  run.latency_p99 += longer + later;
  run.output_gap += later;
}

/// The seconds that it takes to work off one second of backlog.
double catch_up_rate(const MetricInputs& inputs) {
  const double utilisation = std::clamp(value_in(inputs, "utilisation"), 0.001, 0.99);
  return utilisation / (1 - utilisation);
}

/// `after` already has its load and its fault-free runs.
void scale_failure(const MetricInputs& before, const MetricInputs& after, const CostFactors& factors, RunFigures& run) {
  const RunFigures was = run;
  run.elapsed *= value_in(after, "checkpoint_cycle") / value_in(before, "checkpoint_cycle");
  run.detect *= factors.restart;
  run.restart *= factors.restart;
  run.restore *= factors.restore;
  run.downtime = run.detect + run.restart + run.restore;
  run.replay *= factors.load * after.rolled_back(run) / before.rolled_back(was);
  const double later = run.downtime + run.replay - was.downtime - was.replay;
  if (was.downtime + was.replay > 0)
    run.catch_up *= (1 + later / (was.downtime + was.replay)) * catch_up_rate(after) / catch_up_rate(before);
  run.recovery += later + run.catch_up - was.catch_up;
  for (double* figure : {&run.lag_max, &run.output_gap, &run.latency_p99, &run.latency_max})
    *figure = std::max(*figure + later, 0.0);
  if (was.recovery == 0) return;
  run.lag_area *= run.recovery / was.recovery;
  run.over_lag_limit *= run.recovery / was.recovery;
}

Sample sample_at(const Sample& sample, const CostFactors& factors) {
  Sample scaled = sample;
  MetricInputs& inputs = scaled.figures;
  inputs.load *= factors.load;
  inputs.input_rate *= factors.load;
  for (std::vector<RunFigures>* runs : {&inputs.fault_free, &inputs.other_fault_free})
    for (RunFigures& run : *runs) scale_checkpoints(sample.scenario(), factors.checkpoint, run);
  for (std::vector<RunFigures>* runs : {&inputs.failures, &inputs.other_failures})
    for (RunFigures& run : *runs) scale_failure(sample.figures, inputs, factors, run);
  return scaled;
}

struct Projection {
  size_t place;
  double objective;
  double utilisation;
  bool allowed;  ///< it keeps up and meets the limits
};

std::vector<Projection> project(const TunePlan& plan, std::span<const Sample> samples, const Tuning& tuning,
                                const CostFactors& factors) {
  std::vector<Projection> all;
  for (size_t place = 0; place < samples.size(); ++place) {
    const Sample& sample = samples[place];
    if (sample.failures.empty() || !obstacle_under(plan, sample).empty() || tuning.candidates[place].overruled)
      continue;
    const Sample scaled = sample_at(sample, factors);
    const Values values = scaled.values();
    const double utilisation = values[metric_place("utilisation")];
    // A backfill is saturated on purpose.
    const bool keeps_up = utilisation < 1 || sample.value("utilisation") >= 1;
    const auto violated = [&](const Limit& limit) { return rules_out(check_limit(limit, scaled)); };
    all.push_back(
        {place, plan.objective->evaluate(values), utilisation, keeps_up && ranges::none_of(plan.limits, violated)});
  }
  return all;
}

SensitivityRow best_among(const TunePlan& plan, const Tuning& tuning, std::vector<Projection> all) {
  std::optional<Projection> chosen;
  for (const Projection& one : all)
    if (tuning.recommendation.given && one.place == tuning.recommendation.candidate) chosen = one;
  std::erase_if(all, [](const Projection& one) { return !one.allowed; });
  if (all.empty()) return {.over_limit = true};
  Projection best = plan.longest ? all.back() : std::ranges::min(all, {}, &Projection::objective);
  if (!plan.longest && chosen && chosen->allowed &&
      chosen->objective <= best.objective + plan.tie_margin(best.objective))
    best = *chosen;
  return {.values = plan.candidates[best.place].values,
          .regret = chosen ? std::max(chosen->objective - best.objective, 0.0) : 0,
          .over_limit = chosen && !chosen->allowed,
          .utilisation = best.utilisation};
}

/// Nothing without measurements, or if they are so far off that scaling the figures would mislead.
std::optional<CostFactors> measured_factors(const std::vector<Calibration>& calibration) {
  constexpr double kMostRatio = 20;
  CostFactors factors;
  bool duration_known = false;
  for (const Calibration& row : calibration) {
    const double ratio = row.measured / std::max(row.simulated, 1e-12);
    if (ratio > kMostRatio || ratio < 1 / kMostRatio) return {};
    if (row.figure == "checkpoint_duration") factors.checkpoint = ratio;
    if (row.figure == "state" && !duration_known) factors.checkpoint = factors.restore = ratio;
    if (row.figure == "restart") factors.restart = factors.restore = ratio;
    if (row.figure == "utilisation") factors.load = ratio;
    duration_known |= row.figure == "checkpoint_duration";
  }
  return calibration.empty() ? std::nullopt : std::optional(factors);
}

}  // namespace

std::vector<SensitivityRow> sensitivity_of(const TunePlan& plan, std::span<const Sample> samples,
                                           const Tuning& tuning) {
  std::vector<SensitivityRow> rows;
  const auto add = [&](const char* cost, double factor, const CostFactors& factors) {
    std::vector<Projection> all = project(plan, samples, tuning, factors);
    if (all.empty()) return;
    SensitivityRow& row = rows.emplace_back(best_among(plan, tuning, std::move(all)));
    row.cost = cost;
    row.factor = factor;
  };
  for (const auto& one : kCostCases) add(one.cost, one.factor, one.factors);
  if (const std::optional<CostFactors> factors = measured_factors(tuning.calibration)) add("your figures", 1, *factors);
  return rows;
}

}  // namespace wavetank::tuning
