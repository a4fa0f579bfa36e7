// Closed forms beside the simulation: their inputs as measured, and why the two part.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "systems/barrier/spec.h"
#include "tuning/closed_forms.h"
#include "tuning/recommendation.h"

namespace wavetank::tuning {
namespace {

/// An interval that is shorter than the forms' optimum by this factor needs a reason.
constexpr double kFarOff = 1.5;
constexpr const char* kInterval = "engine.checkpoint.interval";

double value_of(const Values& values, const char* name) { return values[metric_place(name)]; }

std::string seconds_text(double value) { return in_words(Unit::kSeconds, value); }

void partings_of_costs(const Values& values, const CheckpointCosts& costs, const engine::HeartbeatConfig& heartbeat,
                       std::vector<std::string>& partings) {
  const double utilisation = value_of(values, "utilisation");
  if (utilisation < 0.95)
    partings.push_back(fmt::format(
        "The formulas assume a fully loaded job. This job uses {:.0f} % of its capacity, so reprocessing "
        "is faster; corrected for that, the optimum is {}.",
        utilisation * 100, seconds_text(std::sqrt(2 * costs.cost * costs.mtbf / utilisation) + costs.cost)));
  const double duration = value_of(values, "checkpoint_duration.p50");
  if (duration > 1.5 * costs.cost)
    partings.push_back(
        fmt::format("The formulas assume that a checkpoint stops the job. Here it takes {} but costs only {} of "
                    "capacity, and a failure during that time rolls back to the previous checkpoint.",
                    seconds_text(duration), seconds_text(costs.cost)));
  if (duration > 0 && costs.cost > 1.5 * duration)
    partings.push_back(
        fmt::format("A checkpoint takes {} but costs {} of capacity, because barrier alignment stalls the channels.",
                    seconds_text(duration), seconds_text(costs.cost)));
  const double detect = value_of(values, "recovery.detect");
  const bool back_first = detect < static_cast<double>((heartbeat.timeout - heartbeat.interval).ns) / 1e9;
  if (detect > 0.2 * costs.restart)
    partings.push_back(fmt::format("Of the downtime of {}, failure detection takes {}{}.", seconds_text(costs.restart),
                                   seconds_text(detect), back_first ? ", less than the heartbeat timeout" : ""));
}

/// Seconds of capacity that one checkpoint takes. Every interval has told something of it, the short ones most: what
/// chance adds to a world's capacity is shared there by more checkpoints. So each counts by the inverse of its
/// variance.
double checkpoint_cost(const Search& search) {
  double costs = 0;
  double weights = 0;
  for (const Contender& contender : search.contenders()) {
    if (contender.sample.steady.empty() || contender.fate == Candidate::Fate::kBroken) continue;
    const Figures figures = contender.figures();
    const double cost = figures.checkpoint_cost();
    const double cycle = figures.checkpoint_cycle();
    if (!std::isfinite(cost) || !(cycle > 0)) continue;
    costs += cost / (cycle * cycle);
    weights += 1 / (cycle * cycle);
  }
  return weights > 0 ? costs / weights : 0;
}

}  // namespace

ClosedForms closed_forms(const TunePlan& plan, const Search& search, const Contender& recommended) {
  ClosedForms forms;
  const bool about_interval = plan.parameters.size() == 1 && plan.parameters.front().parameter.key == kInterval;
  if (!about_interval || recommended.model.never() || recommended.sample.cycles.empty()) return forms;
  const Figures figures = recommended.figures();
  const CheckpointCosts costs{checkpoint_cost(search), figures.mtbf(), figures.downtime()};
  if (costs.cost <= 0) return forms;
  forms.applicable = true;
  forms.checkpoint_cost = costs.cost;
  forms.mtbf = costs.mtbf;
  forms.restart = costs.restart;
  forms.young = young_interval(costs);
  forms.daly = daly_interval(costs);
  forms.exact = exact_interval(costs);
  for (const Candidate& candidate : plan.candidates)
    forms.curve.push_back({candidate.positions.front(), exact_capacity_lost(costs, candidate.positions.front())});
  const Values values = figures.values();
  const double chosen = plan.candidates[recommended.place].positions.front();
  if (search.best() == recommended.place && chosen * kFarOff < forms.exact)
    forms.partings.emplace_back(
        "The formulas minimise lost capacity only. The recommended interval is shorter because recovery time and "
        "limits count too.");
  partings_of_costs(values, costs, pipeline::engine_of(plan.base).heartbeat, forms.partings);
  for (auto contender = search.contenders().rbegin(); contender != search.contenders().rend(); ++contender) {
    if (contender->sample.steady.empty() || contender->fate == Candidate::Fate::kBroken) continue;
    const double interval = plan.candidates[contender->place].positions.front();
    const double cycle = contender->figures().checkpoint_cycle();
    if (cycle < kLate * interval) continue;
    forms.partings.push_back(
        fmt::format("At {} and below, checkpoints take longer than the interval and start only every {}.",
                    plan.candidates[contender->place].values.front(), seconds_text(cycle)));
    break;
  }
  if (search.failures_meet())
    forms.partings.emplace_back(
        "The simulation includes failures during recovery. The exact formula covers only failures during the restart, "
        "and Young's covers none.");
  if (plan.base.failures.distribution != "exponential")
    forms.partings.emplace_back(
        "The time between failures is Weibull-distributed; the formulas assume an exponential distribution.");
  return forms;
}

}  // namespace wavetank::tuning
