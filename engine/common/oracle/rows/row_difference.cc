// Comparing output: digests of whole multisets first, then a sorted merge over cells (lateness, key, time).
#include "engine/common/oracle/rows/row_difference.h"

#include <fmt/format.h>

#include <array>
#include <span>

#include "base/calendar.h"
#include "wavetank/hash.h"

namespace wavetank::oracle {
namespace {

auto order_of(const OutputRow& row) { return std::tuple(row.late, row.key, row.time_ns, row.value, row.fingerprint); }
bool before(const OutputRow& a, const OutputRow& b) { return order_of(a) < order_of(b); }

/// The sum of the rows' 128-bit hashes: the same for the same multiset in any order.
Digest multiset_digest(std::span<const OutputRow> rows) {
  Digest digest;
  for (const OutputRow& row : rows) {
    uint64_t hash = mix64(row.key + (row.late ? 0x9E3779B97F4A7C15ull : 0));
    hash = mix64(hash ^ static_cast<uint64_t>(row.time_ns));
    hash = mix64(hash ^ static_cast<uint64_t>(row.value));
    hash = mix64(hash ^ row.fingerprint);
    digest.low += hash;
    digest.high += mix64(~hash ^ (row.fingerprint + row.key));
  }
  return digest;
}

/// The rows of `a` that `b` has not, each as often as it is too many; both sorted.
std::vector<OutputRow> surplus(std::span<const OutputRow> a, std::span<const OutputRow> b) {
  std::vector<OutputRow> rest;
  std::set_difference(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(rest), before);
  return rest;
}

/// Compares one cell after the other.
class CellComparison {
 public:
  explicit CellComparison(const OutputEvidence& output) : output_(output) {}

  void compare(std::span<const OutputRow> expected, std::span<const OutputRow> actual) {
    const std::vector<OutputRow> missing = surplus(expected, actual);
    const std::vector<OutputRow> surplus_rows = surplus(actual, expected);
    std::vector<OutputRow> unexplained;
    for (const OutputRow& row : surplus_rows) {
      if (std::binary_search(expected.begin(), expected.end(), row, before))
        mismatches_.push_back({RowMismatch::Kind::kDoubled, {}, row});
      else
        unexplained.push_back(row);
    }
    const size_t pairs = std::min(missing.size(), unexplained.size());
    for (size_t i = 0; i < pairs; ++i) mismatches_.push_back(compare_contents(output_, missing[i], unexplained[i]));
    for (size_t i = pairs; i < missing.size(); ++i) mismatches_.push_back({RowMismatch::Kind::kMissing, missing[i]});
    for (size_t i = pairs; i < unexplained.size(); ++i)
      mismatches_.push_back({RowMismatch::Kind::kExtra, {}, unexplained[i]});
  }

  std::vector<RowMismatch> mismatches() && { return std::move(mismatches_); }

