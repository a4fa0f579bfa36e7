// The page of `compare`: each variant's verdict, the table of figures, and charts.
#include <fmt/format.h>

#include <algorithm>

#include "reports/ink.h"
#include "reports/page/recovery_share.h"
#include "reports/page/sections.h"
#include "reports/variants.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

std::string variant_label(const Variant& variant) {
  return fmt::format("{}: {}", variant.name, fmt::join(variant.varied, ", "));
}

void write_variant_recommendation(Html& html, const VariantTable& table) {
  const VariantRecommendation& recommendation = *table.recommendation;
  if (recommendation.chosen)
    html.element("p", {{"class", "sentence"}}, "Recommended: " + variant_label(table.variants[*recommendation.chosen]));
  html.element("p", {{"class", "remark"}}, fmt::format("Goal: {}.", goal_text(recommendation)));
  for (const std::string& sentence : recommendation.sentences) html.element("p", {{"class", "remark"}}, sentence);
  if (recommendation.configuration.empty()) return;
  html.element("p", {{"class", "remark"}}, recommendation.configuration.front());
  write_copyable(html, fmt::format("{}", fmt::join(recommendation.configuration.begin() + 1,
                                                   recommendation.configuration.end(), "\n")));
}

void write_variant_verdicts(Html& html, const VariantTable& table, const std::string& build) {
  html.in("section", {{"class", "verdict"}, {"id", "verdict"}, {"aria-labelledby", "verdict-title"}}, [&] {
    html.element("h1", {{"id", "verdict-title"}, {"class", "long"}},
                 fmt::format("{} of {}", counted(table.variants.size(), "variant"), table.scenario));
    if (table.interrupted) html.element("p", {{"class", "sentence"}}, interruption_text(table));
    if (table.recommendation) write_variant_recommendation(html, table);
    for (const Variant& variant : table.variants) {
      html.in("p", {{"class", "sentence"}}, [&] {
        html.text(variant_label(variant) + " ");
        html.element("span", {{"class", fmt::format("badge {}", variant.tone)}}, in_small_letters(variant.verdict));
      });
      if (!variant.notes.empty())
        html.in("p", {{"class", "remark"}}, [&] { html.prose(fmt::format("{}", fmt::join(variant.notes, " "))); });
      if (table.recommendation)
        if (const std::string& obstacle = table.recommendation->candidates[&variant - table.variants.data()].obstacle;
            !obstacle.empty())
          html.element("p", {{"class", "remark"}}, "Not recommended: " + obstacle);
      for (const std::string& reason : variant.reasons) html.element("p", {{"class", "remark"}}, reason);
      if (!variant.reproduce.empty()) write_copyable(html, variant.reproduce);
      for (const std::string& caveat : variant.other_caveats())
        html.element("p", {{"class", "remark quiet"}}, "Caveat: " + caveat);
    }
    for (const std::string& remark : shared_remarks(table)) html.element("p", {{"class", "remark"}}, remark);
    html.element("p", {{"class", "remark quiet"}}, build);
  });
}

void write_variant_figures(Html& html, const VariantTable& table) {
  const auto head = [&] {
    html.element("th", {{"scope", "col"}}, "Figure");
    for (const Variant& variant : table.variants)
      html.element("th", {{"scope", "col"}, {"class", "number"}, {"title", variant_label(variant)}},
                   column_title(variant));
  };
  const auto body = [&] {
    if (!table.variants.front().guarantee.empty())
      html.in("tr", {}, [&] {
        html.element("th", {{"scope", "row"}}, "Guarantee");
        for (const Variant& variant : table.variants) html.element("td", {{"class", "number"}}, variant.guarantee);
      });
    for (const VariantFigure& figure : table.figures)
      html.in("tr", {}, [&] {
        html.element("th", {{"scope", "row"}}, figure.label);
        for (const MeanEstimate& estimate : figure.estimates)
          html.element("td", {{"class", "number"}}, estimate_text(estimate, figure.unit, table.seeds));
      });
  };
  html.in("section", {{"id", "figures"}, {"aria-labelledby", "figures-title"}}, [&] {
    write_heading(html, "figures", "Figures", estimate_legend(table.seeds));
    write_table(html, "Table of figures", "The figures of each variant", head, body);
  });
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
    html.in("svg", {{"class", "bar"}, {"aria-hidden", "true"}}, [&] {
      html.empty("rect", {{"class", "phase-replay"}, {"width", percent(estimate.mean, scale)}, {"height", "18"}});
      const double margin = estimate.lower_bound ? 0 : estimate.margin.value_or(0);
      html.empty("line", {{"x1", percent(std::max(0.0, estimate.mean - margin), scale)},
                          {"x2", percent(estimate.mean + margin, scale)},
                          {"y1", "9"},
                          {"y2", "9"},
                          {"stroke", "currentColor"},
                          {"stroke-width", "3"}});
    });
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
    if (!variant.phases.empty())
      write_parts(html, variant.phases, longest, [](Duration length) { return for_people(length); });
  }
}

}  // namespace

void write_variants(Html& html, const VariantTable& table, const std::string& build) {
  write_variant_verdicts(html, table, build);
  write_variant_figures(html, table);
  html.in("section", {{"id", "charts"}, {"aria-labelledby", "charts-title"}}, [&] {
    write_heading(html, "charts", "Charts", "A bar is the mean, and the line at its end the confidence interval.");
    for (const VariantFigure& figure : table.figures)
      if (figure.name == "output_gap" || figure.name.ends_with("latency_p99") || figure.name == "lost" ||
          figure.name == "duplicated" ||
          (figure.name.starts_with("system.") && figure.unit == VariantFigure::Unit::kSeconds))
        write_estimate_bars(html, table, figure);
    write_variant_phases(html, table);
  });
}

}  // namespace wavetank::reports
