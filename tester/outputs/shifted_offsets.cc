// The copies of an input's `duplicate` shift the offsets of later records, and with them whatever derives from those.
// No test can recognise every function of an offset. Each column therefore may be one, unless it is copied from the
// input, is a known aggregate, or is listed under `compare`. Another value in such a column changes a result, or moves
// it to another identity. It never adds a result or raises a count by itself, as a kept duplicate does.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/ranges.h"
#include "tester/outputs/doubts.h"
#include "tester/run/duplicates.h"

namespace wavetank::tester {
namespace {

bool may_derive_from_offset(const JudgedOutput& output, const std::string& column) {
  const OutputContract& contract = output.reference.contract;
  const auto computed = contract.computed.find(column);
  if (is_listed(column, output.spec.compare) || is_listed(column, contract.exact)) return false;
  return computed == contract.computed.end() ? !contract.identifying.contains(column)
                                             : computed->second.certain() == ColumnRole::kUnknown;
}

/// Whether what is missing in one place may have appeared in another.
bool may_have_moved(const OutputComparison& found) {
  return (!found.lost.empty() || !found.lower.empty()) &&
         (!found.unexpected.empty() || !found.higher.empty() || (found.untraced_loss && !found.duplicated.empty()));
}

}  // namespace

void doubt_shifted_offsets(const Record& record, const JudgedOutput& output, const OutputComparison& found,
                           std::vector<Ruling>& rulings) {
  if (ranges::count(record.faults.ledger, kDuplicateFault, &faults::LedgerEntry::kind) == 0) return;
  for (Ruling& ruling : rulings) {
    if (ruling.weight != Ruling::Weight::kViolation) continue;
    std::set<std::string> columns;
    if (ruling.differences == &found.changed)
      columns = found.changed_fields;
    else if (may_have_moved(found))
      for (const auto& [path, value] : ruling.differences->front().fields) columns.insert(column_of(path));
    const size_t differing = columns.size();
    std::erase_if(columns, [&](const std::string& column) { return !may_derive_from_offset(output, column); });
    if (columns.empty() || (ruling.differences == &found.changed && columns.size() < differing)) continue;
    ruling.weight = Ruling::Weight::kDoubt;
    ruling.doubt = fmt::format(
        "which is harmless if it derives from the offset of an input record, because `duplicate` shifts those. If so, "
        "set `ignore: [{0}]`, and otherwise `compare: [{0}]`",
        fmt::join(columns, ", "));
  }
}

}  // namespace wavetank::tester
