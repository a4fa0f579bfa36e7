// Key figures on a page: tiles for one scenario, and a table for several.
// A figure has a mark beside its colour, so that its status survives on paper and for a screen reader.
#include <fmt/format.h>

#include <algorithm>

#include "reports/format_remarks.h"
#include "reports/ink.h"
#include "reports/page/sections.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

/// They fill the first sheet, with the verdict and the chart.
constexpr size_t kKeyRowsOnPaper = 8;

std::string marked_note(const KeyFigure& figure) {
  using Status = KeyFigure::Status;
  if (figure.status == Status::kUnlimited) return figure.note;
  return (figure.status == Status::kMet ? "✓ " : figure.status >= Status::kMissed ? "✗ " : "! ") + figure.note;
}

/// The figure against its limit, on a bar that ends with the larger of the two.
void write_meter(Html& html, const KeyFigure& figure) {
  if (!figure.value || figure.limit <= 0) return;
  const auto whole = static_cast<double>(std::max(*figure.value, figure.limit.value_or(0)));
  const Element svg(html, "svg", {{"class", "meter"}, {"aria-hidden", "true"}});
  html.empty("rect",
             {{"class", "used"}, {"width", percent(static_cast<double>(*figure.value), whole)}, {"height", "6"}});
  if (figure.value > figure.limit)
    html.empty("rect", {{"class", "end"},
                        {"x", percent(static_cast<double>(figure.limit.value_or(0)), whole)},
                        {"width", "3"},
                        {"height", "6"}});
}

void write_key_cell(Html& html, const KeyFigure* figure) {
  if (figure == nullptr) return html.element("td", {{"class", "number"}, {"data-value", "-1"}}, "–");
  const Html::Attributes attributes{{"class", fmt::format("number {}", figure->tone())},
                                    {"data-value", std::to_string(figure->value.value_or(-1))}};
  const Element td(html, "td", attributes);
  html.text(figure->text);
  const bool limited = figure->status != KeyFigure::Status::kUnlimited;
  if (limited && (figure->is_time() || figure->limit))
    html.element("span", {{"class", "summary"}}, marked_note(*figure));
}

}  // namespace

void write_key_badge(Html& html, const ScenarioFigures& one) {
  using Conclusion = scenarios::ScenarioResult::Conclusion;
  const scenarios::ScenarioResult& scenario = *one.scenario;
  if (one.regressed && scenario.conclusion != Conclusion::kFailed)
    html.element("span", explained("regressed", {{"class", "badge bad"}}), "✗ regressed");
  else if (scenario.conclusion == Conclusion::kPassed && !one.is_clean())
    html.element("span", {{"class", "badge doubt"}},
                 one.has(KeyFigure::Status::kStalled) ? "! long outage" : "! drops");
  else
    write_conclusion(html, scenario.conclusion);
  if (scenario.failing > 0 && scenario.runs > 1)
    html.element("span", {{"class", "summary"}},
                 fmt::format("in {} of {}", scenario.failing, counted(scenario.runs, "run")));
}

void write_key_tiles(Html& html, const std::vector<KeyFigure>& figures) {
  if (figures.empty()) return;
  const Element ul(html, "ul", {{"class", "tiles key-tiles"}, {"aria-label", "Key figures"}});
  for (const KeyFigure& figure : figures) {
    const Element li(html, "li", {{"class", fmt::format("tile {}{}", figure.is_time() ? "time " : "", figure.tone())}});
    html.element("span", explained(figure.name, {{"class", "name"}}), figure.name);
    html.element("span", {{"class", "figure"}}, figure.text);
    write_meter(html, figure);
    html.element("span", {{"class", "note"}}, marked_note(figure));
  }
}

void write_key_table(Html& html, const scenarios::SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  const std::vector<KeyFigure> columns = worst_figures(all);
  std::vector<Columns> head{text_columns({"Scenario", "Verdict"})};
  for (const KeyFigure& column : columns) head.push_back(term_columns({column.name}));
  const Element div(html, "div", {{"id", "key-figures"}});
  PageTable table(html, {"Table of key figures", "Key figures of each scenario, worst first"}, head);
  for (size_t i = 0; i < all.size(); ++i) {
    const ScenarioFigures& one = all[i];
    const Element tr(html, "tr",
                     i < kKeyRowsOnPaper ? Html::Attributes{} : Html::Attributes{{"class", "not-on-paper"}});
    html.in("th", {{"scope", "row"}}, [&] {
      html.text(distinct_name(suite, one.scenario->name, one.scenario->path));
      if (!one.scenario->summary.empty()) html.element("span", {{"class", "summary"}}, one.scenario->summary);
    });
    html.in("td", {}, [&] { write_key_badge(html, one); });
    for (const KeyFigure& column : columns) write_key_cell(html, one.find(column.key));
  }
  table.close();
  write_rest_of_paper(html, std::min(all.size(), kKeyRowsOnPaper), all.size());
}

}  // namespace wavetank::reports
