// The usual failures of each job: typical and worst figures against its objective.
#include <fmt/format.h>

#include <string>
#include <vector>

#include "reports/page/key_figure_views.h"
#include "reports/page/sections.h"
#include "reports/usual_failures.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

void write_usual_head(Html& html, const std::vector<FailureColumn>& columns) {
  html.element("th", {{"scope", "col"}}, "Failure");
  html.element("th", {{"scope", "col"}}, "Verdict");
  for (const FailureColumn& column : columns)
    for (const char* kind : {"Typical", "Worst"})
      html.element("th", {{"scope", "col"}, {"class", "number"}}, fmt::format("{} {}", kind, column.title));
}

void write_usual_row(Html& html, const FailureRow& row, const std::vector<FailureColumn>& columns,
                     const std::vector<ScenarioFigures>& all) {
  html.in("th", {{"scope", "row"}}, [&] {
    html.text(row.title);
    if (!row.description.empty()) html.in("span", {{"class", "summary"}}, [&] { html.prose(row.description); });
    for (const std::string& note : row.notes) html.in("span", {{"class", "summary"}}, [&] { html.prose(note); });
  });
  html.in("td", {}, [&] {
    for (const ScenarioFigures& one : all)
      if (one.scenario->name == row.scenario) write_key_badge(html, one);
  });
  for (const FailureColumn& column : columns) {
    const std::optional<FailureFigure>& figure = row.*column.figure;
    html.element("td", {{"class", "number"}}, figure ? figure_text(figure->typical, figure->typical_censored) : "–");
    html.element("td", {{"class", figure && figure->over_limit() ? "number bad" : "number"}},
                 figure ? figure_text(figure->worst, figure->worst_censored) : "–");
  }
}

void write_usual_objective(Html& html, const std::vector<FailureColumn>& columns) {
  html.element("th", {{"scope", "row"}}, "objective");
  html.element("td", "");
  for (const FailureColumn& column : columns) {
    html.element("td", "");
    html.element("td", {{"class", "number"}}, column.limit ? for_people(*column.limit) : "not set");
  }
}

}  // namespace

void write_usual_failures(Html& html, const Contents& page) {
  const std::vector<ScenarioFigures> all = worst_first(page.suite, page.comparison);
  size_t number = 0;
  for (const FailureTable& table : failure_tables(page.suite)) {
    const std::string id = fmt::format("usual-failures-{}", ++number);
    const std::string title = "Usual failures of " + table.job;
    const std::vector<FailureColumn> columns = failure_columns(table);
    html.in("div", {{"id", id}, {"class", "panel usual"}}, [&] {
      write_heading(html, id, title, failure_legend(page.suite, table));
      write_table(
          html, "Table: " + title, title, [&] { write_usual_head(html, columns); },
          [&] {
            for (const FailureRow& row : table.failures)
              html.in("tr", {}, [&] { write_usual_row(html, row, columns, all); });
            html.in("tr", {}, [&] { write_usual_objective(html, columns); });
          });
    });
  }
}

}  // namespace wavetank::reports
