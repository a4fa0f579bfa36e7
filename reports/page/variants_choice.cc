// Each criterion in turn drops the variants that are clearly worse than the best, until one is left.
#include "reports/page/variants_choice.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "reports/answer.h"
#include "reports/variants_conclusion.h"

namespace wavetank::reports {
namespace {

using VariantPlaces = std::vector<size_t>;

struct ChoiceCriterion {
  std::string_view figure;
  std::string_view best;     ///< completes "it has …"
  std::string_view concern;  ///< completes "If … matters more"
};

constexpr ChoiceCriterion kChoiceCriteria[] = {
    {"latency_max", "the shortest delay of a result under the faults", "the delay under the faults"},
    {"recovery_time", "the shortest recovery", "the recovery time"},
    {"fault_free_latency_p99", "the lowest p99 latency without faults", "the latency without faults"},
    {"machines", "the fewest machines", "the number of machines"},
};

/// By more than a tenth, and by more than both confidence intervals where enough seeds give them a meaning.
bool is_clearly_worse(const MeanEstimate& one, const MeanEstimate& best) {
  if (one.runs == 0 || best.runs == 0 || best.lower_bound) return false;
  const auto margin = [](const MeanEstimate& each) {
    return each.runs >= kSeedsForInterval ? each.margin.value_or(0) : 0;
  };
  return one.lower_bound || one.mean - best.mean > std::max(best.mean / 10, margin(one) + margin(best));
}

size_t best_place(const VariantFigure& figure, const VariantPlaces& places) {
  return std::ranges::min(places, {}, [&](size_t place) {
    const MeanEstimate& estimate = figure.estimates[place];
    return std::tuple(estimate.runs == 0, estimate.lower_bound, estimate.mean);
  });
}

std::string titles_of(const VariantTable& table, const VariantPlaces& places) {
  std::vector<std::string> titles;
  for (const size_t place : places) titles.push_back(variant_title(table.variants[place]));
  return in_prose(titles, 4);
}

/// The first criterion by which one of `rivals` clearly beats the chosen variant; "" if there is none.
std::string trade_off(const VariantTable& table, size_t chosen, const VariantPlaces& rivals) {
  for (const ChoiceCriterion& criterion : kChoiceCriteria)
    if (const VariantFigure* const figure = variant_figure(table, criterion.figure))
      if (const size_t best = best_place(*figure, rivals);
          is_clearly_worse(figure->estimates[chosen], figure->estimates[best]))
        return fmt::format("If {} matters more, choose {}.", criterion.concern, variant_title(table.variants[best]));
  return {};
}

VariantChoice choice_among(const VariantTable& table, const VariantPlaces& passing) {
  VariantPlaces left = passing;
  std::string reason = "It is the only variant that passes the scenario's checks.";
  const auto drop = [&](const auto& is_worse, const std::string& merit) {
    const size_t rivals = left.size();
    if (std::ranges::all_of(left, is_worse) || std::erase_if(left, is_worse) == 0) return;
    reason = fmt::format("Of the {} variants that pass{}, it {}.", rivals,
                         rivals < passing.size() ? " and are otherwise best" : "", merit);
  };
  drop([&](size_t place) { return !table.variants[place].harm.empty(); }, "loses, drops and duplicates nothing");
  for (const ChoiceCriterion& criterion : kChoiceCriteria)
    if (const VariantFigure* const figure = variant_figure(table, criterion.figure)) {
      const MeanEstimate best = figure->estimates[best_place(*figure, left)];
      drop([&](size_t place) { return is_clearly_worse(figure->estimates[place], best); },
           fmt::format("has {}", criterion.best));
    }
  if (left.size() > 1)
    return {
        {}, "No clear winner", {fmt::format("{} pass, and no figure clearly separates them.", titles_of(table, left))}};
  const std::string title = variant_title(table.variants[left.front()]);
  const bool has_few_seeds = passing.size() > 1 && table.seeds < kSeedsForInterval;
  VariantChoice choice{left.front(), has_few_seeds ? title + " leads so far" : "Choose " + title, {reason}};
  if (std::string sentence = trade_off(table, left.front(), passing); !sentence.empty())
    choice.sentences.push_back(std::move(sentence));
  if (has_few_seeds) choice.sentences.push_back(fmt::format("A choice needs at least {} seeds.", kSeedsForInterval));
  if (!table.unequal.empty()) choice.sentences.emplace_back("The variants did not run under equal conditions.");
  return choice;
}

}  // namespace

VariantChoice choice_of(const VariantTable& table) {
  if (table.interrupted) return {{}, "Interrupted", {}};
  if (const std::optional<VariantRecommendation>& stored = table.recommendation)
    return {stored->chosen,
            stored->chosen ? "Choose " + variant_title(table.variants.at(*stored->chosen)) : "No recommendation",
            {}};
  VariantPlaces passing;
  for (size_t place = 0; place < table.variants.size(); ++place)
    if (table.variants[place].verdict == "Passed") passing.push_back(place);
  if (passing.empty()) return {{}, "No variant passes", {}};
  return choice_among(table, passing);
}

const VariantFigure* variant_figure(const VariantTable& table, std::string_view name) {
  const auto figure = std::ranges::find(table.figures, name, &VariantFigure::name);
  return figure == table.figures.end() ? nullptr : &*figure;
}

}  // namespace wavetank::reports
