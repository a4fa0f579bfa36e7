// A bar for the shown recovery from each failure, by phase, against the limit.
#include "reports/page/usual_failures_section.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/ranges.h"
#include "reports/answers/usual_failures_document.h"
#include "reports/answers/usual_findings.h"
#include "reports/figures/worst_run.h"
#include "reports/page/document_html.h"
#include "reports/page/phase_bar.h"
#include "reports/page/scenario_rows.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

std::vector<RecoveryPart> phases_of_failure(const harness::SuiteResult& suite, const ScenarioFigures& one) {
  const harness::RunResult* const run = headline_run(suite, one);
  const faults::Recovery* const episode = run != nullptr ? harness::slowest_episode(*run) : nullptr;
  if (episode == nullptr) return {};
  std::vector<RecoveryPart> parts = parts_of(*run, *episode);
  // Results up to release 0.6 do not keep the runs at other phases.
  if (const KeyFigure* const time = one.find("recovery_time");
      time != nullptr && time->run == nullptr && time->value > episode->total().ns)
    parts.push_back(
        {"longer at another moment", "", "phase-unfinished", Duration{time->value.value_or(0)} - episode->total()});
  return parts;
}

/// A job that never recovers has a bar as long as the simulation, which is cut off so that the others stay readable.
Duration scale_of_failures(const FailureTable& table, const std::vector<std::vector<RecoveryPart>>& bars,
                           std::optional<Duration> limit) {
  std::vector<std::vector<RecoveryPart>> finished;
  for (size_t i = 0; i < bars.size(); ++i)
    if (const std::optional<FailureFigure>& time = table.failures[i].recovery_time; time && !time->worst_censored)
      finished.push_back(bars[i]);
  const Duration whole = phase_scale(bars, limit);
  const Duration readable = phase_scale(finished, limit) * 3 / 2;
  return readable > 0_s ? std::min(whole, readable) : whole;
}

doc::Text limit_words(const FailureColumn& column) {
  return column.limit ? doc::text("limit {}", *column.limit) : "no limit";
}

void write_failure_head(Html& html, const std::vector<FailureColumn>& columns) {
  const Element head(html, "div", {{"class", "row-head"}, {"aria-hidden", "true"}});
  html.element("span", {{"class", "verdict-cell"}}, "Verdict");
  html.element("span", {{"class", "what"}}, "Failure");
  html.element(
      "span", {{"class", "bar-cell"}},
      !columns.empty() && columns.front().limit ? "Recovery by phase; the line is the limit" : "Recovery by phase");
  for (const FailureColumn& column : columns)
    html.in("span", {{"class", "cell"}}, [&] {
      html.text(capitalized(column.name));
      html.in("span", {{"class", "cell-limit"}}, [&] { write_text(html, limit_words(column)); });
    });
}

/// A narrow screen hides the head, so each cell repeats its name and its limit.
void write_failure_cells(Html& html, const FailureRow& row, const std::vector<FailureColumn>& columns) {
  for (const FailureColumn& column : columns) {
    const Element cell(html, "span", {{"class", "cell"}});
    html.element("span", {{"class", "cell-name"}}, capitalized(column.name) + " ");
    html.in("span", {{"class", "figure"}}, [&] { write_text(html, worst_cell(row, column)); });
    if (const std::optional<FailureFigure>& own = row.*column.figure; column.limit && own && own->limit == column.limit)
      html.in("span", {{"class", "cell-name"}}, [&] { write_text(html, doc::text(" ({})", limit_words(column))); });
  }
}

}  // namespace

void write_usual_failures(Html& html, const Contents& page, const doc::Chart& chart) {
  const std::vector<FailureTable> tables = failure_tables(page.suite);
  const FailureTable& table = tables.at(chart.index);
  const std::vector<ScenarioFigures> all = worst_first(page.suite);
  std::vector<FailureColumn> columns = failure_columns(table);
  std::erase_if(columns, [](const FailureColumn& column) { return !column.is_main; });
  const auto figures_of = [&](const FailureRow& row) -> const ScenarioFigures& {
    return *ranges::find(all, &scenario_of(page.suite, row), &ScenarioFigures::scenario);
  };
  std::vector<std::vector<RecoveryPart>> bars;
  bars.reserve(table.failures.size());
  for (const FailureRow& row : table.failures) bars.push_back(phases_of_failure(page.suite, figures_of(row)));
  std::optional<Duration> limit;
  for (const FailureRow& row : table.failures) limit = std::max(limit, scenario_of(page.suite, row).recovery_limit);
  const Duration scale = scale_of_failures(table, bars, limit);
  html.element("h2", {{"class", "hidden"}}, "Each failure");
  const Element div(html, "div", {{"class", "usual"}});
  html.in("div", {{"class", "rows with-bars"}}, [&] {
    write_failure_head(html, columns);
    ScenarioRows rows(html, page, tables.size() == 1 ? 0 : chart.index + 1);
    for (size_t i = 0; i < bars.size(); ++i) {
      const FailureRow& row = table.failures[i];
      const ScenarioFigures& one = figures_of(row);
      rows.row(one, row.title, failure_description(row), [&] {
        html.in("span", {{"class", "bar-cell"}},
                [&] { write_phase_bar(html, bars[i], scale, one.scenario->recovery_limit); });
        write_failure_cells(html, row, columns);
        if (const std::vector<std::string> problems = plain_problems(page.suite, row); !problems.empty())
          html.prose("span", {{"class", "problems"}}, capitalized(joined(problems, " · ")));
      });
    }
  });
  write_phase_legend(html, bars);
}

}  // namespace wavetank::reports
