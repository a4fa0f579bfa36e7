// Variants are compared in pairs, because "no clear difference" is not transitive.
#include "reports/compare/compare_choice.h"

#include <algorithm>

namespace wavetank::reports {
namespace {

using ChoiceCriterion = VariantChoice::Criterion;

constexpr std::pair<ChoiceCriterion, std::string_view> kChoiceFigures[] = {
    {ChoiceCriterion::kLatencyMax, "latency_max"},
    {ChoiceCriterion::kRecoveryTime, "recovery_time"},
    {ChoiceCriterion::kFaultFreeLatencyP99, "fault_free_latency_p99"},
    {ChoiceCriterion::kMachines, "machines"},
};

/// Releases up to 0.6 stored no range. By Samuelson's inequality, no value is further from the mean than
/// (n - 1) / t margins, and Student's t is above 1.96.
SeedRange seed_range(const MeanEstimate& estimate) {
  const double reach = estimate.margin.value_or(0) * static_cast<double>(estimate.runs - 1) / 1.96;
  return estimate.range.value_or(SeedRange{estimate.mean - reach, estimate.mean + reach});
}

/// A run without the figure had no recovery or no result, so `other` must have the figure at least as often.
bool is_lower_in_every_run(const MeanEstimate& one, const MeanEstimate& other) {
  if (one.runs == 0 || other.runs < one.runs || one.lower_bound) return false;
  return seed_range(one).highest < seed_range(other).lowest && other.mean - one.mean > one.mean / 10;
}

bool is_clearly_lower(const MeanEstimate& one, const MeanEstimate& other) {
  const auto margin = [](const MeanEstimate& each) {
    return each.runs >= kSeedsForInterval ? each.margin.value_or(0) : 0;
  };
  return is_lower_in_every_run(one, other) && other.mean - one.mean > margin(one) + margin(other);
}

/// Whether the first figure in which the runs of two variants lie apart still has overlapping confidence intervals.
bool lacks_seeds(const VariantTable& table, size_t one, size_t other) {
  if (table.variants[one].harm.empty() != table.variants[other].harm.empty()) return false;
  for (const auto& [criterion, name] : kChoiceFigures)
    if (const VariantFigure* const figure = table.find(name)) {
      const auto [lower, higher] =
          std::ranges::minmax(figure->estimates[one], figure->estimates[other], {}, &MeanEstimate::mean);
      if (is_lower_in_every_run(lower, higher)) return !is_clearly_lower(lower, higher);
    }
  return false;
}

std::vector<size_t> passing_variants(const VariantTable& table) {
  std::vector<size_t> passing;
  for (size_t place = 0; place < table.variants.size(); ++place)
    if (table.variants[place].verdict == Variant::Verdict::kPassed) passing.push_back(place);
  return passing;
}

/// The first criterion by which the variant at `one` is clearly better than that at `other`.
std::optional<ChoiceCriterion> first_advantage(const VariantTable& table, size_t one, size_t other) {
  if (table.variants[one].harm.empty() && !table.variants[other].harm.empty()) return ChoiceCriterion::kHarm;
  for (const auto& [criterion, name] : kChoiceFigures)
    if (const VariantFigure* const figure = table.find(name))
      if (is_clearly_lower(figure->estimates[one], figure->estimates[other])) return criterion;
  return std::nullopt;
}

bool beats_variant(const VariantTable& table, size_t winner, size_t loser) {
  const std::optional<ChoiceCriterion> advantage = first_advantage(table, winner, loser);
  const std::optional<ChoiceCriterion> drawback = first_advantage(table, loser, winner);
  return advantage && (!drawback || *advantage < *drawback);
}

/// Those that no unbeaten variant beats. A single one beats all others.
std::vector<size_t> best_variants(const VariantTable& table, const std::vector<size_t>& passing) {
  const auto not_beaten_by = [&](const std::vector<size_t>& rivals) {
    std::vector<size_t> left = passing;
    for (const size_t rival : rivals)
      std::erase_if(left, [&](size_t place) { return beats_variant(table, rival, place); });
    return left;
  };
  return not_beaten_by(not_beaten_by(passing));
}

/// `rivals` by the criterion that `criterion_of` gives for each, in the order of the criteria.
template <class CriterionOf>
std::vector<VariantChoice::Difference> by_criterion(const VariantTable& table, const std::vector<size_t>& rivals,
                                                    const CriterionOf& criterion_of) {
  std::vector<VariantChoice::Difference> groups;
  for (const size_t rival : rivals)
    if (const std::optional<ChoiceCriterion> criterion = criterion_of(rival)) {
      auto group = std::ranges::lower_bound(groups, *criterion, {}, &VariantChoice::Difference::criterion);
      if (group == groups.end() || group->criterion != *criterion) group = groups.insert(group, {*criterion});
      group->variants.push_back(table.variants[rival].name);
    }
  return groups;
}

}  // namespace

VariantChoice choice_of(const VariantTable& table) {
  if (table.interrupted) return {VariantChoice::Kind::kInterrupted};
  const std::vector<size_t> passing = passing_variants(table);
  if (passing.empty()) return {VariantChoice::Kind::kNonePasses};

  VariantChoice choice{VariantChoice::Kind::kTie};
  const std::vector<size_t> best = best_variants(table, passing);
  for (const size_t place : best) choice.variants.push_back(table.variants[place].name);
  if (best.size() > 1) return choice;

  const bool has_few_seeds = passing.size() > 1 && table.seeds < kSeedsForInterval;
  choice.kind = has_few_seeds ? VariantChoice::Kind::kTooFewSeeds : VariantChoice::Kind::kChosen;
  choice.reasons = by_criterion(table, passing, [&](size_t rival) { return first_advantage(table, best[0], rival); });
  const std::vector<VariantChoice::Difference> drawbacks =
      by_criterion(table, passing, [&](size_t rival) { return first_advantage(table, rival, best[0]); });
  if (!drawbacks.empty()) choice.trade_off = drawbacks.front();
  return choice;
}

bool more_seeds_could_separate(const VariantTable& table) {
  const std::vector<size_t> passing = passing_variants(table);
  for (const size_t best : best_variants(table, passing))
    for (const size_t rival : passing)
      if (lacks_seeds(table, best, rival)) return true;
  return false;
}

}  // namespace wavetank::reports
