// The page of `compare`: the answer, the figures, each variant's setup, and charts.
#include <fmt/format.h>

#include <algorithm>

#include "reports/ink.h"
#include "reports/page/recovery_share.h"
#include "reports/page/sections.h"
#include "reports/variants.h"
#include "reports/variants_conclusion.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

std::string variant_label(const Variant& variant) {
  return fmt::format("{}: {}", variant.name, fmt::join(variant.varied, ", "));
}

void write_stored_recommendation(Html& html, const VariantTable& table) {
  if (!table.recommendation) return;
  const std::vector<std::string> sentences = recommendation_sentences(table);
  html.element("p", {{"class", "sentence"}}, sentences.front());
  html.element("p", {{"class", "remark"}}, fmt::to_string(fmt::join(sentences.begin() + 1, sentences.end(), " ")));
  const std::vector<std::string>& lines = table.recommendation->configuration;
  if (lines.empty()) return;
  html.element("h2", {{"class", "minor"}}, lines.front());
  write_copyable_lines(html, {lines.begin() + 1, lines.end()});
}

void write_variant_setup(Html& html, const Variant& variant) {
  html.in("h3", {}, [&] {
    html.text(variant_label(variant) + " ");
    html.element("span", {{"class", fmt::format("badge {}", variant.tone)}}, in_small_letters(variant.verdict));
  });
  if (!variant.deciding.empty()) {
    const Element ul(html, "ul");
    for (const std::string& setting : variant.deciding) html.element("li", setting);
  }
  if (!variant.notes.empty())
    html.prose("p", {{"class", "remark quiet"}}, fmt::format("{}", fmt::join(variant.notes, " ")));
  for (const std::string& reason : variant.reasons) html.element("p", {{"class", "remark"}}, reason);
  if (!variant.reproduce.empty()) write_copyable(html, variant.reproduce);
  write_remedies(html, variant.remedies);
  for (const std::string& caveat : variant.other_caveats())
    html.element("p", {{"class", "remark quiet"}}, "Caveat: " + caveat);
}

void write_variant_setups(Html& html, const VariantTable& table, const std::string& build) {
  if (!table.unequal.empty()) {
    const PageSection section(html, "conditions", "Unequal conditions");
    for (const std::string& sentence : table.unequal) html.prose("p", {}, sentence);
  }
  const PageSection section(html, "variants", "Deciding settings and verdicts");
  for (const Variant& variant : table.variants) write_variant_setup(html, variant);
  html.element("h3", "What the models rest on");
  for (const std::string& remark : shared_remarks(table)) html.element("p", {{"class", "remark"}}, remark);
  html.element("p", {{"class", "remark quiet"}}, build);
}

void write_figure_group(Html& html, const VariantTable& table, FigureGroup group, const std::string& title) {
  if (std::ranges::count(table.figures, group, group_of) == 0) return;
  std::vector<Columns> columns{text_columns({"Figure"})};
  for (const Variant& variant : table.variants)
    columns.push_back({{column_title(variant, group)}, {{"class", "number"}, {"title", variant_label(variant)}}});
  html.element("h3", title);
  const PageTable rows(html, {title, "The figures of each variant"}, columns);
  if (group == FigureGroup::kFailure && !table.variants.front().guarantee.empty()) {
    const Element tr(html, "tr");
    html.element("th", {{"scope", "row"}}, "Guarantee");
    for (const Variant& variant : table.variants) write_number(html, variant.guarantee);
  }
  for (const VariantFigure& figure : table.figures)
    if (group_of(figure) == group) {
      const Element tr(html, "tr");
      html.element("th", {{"scope", "row"}}, figure.label);
      for (const MeanEstimate& estimate : figure.estimates)
        write_number(html, estimate_text(estimate, figure.unit, table.seeds));
    }
}

void write_estimate_bars(Html& html, const VariantTable& table, const VariantFigure& figure) {
  double scale = 0;
  for (const MeanEstimate& estimate : figure.estimates)
    scale = std::max(scale, estimate.mean + estimate.margin.value_or(0));
  if (scale == 0) return;
  html.element("h3", figure.label);
  for (size_t i = 0; i < table.variants.size(); ++i) {
    const MeanEstimate& estimate = figure.estimates[i];
    html.element(
        "p", {{"class", "axis-name"}},
        fmt::format("{} – {}", variant_label(table.variants[i]), estimate_text(estimate, figure.unit, table.seeds)));
    const Element svg(html, "svg", {{"class", "bar"}, {"aria-hidden", "true"}});
    html.empty("rect", {{"class", "phase-replay"}, {"width", percent(estimate.mean, scale)}, {"height", "18"}});
    const double margin = estimate.lower_bound ? 0 : estimate.margin.value_or(0);
    html.empty("line", {{"x1", percent(std::max(0.0, estimate.mean - margin), scale)},
                        {"x2", percent(estimate.mean + margin, scale)},
                        {"y1", "9"},
                        {"y2", "9"},
                        {"stroke", "currentColor"},
                        {"stroke-width", "3"}});
  }
}

void write_variant_phases(Html& html, const VariantTable& table) {
  Duration longest;
  for (const Variant& variant : table.variants) {
    Duration total;
    for (const RecoveryPart& phase : variant.phases) total += phase.length;
    longest = std::max(longest, total);
  }
  if (longest == 0_s) return;
  html.element("h3", "Mean recovery by phase");
  for (const Variant& variant : table.variants) {
    html.element("p", {{"class", "axis-name"}}, variant_label(variant) + (variant.phases.empty() ? " – none" : ""));
    if (!variant.phases.empty()) write_parts(html, variant.phases, longest);
  }
}

void write_variants_answer(Html& html, const VariantTable& table) {
  const VerdictSection section(html);
  html.element("h1", {{"id", "verdict-title"}, {"class", "long"}},
               fmt::format("{} of {}", counted(table.variants.size(), "variant"), table.scenario));
  write_opening(html, opening_of(table));
  write_stored_recommendation(html, table);
  const Element ul(html, "ul", {{"class", "legend marks"}});
  for (const Variant& variant : table.variants) html.element("li", variant_label(variant));
}

void write_variant_figures(Html& html, const VariantTable& table) {
  const PageSection section(html, "figures", "Figures", estimate_legend(table.seeds));
  for (const auto& [group, title] : kFigureGroups) write_figure_group(html, table, group, std::string(title));
}

}  // namespace

void write_variants(Html& html, const VariantTable& table, const std::string& build) {
  write_variants_answer(html, table);
  write_lag_chart(html, table);
  write_variant_figures(html, table);
  write_variant_setups(html, table, build);
  const PageSection section(html, "charts", "Charts",
                            "A bar is the mean, and the line at its end the confidence interval.");
  for (const VariantFigure& figure : table.figures)
    if (figure.name == "output_gap" || figure.name.ends_with("latency_p99") || figure.name == "lost" ||
        figure.name == "duplicated" ||
        (figure.name.starts_with("system.") && figure.unit == VariantFigure::Unit::kSeconds))
      write_estimate_bars(html, table, figure);
  write_variant_phases(html, table);
}

}  // namespace wavetank::reports
