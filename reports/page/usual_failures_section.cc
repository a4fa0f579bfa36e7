// The usual failures of each job: typical and worst figures against its objective.
#include <fmt/format.h>

#include <string>
#include <vector>

#include "reports/page/sections.h"
#include "reports/usual_failures.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

void write_usual_row(Html& html, const FailureRow& row, const std::vector<FailureColumn>& columns,
                     const std::vector<ScenarioFigures>& all) {
  html.in("th", {{"scope", "row"}}, [&] {
    html.text(row.title);
    if (!row.description.empty()) html.prose("span", {{"class", "summary"}}, row.description);
    for (const std::string& note : row.notes) html.prose("span", {{"class", "summary"}}, note);
  });
  html.in("td", {}, [&] {
    for (const ScenarioFigures& one : all)
      if (one.scenario->name == row.scenario) write_key_badge(html, one);
  });
  for (const FailureColumn& column : columns) {
    const std::optional<FailureFigure>& figure = row.*column.figure;
    write_number(html, figure ? figure_text(figure->typical, figure->typical_censored) : "–");
    html.element("td", {{"class", figure && figure->over_limit() ? "number bad" : "number"}},
                 figure ? figure_text(figure->worst, figure->worst_censored) : "–");
  }
}

void write_usual_objective(Html& html, const std::vector<FailureColumn>& columns) {
  html.element("th", {{"scope", "row"}}, "limit");
  html.element("td", "");
  for (const FailureColumn& column : columns) {
    html.element("td", "");
    write_number(html, column.limit ? for_people(*column.limit) : "not set");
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
    const Element div(html, "div", {{"id", id}, {"class", "panel usual"}});
    write_heading(html, id, title, failure_legend(page.suite, table));
    Columns figures = number_columns({});
    for (const FailureColumn& column : columns)
      for (const char* kind : {"Typical", "Worst"}) figures.names.push_back(fmt::format("{} {}", kind, column.title));
    const PageTable rows(html, {"Table: " + title, title}, {text_columns({"Failure", "Verdict"}), figures});
    for (const FailureRow& row : table.failures) html.in("tr", {}, [&] { write_usual_row(html, row, columns, all); });
    html.in("tr", {}, [&] { write_usual_objective(html, columns); });
  }
}

}  // namespace wavetank::reports
