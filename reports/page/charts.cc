// A new chart is one line in kCharts. A chart of one scenario has the scenario's place in the suite as its index.
#include "reports/page/charts.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/check.h"
#include "base/ranges.h"
#include "reports/answers/cause_blocks.h"
#include "reports/answers/suite_document.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/document/render.h"
#include "reports/figures/worst_run.h"
#include "reports/page/run_view.h"
#include "reports/page/scenario_rows.h"
#include "reports/page/sections.h"
#include "reports/page/usual_failures_section.h"
#include "reports/text/words.h"
#include "reports/verdict/verdict.h"

namespace wavetank::reports {
namespace {

ScenarioFigures scenario_at(const Contents& page, const doc::Chart& chart) {
  const std::vector<ScenarioFigures> all = worst_first(page.suite, page.comparison);
  return *ranges::find(all, &page.suite.scenarios.at(chart.index), &ScenarioFigures::scenario);
}

void draw_key_figures(Html& html, const Contents& page, const doc::Chart& chart) {
  write_shown_tiles(html, page, scenario_at(page, chart));
}

void draw_worst_figures(Html& html, const Contents& page, const doc::Chart& /*chart*/) {
  write_key_tiles(html, worst_figures(worst_first(page.suite)));
}

void draw_faults(Html& html, const Contents& page, const doc::Chart& chart) {
  write_fault_table(html, scenario_at(page, chart));
}

void draw_timeline(Html& html, const Contents& page, const doc::Chart& chart) {
  const bool alone = page.suite.scenarios.size() == 1;
  write_scenario_timeline(html, page, scenario_at(page, chart), {.name_scenario = !alone, .with_metrics = alone});
}

void draw_scenario_list(Html& html, const Contents& page, const doc::Chart& /*chart*/) {
  write_scenario_list(html, page, worst_first(page.suite, page.comparison));
}

/// Each block of the fallback is a panel.
void draw_advice(Html& html, const Contents& /*page*/, const doc::Chart& chart) {
  const doc::Blocks panels = doc::in_view(chart.fallback, doc::kPage);
  if (panels.empty()) return;
  const Element div(html, "div", {{"class", "advice-panel"}});
  for (const doc::Block& panel : panels) {
    const bool is_remedy = std::get<doc::Section>(panel.content).id == "best-remedy";
    html.in("div", {{"class", is_remedy ? "best-remedy" : ""}}, [&] { write_blocks(html, {panel}); });
  }
}

void draw_failure(Html& html, const Contents& page, const doc::Chart& chart) {
  html.in("div", {{"class", "failure"}}, [&] { write_blocks(html, chart.fallback, charts_of(page)); });
}

/// The details of the run on the first sheet; for a search, a list of the runs that kept their details.
void draw_depth(Html& html, const Contents& page) {
  constexpr size_t kMostPlans = 12;
  const harness::SuiteResult& suite = page.suite;
  std::vector<ScenarioFigures> kept = worst_first(suite, page.comparison);
  std::erase_if(kept, [&](const ScenarioFigures& one) { return run_in_depth(suite, one) == nullptr; });
  if (kept.empty()) return;
  if (suite.exploration || suite.sweep || !suite.real_searches.empty()) {
    kept.resize(std::min(kept.size(), kMostPlans));
    const FoldedSection section(
        html, {.id = "depth", .title = "Timelines of the worst runs", .open = kept.front().scenario->failing > 0});
    write_scenario_list(html, page, kept);
  } else if (suite.scenarios.size() == 1) {
    const harness::RunResult& run = *run_in_depth(suite, kept.front());
    const FoldedSection section(html, {"depth", "Details of the run with " + run_label(kept.front(), run)});
    write_depth(html, run);
  }
}

void draw_summary_to_copy(Html& html, const Contents& page) {
  // The comparison's sentences quote medians, which would give a figure a second value.
  const std::vector<std::string> sentences = doc::to_sentences(suite_answer({page.suite, nullptr, page.trends}).blocks);
  const std::string sent =
      fmt::format("{}: {}.\n{}", title_of(page.suite), verdict_of(page).in_a_sentence(), fmt::join(sentences, "\n"));
  const Element details(html, "details", {{"class", "alternative in-short"}});
  html.element("summary", "The summary as text");
  write_blocks(html, sentence_blocks(sentences));
  html.element("button", {{"type", "button"}, {"class", "copy"}, {"data-copy", sent}, {"hidden", ""}},
               "Copy this summary");
}

/// For a chart of the whole suite.
template <void (*Write)(Html&, const Contents&)>
void of_suite(Html& html, const Contents& page, const doc::Chart& /*chart*/) {
  Write(html, page);
}

struct ChartKind {
  std::string_view id;
  void (*draw)(Html&, const Contents&, const doc::Chart&);
};

constexpr ChartKind kCharts[] = {
    {"advice", draw_advice},
    {"appendix", of_suite<write_appendix>},
    {kCauseChart, write_cause_chart},
    {"coverage", of_suite<write_coverage>},
    {"depth", of_suite<draw_depth>},
    {"failure", draw_failure},
    {"faults", draw_faults},
    {"history", of_suite<write_history>},
    {"key-figures", draw_key_figures},
    {"recovery", of_suite<write_recovery>},
    {"scenario-list", draw_scenario_list},
    {"scenarios", of_suite<write_scenarios>},
    {"summary-to-copy", of_suite<draw_summary_to_copy>},
    {"timeline", draw_timeline},
    {"usual-failures", write_usual_failures},
    {"worst-figures", draw_worst_figures},
    {"year", of_suite<write_year>},
};

}  // namespace

DrawChart charts_of(const Contents& page) {
  return [&page](Html& html, const doc::Chart& chart) {
    const auto* const kind = ranges::find(kCharts, chart.id, &ChartKind::id);
    CHECK(kind != std::end(kCharts), "nothing draws the chart {}", chart.id);
    kind->draw(html, page, chart);
  };
}

}  // namespace wavetank::reports