 private:
  const OutputEvidence& output_;
  std::vector<RowMismatch> mismatches_;
};

/// What it is about: what was expected, or what is there in excess.
const OutputRow& row_of(const RowMismatch& mismatch) {
  const bool excess = mismatch.kind == RowMismatch::Kind::kDoubled || mismatch.kind == RowMismatch::Kind::kExtra;
  return excess ? mismatch.actual : mismatch.expected;
}

std::string words_of(const RowMismatch& mismatch) {
  switch (mismatch.kind) {
    case RowMismatch::Kind::kMissing:
      return "is missing";
    case RowMismatch::Kind::kDoubled:
      return "is duplicated";
    case RowMismatch::Kind::kExtra:
      return "is unexpected";
    case RowMismatch::Kind::kLost:
      return mismatch.lost == 1 ? "lacks input record"
                                : fmt::format("lacks {} input records, among them", mismatch.lost);
    case RowMismatch::Kind::kCounted:
      return mismatch.doubled == 1 ? "double-counts input record"
                                   : fmt::format("double-counts {} input records, among them", mismatch.doubled);
    case RowMismatch::Kind::kStale:
      return "was overwritten by an older row";
    case RowMismatch::Kind::kAltered:
      if (mismatch.lost != 0)
        return fmt::format("lacks {} and double-counts {} input records", mismatch.lost, mismatch.doubled);
      return mismatch.expected.fingerprint == mismatch.actual.fingerprint ? "has the wrong value for its input records"
             : mismatch.undecided                                         ? "differs by more than one input record"
                                                                          : "is wrong";
  }
  return "";
}

}  // namespace

RowMismatch compare_contents(const OutputEvidence& output, const OutputRow& expected, const OutputRow& actual) {
  RowMismatch mismatch{RowMismatch::Kind::kAltered, expected, actual};
  const uint64_t missing = expected.fingerprint - actual.fingerprint;
  if (missing == 0 || !output.name_record) return mismatch;
  std::optional<InputDifference> inputs;
  if (!output.name_record(missing).empty())
    inputs = InputDifference{.lost = {missing}};
  else if (!output.name_record(-missing).empty())
    inputs = InputDifference{.doubled = {-missing}};
  else if (output.difference_of)
    inputs = output.difference_of(expected, actual);
  mismatch.undecided = !inputs;
  if (!inputs) return mismatch;
  mismatch.lost = inputs->lost.size();
  mismatch.doubled = inputs->doubled.size();
  if (inputs->lost.empty() == inputs->doubled.empty()) return mismatch;
  mismatch.kind = inputs->lost.empty() ? RowMismatch::Kind::kCounted : RowMismatch::Kind::kLost;
  mismatch.record = output.name_record((inputs->lost.empty() ? inputs->doubled : inputs->lost).front());
  if (mismatch.record.empty()) mismatch.record = "a result of an earlier operator";
  return mismatch;
}

std::string to_string(const RowMismatch& mismatch, const OutputEvidence& output) {
  const bool has_expected = mismatch.kind != RowMismatch::Kind::kDoubled && mismatch.kind != RowMismatch::Kind::kExtra;
  const bool has_actual = mismatch.kind != RowMismatch::Kind::kMissing;
  const OutputRow& row = row_of(mismatch);
  const std::string key = output.name_key ? output.name_key(row.key) : std::to_string(row.key);
  const auto value = [&](const OutputRow& of) {
    return output.name_value ? output.name_value(of.value) : std::to_string(of.value);
  };
  std::string text = fmt::format("{} of key {} at {} {}",
                                 !row.late             ? "the result"
                                 : output.dead_letters ? "the dead letter or late record"
                                                       : "the late record",
                                 key, to_iso8601(row.time_ns), words_of(mismatch));
  if (!mismatch.record.empty()) text += " " + mismatch.record;
  if (has_expected && has_actual)
    text += fmt::format(" (value {}, expected {})", value(mismatch.actual), value(mismatch.expected));
  else
    text += fmt::format(" (value {})", value(row));
  return text;
}

std::string summarise(const std::vector<RowMismatch>& mismatches) {
  struct Count {
    RowMismatch::Kind kind;
    std::string_view what;  ///< of one, without its plural's s
    std::string_view how;
    uint64_t rows = 0;
  };
  std::array<Count, 7> counts{{{RowMismatch::Kind::kLost, "input record", "lost from results"},
                               {RowMismatch::Kind::kCounted, "input record", "counted twice"},
                               {RowMismatch::Kind::kMissing, "result", "missing"},
                               {RowMismatch::Kind::kDoubled, "result", "duplicated"},
                               {RowMismatch::Kind::kExtra, "result", "unexpected"},
                               {RowMismatch::Kind::kAltered, "result", "wrong"},
                               {RowMismatch::Kind::kStale, "result", "overwritten by an older row"}}};
  for (const RowMismatch& mismatch : mismatches) {
    counts[0].rows += mismatch.lost;
    counts[1].rows += mismatch.doubled;
    for (Count& count : counts) count.rows += count.kind == mismatch.kind && mismatch.lost + mismatch.doubled == 0;
  }
  std::string text;
  for (const Count& count : counts)
    if (count.rows > 0)
      text += fmt::format("{}{} {}{} {}", text.empty() ? "" : ", ", count.rows, count.what, count.rows == 1 ? "" : "s",
                          count.how);
  return text;
}

void count_losses(const std::vector<RowMismatch>& mismatches, Finding& finding) {
  for (const RowMismatch& mismatch : mismatches) {
    using Kind = RowMismatch::Kind;
    finding.lost += mismatch.lost + (mismatch.kind == Kind::kMissing || mismatch.undecided);
    finding.doubled += mismatch.doubled + (mismatch.kind == Kind::kDoubled || mismatch.undecided);
  }
}

std::vector<RowMismatch> compare_rows(const OutputEvidence& output) {
  if (output.expected.size() == output.committed.size() &&
      multiset_digest(output.expected) == multiset_digest(output.committed))
    return {};
  std::vector<OutputRow> expected = output.expected;
  std::vector<OutputRow> actual = output.committed;
  std::sort(expected.begin(), expected.end(), before);
  std::sort(actual.begin(), actual.end(), before);

  CellComparison comparison(output);
  const auto same_cell_end = [](const std::vector<OutputRow>& rows, size_t begin, const auto& cell) {
    size_t end = begin;
    while (end < rows.size() && cell_of(rows[end]) == cell) ++end;
    return end;
  };
  size_t e = 0;
  size_t a = 0;
  while (e < expected.size() || a < actual.size()) {
    const bool take_expected =
        a == actual.size() || (e < expected.size() && cell_of(expected[e]) <= cell_of(actual[a]));
    const auto cell = cell_of(take_expected ? expected[e] : actual[a]);
    const size_t e_end = same_cell_end(expected, e, cell);
    const size_t a_end = same_cell_end(actual, a, cell);
    comparison.compare(std::span(expected).subspan(e, e_end - e), std::span(actual).subspan(a, a_end - a));
    e = e_end;
    a = a_end;
  }
  return std::move(comparison).mismatches();
}

}  // namespace wavetank::oracle
