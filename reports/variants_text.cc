// The comparison of variants for the terminal and as JSON.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "env/escape.h"
#include "reports/described_json.h"
#include "reports/ink.h"
#include "reports/variants.h"
#include "reports/words.h"
#include "reports/wrapped.h"

namespace wavetank::reports {
namespace {

using TextColumn = std::vector<std::string>;

std::string figure_value_text(double value, VariantFigure::Unit unit) {
  if (unit == VariantFigure::Unit::kSeconds) return for_people(Duration{std::llround(value * 1e9)});
  if (unit == VariantFigure::Unit::kBytes) return fmt::format("{:.2f} MB", value / 1e6);
  return value >= 99.5 ? grouped(static_cast<uint64_t>(std::llround(value))) : fmt::format("{:.2g}", value);
}

/// In the order of a recovery, as far as the variants agree on it.
std::vector<std::string> phase_names(const VariantTable& table) {
  std::vector<std::string> names;
  for (const Variant& variant : table.variants) {
    auto next = names.begin();
    for (const RecoveryPart& phase : variant.phases) {
      const auto known = std::ranges::find(names, phase.name);
      next = (known != names.end() ? known : names.insert(next, phase.name)) + 1;
    }
  }
  return names;
}

/// The labels, then one column per variant.
std::vector<TextColumn> variant_columns(const VariantTable& table) {
  const std::vector<std::string> phases = phase_names(table);
  std::vector<TextColumn> columns{{""}};
  const bool guarantees = !table.variants.front().guarantee.empty();
  if (guarantees) columns.front().emplace_back("Guarantee");
  for (const VariantFigure& figure : table.figures) columns.front().emplace_back(figure.label);
  if (!phases.empty()) columns.front().emplace_back("Mean recovery by phase");
  for (const std::string& phase : phases) columns.front().push_back("  " + phase);
  for (size_t i = 0; i < table.variants.size(); ++i) {
    const Variant& variant = table.variants[i];
    TextColumn& column = columns.emplace_back(TextColumn{column_title(variant)});
    if (guarantees) column.push_back(variant.guarantee);
    for (const VariantFigure& figure : table.figures)
      column.push_back(estimate_text(figure.estimates[i], figure.unit, table.seeds));
    if (!phases.empty()) column.emplace_back();
    for (const std::string& name : phases) {
      const auto phase = std::ranges::find(variant.phases, name, &RecoveryPart::name);
      column.push_back(phase == variant.phases.end() ? "–" : for_people(phase->length));
    }
  }
  return columns;
}

/// Variants that do not fit into `width` continue in another block.
std::string variant_blocks(std::vector<TextColumn> columns, size_t width) {
  for (TextColumn& column : columns) {
    const size_t widest = width_of(std::ranges::max(column, {}, width_of));
    for (std::string& cell : column) cell = padded(cell, widest + 3);
  }
  std::string text;
  for (size_t next = 1; next < columns.size();) {
    TextColumn lines = columns.front();
    do {
      for (size_t row = 0; row < lines.size(); ++row) lines[row] += columns[next][row];
      ++next;
    } while (next < columns.size() && (width == 0 || width_of(lines[0]) + width_of(columns[next][0]) <= width));
    text += "\n";
    for (const std::string& line : lines) text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  }
  return text;
}

/// Each of the variants' texts once, with the variants that have it: "LABEL (A, B): TEXT".
template <class TextsOf>
void add_grouped(const VariantTable& table, std::string_view label, TextsOf texts_of, std::vector<std::string>& lines) {
  std::vector<std::string> seen;
  for (const Variant& variant : table.variants)
    for (const std::string& text : texts_of(variant)) {
      if (text.empty() || std::ranges::count(seen, text) != 0) continue;
      seen.push_back(text);
      std::vector<std::string> names;
      for (const Variant& other : table.variants)
        if (std::ranges::count(texts_of(other), text) != 0) names.push_back(other.name);
      lines.push_back(fmt::format("{} ({}): {}", label, fmt::join(names, ", "), text));
    }
}

std::string variant_remarks(const VariantTable& table) {
  std::vector<std::string> lines = shared_remarks(table);
  add_grouped(
      table, "Caveat", [](const Variant& variant) { return variant.other_caveats(); }, lines);
  std::string text;
  for (const std::string& line : lines) text += escape::terminal(line) + "\n";
  return text;
}

JsonValue variant_json(const VariantTable& table, size_t number) {
  const Variant& variant = table.variants[number];
  JsonValue::Object figures;
  for (const VariantFigure& figure : table.figures) {
    const MeanEstimate& estimate = figure.estimates[number];
    if (estimate.runs == 0) continue;
    JsonValue::Object members{{"unit", as_json(figure.unit)}};
    members.push_back({"mean", as_json(estimate.mean)});
    members.push_back({"margin", as_json(estimate.margin)});
    members.push_back({"runs", as_json(estimate.runs)});
    members.push_back({"lower_bound", as_json(estimate.lower_bound)});
    figures.push_back({figure.name, {std::move(members)}});
  }
  JsonValue::Object phases;
  for (const RecoveryPart& phase : variant.phases)
    phases.push_back({phase.name, as_json(static_cast<double>(phase.length.ns) / 1e9)});
  return {JsonValue::Object{{"name", as_json(variant.name)},
                            {"settings", as_json(variant.varied)},
                            {"verdict", as_json(in_small_letters(variant.verdict))},
                            {"reasons", as_json(variant.reasons)},
                            {"reproduce", as_json(variant.reproduce)},
                            {"caveats", as_json(variant.caveats)},
                            {"without_effect", as_json(variant.without_effect)},
                            {"fidelity", as_json(variant.fidelity)},
                            {"notes", as_json(variant.notes)},
                            {"guarantee", as_json(variant.guarantee)},
                            {"figures", {std::move(figures)}},
                            {"phase_seconds", {std::move(phases)}}}};
}

JsonValue recommendation_json(const VariantTable& table) {
  if (!table.recommendation) return {};
  const VariantRecommendation& recommendation = *table.recommendation;
  JsonValue::List candidates;
  for (const auto& [objective, obstacle] : recommendation.candidates)
    candidates.push_back(
        {JsonValue::Object{{"objective", as_json(std::isfinite(objective) ? std::optional(objective) : std::nullopt)},
                           {"obstacle", as_json(obstacle)}}});
  const std::optional<size_t> chosen = recommendation.chosen;
  return {JsonValue::Object{{"objective", as_json(recommendation.objective)},
                            {"limits", as_json(recommendation.limits)},
                            {"candidates", {std::move(candidates)}},
                            {"settings", chosen ? as_json(table.variants[*chosen].varied) : JsonValue{}},
                            {"sentences", as_json(recommendation.sentences)},
                            {"configuration", as_json(recommendation.configuration)}}};
}

}  // namespace

std::string column_title(const Variant& variant) {
  const bool named = !variant.varied.empty() && variant.varied.front().find('=') == std::string::npos;
  return named ? fmt::format("{} {}", variant.name, variant.varied.front()) : variant.name;
}

std::string estimate_text(const MeanEstimate& estimate, VariantFigure::Unit unit, uint64_t seeds) {
  if (estimate.runs == 0) return "–";
  std::string text = (estimate.lower_bound ? "≥ " : "") + figure_value_text(estimate.mean, unit);
  // Equal values can leave a rounding error as the margin.
  if (const double margin = estimate.margin.value_or(0); !estimate.lower_bound && margin > estimate.mean * 1e-9)
    text += " ± " + figure_value_text(margin, unit);
  return estimate.runs == seeds ? text : fmt::format("{} ({})", text, counted(estimate.runs, "run"));
}

std::string estimate_legend(uint64_t seeds) {
  return fmt::format("Means over {}; ± is the 95 % confidence interval, and ≥ marks unfinished runs.",
                     counted(seeds, "seed"));
}

std::string interruption_text(const VariantTable& table) {
  return fmt::format("Interrupted after starting {} of {}; the figures cover the finished runs.", table.variants.size(),
                     counted(table.planned, "variant"));
}

std::vector<std::string> shared_remarks(const VariantTable& table) {
  std::vector<std::string> lines;
  add_grouped(
      table, "Fidelity", [](const Variant& variant) { return std::vector{variant.fidelity}; }, lines);
  add_grouped(
      table, "Ignored", [](const Variant& variant) { return variant.without_effect; }, lines);
  return lines;
}

std::string render_variants(const VariantTable& table, bool color, size_t columns) {
  const Ink ink(color);
  std::string head = fmt::format("{}: {}\n\n", table.scenario, counted(table.variants.size(), "variant"));
  for (const Variant& variant : table.variants) {
    head += fmt::format("{}  {}: {}\n", ink.strong(variant.name),
                        escape::terminal(fmt::format("{}", fmt::join(variant.varied, " "))),
                        ink.toned(variant.tone, in_small_letters(variant.verdict)));
    if (!variant.notes.empty())
      head += fmt::format("   {}\n", escape::terminal(fmt::format("{}", fmt::join(variant.notes, " "))));
    for (const std::string& reason : variant.reasons) head += fmt::format("   {}\n", escape::terminal(reason));
    if (!variant.reproduce.empty()) head += fmt::format("   Reproduce: {}\n", escape::terminal(variant.reproduce));
  }
  return wrapped(head, columns) + variant_blocks(variant_columns(table), columns) +
         wrapped("\n" + estimate_legend(table.seeds) + "\n" + variant_remarks(table) +
                     (table.interrupted ? interruption_text(table) + "\n" : ""),
                 columns);
}

std::string to_json(const VariantTable& table) {
  JsonValue::List variants;
  for (size_t i = 0; i < table.variants.size(); ++i) variants.push_back(variant_json(table, i));
  return to_text({JsonValue::Object{{"schema", as_json("wavetank.variants/1")},
                                    {"scenario", as_json(table.scenario)},
                                    {"runs_per_variant", as_json(table.seeds)},
                                    {"interrupted", as_json(table.interrupted)},
                                    {"variants", {std::move(variants)}},
                                    {"recommendation", recommendation_json(table)}}});
}

}  // namespace wavetank::reports
