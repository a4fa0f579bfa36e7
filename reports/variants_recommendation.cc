// The result of a tuning by plain runs, for the terminal.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "env/escape.h"
#include "reports/ink.h"
#include "reports/variants.h"
#include "reports/words.h"
#include "reports/wrapped.h"

namespace wavetank::reports {
namespace {

using CandidateColumn = std::vector<std::string>;

constexpr std::pair<std::string_view, std::string_view> kCandidateFigures[] = {
    {"output_gap", "output gap"},
    {"recovery_time", "recovery"},
    {"fault_free_latency_p99", "latency p99"},
    {"late", "late"},
    {"network", "traffic"}};

/// A heading and one cell per candidate.
std::vector<CandidateColumn> candidate_columns(const VariantTable& table) {
  std::vector<CandidateColumn> columns;
  for (size_t i = 0; i < table.variants.front().varied.size(); ++i) {
    const std::string& first = table.variants.front().varied[i];
    const std::string key = first.substr(0, first.find('='));
    CandidateColumn& column = columns.emplace_back(CandidateColumn{escape::terminal(key.substr(key.find('.') + 1))});
    for (const Variant& variant : table.variants)
      column.push_back(escape::terminal(variant.varied[i].substr(key.size() + 1)));
  }
  CandidateColumn& objectives = columns.emplace_back(CandidateColumn{"objective"});
  for (const VariantRecommendation::Candidate& candidate : table.recommendation->candidates)
    objectives.push_back(std::isfinite(candidate.objective) ? fmt::format("{:.3g}", candidate.objective) : "–");
  for (const auto& [name, heading] : kCandidateFigures) {
    const auto figure = std::ranges::find(table.figures, name, &VariantFigure::name);
    if (figure == table.figures.end()) continue;
    CandidateColumn& column = columns.emplace_back(CandidateColumn{std::string(heading)});
    for (MeanEstimate estimate : figure->estimates) {
      estimate.margin.reset();
      column.push_back(estimate_text(estimate, figure->unit, estimate.runs));
    }
  }
  CandidateColumn& obstacles = columns.emplace_back(CandidateColumn{""});
  for (const VariantRecommendation::Candidate& candidate : table.recommendation->candidates)
    obstacles.push_back(escape::terminal(candidate.obstacle));
  return columns;
}

}  // namespace

std::string goal_text(const VariantRecommendation& recommendation) {
  return fmt::format(
      "minimise {}{}", recommendation.objective,
      recommendation.limits.empty() ? "" : fmt::format(", subject to {}", fmt::join(recommendation.limits, " and ")));
}

std::string render_recommendation(const VariantTable& table, bool color, size_t columns) {
  const VariantRecommendation& recommendation = *table.recommendation;
  const Ink ink(color);
  std::vector<std::string> lines(table.variants.size() + 1, "   ");
  if (recommendation.chosen) lines[*recommendation.chosen + 1] = "→  ";
  for (const CandidateColumn& column : candidate_columns(table)) {
    const size_t widest = width_of(std::ranges::max(column, {}, width_of));
    for (size_t row = 0; row < lines.size(); ++row) lines[row] += padded(column[row], widest + 2);
  }
  std::string text =
      wrapped(escape::terminal(fmt::format("{}: {}", table.scenario, goal_text(recommendation))) + "\n\n", columns);
  for (const std::string& line : lines) text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";

  std::string prose =
      fmt::format("\nMeans over {}; the latency is that without faults.\n", counted(table.seeds, "seed"));
  if (table.interrupted) prose += interruption_text(table) + "\n";
  const auto failed =
      std::ranges::find_if(table.variants, [](const Variant& variant) { return !variant.reproduce.empty(); });
  if (failed != table.variants.end())
    prose += fmt::format("First failure: {}\n   Reproduce: {}\n", escape::terminal(failed->reasons.front()),
                         escape::terminal(failed->reproduce));
  if (recommendation.chosen) {
    const Variant& chosen = table.variants[*recommendation.chosen];
    prose += fmt::format("\n{} {}\n", ink.strong("Recommended:"),
                         escape::terminal(fmt::format("{}", fmt::join(chosen.varied, " "))));
    prose += "Of the candidates within 5 % of the best objective, it has the least traffic.\n";
    for (const std::string& reason : chosen.reasons) prose += escape::terminal(reason) + "\n";
    for (const std::string& caveat : chosen.other_caveats()) prose += "Caveat: " + escape::terminal(caveat) + "\n";
  }
  for (const std::string& sentence : table.variants[recommendation.chosen.value_or(0)].without_effect)
    prose += "Ignored: " + escape::terminal(sentence) + "\n";
  for (const std::string& sentence : recommendation.sentences) prose += escape::terminal(sentence) + "\n";
  text += wrapped(prose, columns);
  for (size_t i = 0; i < recommendation.configuration.size(); ++i)
    text += i == 0 ? "\n" + ink.strong(recommendation.configuration[i]) + "\n"
                   : "  " + recommendation.configuration[i] + "\n";
  return text;
}

}  // namespace wavetank::reports
