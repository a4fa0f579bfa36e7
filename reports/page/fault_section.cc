// The same cells as on the terminal.
#include "reports/page/fault_section.h"

#include "reports/fault_table.h"
#include "reports/page/elements.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

void write_fault_cell(Html& html, const FaultCell& cell) {
  if (cell.status == FaultCell::Status::kMissed)
    html.element("td", {{"class", "number bad"}}, "✗ " + cell.text);
  else
    write_number(html, (cell.status == FaultCell::Status::kMet ? "✓ " : "") + cell.text);
}

void write_fault_row(Html& html, const FaultRow& row, bool with_gap) {
  const Element tr(html, "tr");
  html.element("th", {{"scope", "row"}}, row.id.empty() ? "–" : row.id);
  html.prose("td", {}, row.description + (row.remark.empty() ? "" : "; " + row.remark));
  write_fault_cell(html, row.recovery);
  if (with_gap) write_fault_cell(html, row.output_gap);
}

bool repeats_tiles(const FaultTable& table, size_t runs) {
  const FaultRow& row = table.rows.front();
  return table.rows.size() == 1 &&
         (runs == 1 || (row.remark.empty() && !row.recovery.is_range && !row.output_gap.is_range));
}

}  // namespace

void write_fault_table(Html& html, const ScenarioFigures& one) {
  const FaultTable table = fault_table(one);
  if (table.rows.empty() || repeats_tiles(table, one.runs.size())) return;
  Columns figures = number_columns({capitalized(table.recovery_title)});
  if (!table.gap_title.empty()) figures.names.push_back(capitalized(table.gap_title));
  const Element div(html, "div", {{"class", "panel usual"}});
  const PageTable rows(html, {"Table: each fault", "Each fault, from the fastest to the slowest seed"},
                       {text_columns({"Fault", "What happens"}), figures});
  for (const FaultRow& row : table.rows) write_fault_row(html, row, !table.gap_title.empty());
}

}  // namespace wavetank::reports
