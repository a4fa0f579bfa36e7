// What became of the input of each scenario.
#include <algorithm>

#include "reports/ink.h"
#include "reports/page/sections.h"
#include "scenarios/accounting.h"

namespace wavetank::reports {
namespace {

using scenarios::AccountedCount;

void write_accounting_row(Html& html, const scenarios::ScenarioResult& scenario, const Accounting& accounting,
                          const std::vector<const AccountedCount*>& columns) {
  html.in("tr", {}, [&] {
    html.element("th", {{"scope", "row"}}, scenario.name);
    html.element("td", {{"class", "number"}}, counted(accounting.input, accounting.unit));
    for (const AccountedCount* column : columns) {
      const uint64_t count = accounting.*column->count;
      const bool missing = column->kind == AccountedCount::Kind::kDrop || column->count == &Accounting::lost;
      const std::optional<CountRange> limit = scenarios::limit_on(*column, scenario);
      html.element("td", {{"class", missing && count != 0 && !limit ? "number doubt" : "number"}},
                   count == 0 && column->count != &Accounting::delivered ? "–" : grouped(count));
    }
  });
}

}  // namespace

void write_accounting(Html& html, const Contents& page) {
  Accounting all;
  for (const scenarios::ScenarioResult& scenario : page.suite.scenarios)
    if (scenario.accounting) scenarios::add_accounting(*scenario.accounting, all);
  if (all.input == 0) return;
  std::vector<const AccountedCount*> columns;
  for (const AccountedCount& each : scenarios::accounted_counts())
    if (all.*each.count != 0 || each.count == &Accounting::delivered) columns.push_back(&each);
  const Html::Attributes section{
      {"id", "accounting"}, {"class", "not-on-paper"}, {"aria-labelledby", "accounting-title"}};
  html.in("section", section, [&] {
    write_heading(html, "accounting", "Accounting", "What became of the input, summed over each scenario's runs.");
    write_table(
        html, "Table of the input's outcomes", "Input by outcome",
        [&] {
          html.element("th", {{"scope", "col"}}, "Scenario");
          html.element("th", {{"scope", "col"}, {"class", "number"}}, "Input");
          for (const AccountedCount* column : columns) {
            std::string label(column->label);
            label.front() = static_cast<char>(label.front() - 'a' + 'A');
            html.element("th", {{"scope", "col"}, {"class", "number"}}, label);
          }
        },
        [&] {
          for (const scenarios::ScenarioResult& scenario : page.suite.scenarios)
            if (scenario.accounting) write_accounting_row(html, scenario, *scenario.accounting, columns);
        });
  });
}

}  // namespace wavetank::reports
