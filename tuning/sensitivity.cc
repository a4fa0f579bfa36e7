// What the recommendation would be if costs were other than simulated: the same worlds, their costs scaled.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "systems/barrier/text/state_size.h"
#include "systems/barrier/text/utilisation.h"
#include "tuning/recommendation.h"

namespace wavetank::tuning {
namespace {

/// Beyond this factor nothing is said: another regime begins.
constexpr double kMostRatio = 20;
constexpr double kFar = 1.25;

}  // namespace

std::optional<SensitivityRow> best_at(const TunePlan& plan, const Search& search, const CostFactors& factors) {
  struct Setting {
    size_t place;
    double objective;
    double recovery;  // where nothing fails, the objective once more
    double utilisation;
  };
  std::vector<Setting> settings;  // that keep up, and keep their limits
  bool over_limit = false;
  double recommended = 0;
  for (const Contender& contender : search.contenders()) {
    if (contender.fate == Candidate::Fate::kBroken || contender.sample.steady.empty()) continue;
    if (contender.pause_prone || (!contender.model.never() && contender.sample.cycles.empty())) continue;
    const Values values = contender.figures(factors).values();
    const double objective = plan.objective->evaluate(values);
    const double recovery = contender.model.never() ? objective : values[metric_place("recovery_per_year")];
    const bool keeps_up = contender.saturated || values[metric_place("utilisation")] < kMostUtilisation;
    const bool allowed = std::all_of(plan.limits.begin(), plan.limits.end(),
                                     [&](const Limit& limit) { return limit.margin(values) >= 0; });
    if (keeps_up && allowed)
      settings.push_back({contender.place, objective, recovery, values[metric_place("utilisation")]});
    if (search.best() != contender.place) continue;
    recommended = objective;
    over_limit = !keeps_up || !allowed;
  }
  if (settings.empty()) return std::nullopt;
  const double least = std::ranges::min(settings, {}, &Setting::objective).objective;
  std::erase_if(settings, [&](const Setting& one) { return one.objective > least + of_note(plan, least); });
  const Setting best = std::ranges::min(settings, {}, &Setting::recovery);
  SensitivityRow row;
  row.values = plan.candidates[best.place].values;
  row.regret = search.best() ? std::max(recommended - best.objective, 0.0) : 0;
  row.over_limit = over_limit;
  row.utilisation = best.utilisation;
  return row;
}

std::vector<SensitivityRow> sensitivity(const TunePlan& plan, const Search& search) {
  std::vector<SensitivityRow> rows;
  if (!search.nearest()) return rows;
  for (const double factor : {0.5, 2.0}) {
    const std::pair<const char*, CostFactors> costs[] = {{"checkpoint duration", {factor, 1, 1}},
                                                         {"state size", {factor, factor, 1}},
                                                         {"restart time", {1, factor, factor}}};
    for (const auto& [name, factors] : costs) {
      std::optional<SensitivityRow> row = best_at(plan, search, factors);
      // No candidate keeps up and keeps its limits.
      if (!row) row = SensitivityRow{.over_limit = true};
      row->cost = name;
      row->factor = factor;
      rows.push_back(std::move(*row));
    }
  }
  for (const double load : {1.25, 1.5}) {
    std::optional<SensitivityRow> row = best_at(plan, search, {.capacity = 1 / load});
    if (!row && plan.limits.empty()) continue;  // it cannot keep up, which is said elsewhere
    if (!row) row = SensitivityRow{.over_limit = true};
    row->cost = "load";
    row->factor = load;
    rows.push_back(std::move(*row));
  }
  std::stable_sort(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return a.cost < b.cost; });
  return rows;
}

std::vector<Calibration> calibrate(const Measured& measured, const Contender& recommended) {
  std::vector<Calibration> rows;
  const Figures figures = recommended.figures();
  const auto compare = [&](const char* name, Unit unit, const std::optional<double>& theirs, double ours) {
    if (!theirs) return;
    const double ratio = *theirs / std::max(ours, 1e-12);
    rows.push_back({name, unit, *theirs, ours, ratio > kFar || ratio < 1 / kFar});
  };
  compare("checkpoint_duration", Unit::kSeconds, measured.checkpoint_duration, figures.checkpoint_duration());
  // State size and utilisation are the figures that `import` and `validate` print, so that the commands agree.
  const std::optional<uint64_t> state = barrier::mean_state_bytes(*recommended.scenario);
  compare("state", Unit::kBytes, measured.state_bytes, state ? static_cast<double>(*state) : figures.state_bytes());
  if (!recommended.sample.cycles.empty()) compare("restart", Unit::kSeconds, measured.restart, figures.downtime());
  compare("utilisation", Unit::kShare, measured.utilisation, barrier::utilisation_of(*recommended.scenario).share());
  return rows;
}

std::optional<SensitivityRow> with_measured(const TunePlan& plan, const Search& search,
                                            const std::vector<Calibration>& calibration) {
  CostFactors factors;
  bool duration_known = false;
  for (const Calibration& row : calibration) {
    const double ratio = row.measured / std::max(row.simulated, 1e-12);
    // The size of the state tells nothing that a measured duration does not.
    if (row.figure == "state") {
      if (!duration_known) factors.checkpoint = factors.restore = ratio;
      continue;
    }
    if (row.figure == "checkpoint_duration") factors.checkpoint = ratio, duration_known = true;
    if (row.figure == "restart") factors.restart = factors.restore = ratio;
    if (row.figure == "utilisation") factors.capacity = 1 / ratio;
  }
  const auto near = [](double factor) { return factor < kMostRatio && factor > 1 / kMostRatio; };
  if (calibration.empty() || !near(factors.checkpoint) || !near(factors.restart)) return std::nullopt;
  std::optional<SensitivityRow> row = best_at(plan, search, factors);
  if (row) row->cost = "your figures";
  return row;
}

void mark_pareto_front(std::vector<Candidate>& candidates) {
  const auto recovery = [](const Candidate& candidate) {
    const Metric* found = find_metric(candidate, "recovery_time.mean");
    return found ? found->estimate.value : 0;
  };
  for (Candidate& candidate : candidates) {
    if (!candidate.objective.measured()) continue;
    candidate.pareto = std::none_of(candidates.begin(), candidates.end(), [&](const Candidate& other) {
      if (!other.objective.measured() || &other == &candidate) return false;
      const double mine = recovery(candidate);
      const double its = recovery(other);
      const bool as_good = other.objective.value <= candidate.objective.value && its <= mine;
      return as_good && (other.objective.value < candidate.objective.value || its < mine);
    });
  }
}

}  // namespace wavetank::tuning
