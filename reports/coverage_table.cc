// Cells with the same reason share a letter, so that each reason is printed once.
#include "reports/coverage_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>

#include "scenarios/coverage.h"

namespace wavetank::reports {
namespace {

struct CellMark {
  std::string_view sign;
  std::string_view meaning;
};

/// In the order of SearchedFault::State.
constexpr std::array<CellMark, 6> kCellMarks{{{"…", "not reached"},
                                              {"0", "no effect"},
                                              {"✓", "passed"},
                                              {"?", "in doubt"},
                                              {"✗", "failed"},
                                              {"!", "known failure"}}};
constexpr std::array<std::string_view, 4> kSectionTitles{"nodes", "steps", "changes of ownership", "further faults"};

class CoverageTabulator {
 public:
  explicit CoverageTabulator(const scenarios::RealSearch& search) : search_(search) {}

  CoverageTables make() {
    CoverageTables made;
    for (size_t section = 0; section < kSectionTitles.size(); ++section)
      if (Details::Table table = table_of(section); !table.rows.empty()) made.tables.push_back(std::move(table));
    if (!marks_.empty()) made.legend.push_back(fmt::to_string(fmt::join(marks_, "   ")));
    for (size_t i = 0; i < reasons_.size(); ++i) made.legend.push_back(fmt::format("{} {}", letter_of(i), reasons_[i]));
    return made;
  }

 private:
  static size_t place_in(std::vector<std::string>& known, const std::string& text) {
    const auto found = std::ranges::find(known, text);
    if (found != known.end()) return static_cast<size_t>(found - known.begin());
    known.push_back(text);
    return known.size() - 1;
  }

  static std::string letter_of(size_t index) {
    constexpr size_t kLetters = 26;
    return std::string(index / kLetters + 1, static_cast<char>('a' + index % kLetters));
  }

  std::string use(const CellMark& mark) {
    place_in(marks_, fmt::format("{} {}", mark.sign, mark.meaning));
    return std::string(mark.sign);
  }

  std::string content_of(const scenarios::CoverageCell& cell) {
    if (cell.omission == scenarios::kBeyondTheSet)
      return use({"·", search_.quick ? "not in the quick set" : "left to a larger --budget"});
    if (!cell.omission.empty())
      return letter_of(place_in(reasons_, (cell.applies ? "not tried: " : "does not apply: ") + cell.omission));
    const auto state = scenarios::state_of_cell(search_, cell).value_or(scenarios::SearchedFault::State::kNotTried);
    return use(kCellMarks.at(static_cast<size_t>(state)));
  }

  Details::Table table_of(size_t section) {
    const std::string title(kSectionTitles.at(section));
    Details::Table table{title, {title}};
    std::vector<std::string> targets;
    std::map<std::pair<size_t, size_t>, std::string> contents;
    for (const scenarios::CoverageCell& cell : search_.cells)
      if (static_cast<size_t>(cell.section) == section)
        contents[{place_in(targets, cell.target), place_in(table.columns, cell.kind)}] = content_of(cell);
    for (size_t row = 0; row < targets.size(); ++row) {
      std::vector<std::string>& cells = table.rows.emplace_back(1, targets[row]);
      for (size_t column = 1; column < table.columns.size(); ++column) cells.push_back(contents[{row, column}]);
    }
    return table;
  }

  const scenarios::RealSearch& search_;
  std::vector<std::string> marks_;
  std::vector<std::string> reasons_;
};

}  // namespace

CoverageTables coverage_tables(const scenarios::RealSearch& search) { return CoverageTabulator(search).make(); }

std::string quick_remark(const scenarios::SuiteResult& suite) {
  if (std::ranges::none_of(suite.real_searches, &scenarios::RealSearch::quick)) return {};
  size_t tried = 0;
  std::map<std::string, uint64_t> wholes;  // the shards of a scenario share one set
  for (const scenarios::RealSearch& search : suite.real_searches) {
    tried += static_cast<size_t>(std::ranges::count(search.faults, true, &scenarios::SearchedFault::standard));
    wholes[search.scenario] = search.whole_set;
  }
  uint64_t whole = 0;
  for (const auto& [scenario, count] : wholes) whole += count;
  return fmt::format("quick: {} of {} faults", tried, whole);
}

}  // namespace wavetank::reports
