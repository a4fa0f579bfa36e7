// Selects the blocks, rows and columns of one view.
#include "reports/document/document.h"

namespace wavetank::reports::doc {
namespace {

bool appears(Shown shown, Shown view) { return (shown & view) != 0; }

// Each overload removes the parts that are not in the view, and returns whether anything is left.

bool narrow(Verdict& /*verdict*/, Shown /*view*/) { return true; }
bool narrow(Chart& /*chart*/, Shown /*view*/) { return true; }
bool narrow(Paragraph& paragraph, Shown /*view*/) { return !paragraph.text.empty(); }
bool narrow(List& list, Shown /*view*/) { return !list.items.empty(); }
bool narrow(Figures& figures, Shown /*view*/) { return !figures.figures.empty(); }
bool narrow(Command& command, Shown /*view*/) { return !command.command.empty(); }
bool narrow(Code& code, Shown /*view*/) { return !code.lines.empty(); }

bool narrow(Finding& finding, Shown view) {
  finding.details = in_view(finding.details, view);
  return true;
}

bool narrow(Section& section, Shown view) {
  section.blocks = in_view(section.blocks, view);
  return !section.blocks.empty();
}

bool narrow(Table& table, Shown view) {
  std::erase_if(table.rows, [&](const Table::Row& row) { return !appears(row.shown, view); });
  for (Table::Row& row : table.rows) {
    row.cells.resize(table.columns.size());
    std::vector<Text> cells;
    for (size_t i = 0; i < row.cells.size(); ++i)
      if (appears(table.columns[i].shown, view)) cells.push_back(std::move(row.cells[i]));
    row.cells = std::move(cells);
  }
  std::erase_if(table.columns, [&](const Table::Column& column) { return !appears(column.shown, view); });
  return !table.rows.empty() && !table.columns.empty();
}

}  // namespace

Blocks in_view(const Blocks& blocks, Shown view) {
  Blocks shown;
  for (const Block& block : blocks) {
    if (!appears(block.shown, view)) continue;
    if (const auto* const chart = std::get_if<Chart>(&block.content); chart != nullptr && view != kPage) {
      Blocks fallback = in_view(chart->fallback, view);
      if (!fallback.empty()) fallback.front().apart |= block.apart;
      append(shown, fallback);
      continue;
    }
    Block copy = block;
    if (std::visit([&](auto& content) { return narrow(content, view); }, copy.content))
      shown.push_back(std::move(copy));
  }
  return shown;
}

}  // namespace wavetank::reports::doc
