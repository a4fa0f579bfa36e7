// Cells of expected and committed rows, judged by one promise each.
#include "engine/common/oracle/rows/row_guarantee.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "base/ranges.h"

namespace wavetank::oracle {
namespace {

using RowSpan = std::span<const OutputRow>;
using MismatchKind = RowMismatch::Kind;

bool by_cell(const OutputRow& a, const OutputRow& b) { return cell_of(a) < cell_of(b); }

/// Calls `judge(expected, committed)` for each cell; within a cell rows keep their order.
template <class Judge>
void for_each_cell(const OutputEvidence& output, Judge judge) {
  std::vector<OutputRow> expected = output.expected;
  std::vector<OutputRow> committed = output.committed;
  std::stable_sort(expected.begin(), expected.end(), by_cell);
  std::stable_sort(committed.begin(), committed.end(), by_cell);
  size_t e = 0;
  size_t c = 0;
  while (e < expected.size() || c < committed.size()) {
    const OutputRow& first = c == committed.size() || (e < expected.size() && !by_cell(committed[c], expected[e]))
                                 ? expected[e]
                                 : committed[c];
    const auto end = [&](const std::vector<OutputRow>& rows, size_t begin) {
      while (begin < rows.size() && cell_of(rows[begin]) == cell_of(first)) ++begin;
      return begin;
    };
    const size_t e_end = end(expected, e);
    const size_t c_end = end(committed, c);
    judge(RowSpan(expected).subspan(e, e_end - e), RowSpan(committed).subspan(c, c_end - c));
    e = e_end;
    c = c_end;
  }
}

uint64_t content_of(RowSpan rows) {
  uint64_t sum = 0;
  for (const OutputRow& row : rows) sum += row.fingerprint;
  return sum;
}

class AtLeastOnce {
 public:
  explicit AtLeastOnce(const OutputEvidence& output) : output_(output) {}

  void judge(RowSpan expected, RowSpan committed) {
    for (const OutputRow& row : expected)
      if (!ranges::contains(committed, row)) judge_without(row, expected, committed);
  }
  GuaranteeBreach breach;

 private:
  /// `row` itself is not there: something that holds its content may be.
  void judge_without(const OutputRow& row, RowSpan expected, RowSpan committed) {
    RowMismatch worst{MismatchKind::kMissing, row};
    bool undecided = false;
    if (content_of(committed) == content_of(expected) && committed.size() > expected.size()) return;
    for (const OutputRow& candidate : committed) {
      if (ranges::contains(expected, candidate)) continue;
      RowMismatch mismatch = compare_contents(output_, row, candidate);
      if (mismatch.kind == MismatchKind::kCounted) return;
      undecided |= mismatch.undecided;
      if (!mismatch.undecided) worst = std::move(mismatch);
    }
    if (undecided)
      ++breach.undecided;
    else
      breach.mismatches.push_back(worst);
  }

  const OutputEvidence& output_;
};

class AtMostOnce {
 public:
  explicit AtMostOnce(const OutputEvidence& output) : output_(output) {}

  void judge(RowSpan expected, RowSpan committed) {
    std::vector<OutputRow> open(expected.begin(), expected.end());
    std::vector<OutputRow> others;
    for (const OutputRow& row : committed) {
      const auto place = std::find(open.begin(), open.end(), row);
      if (place != open.end())
        open.erase(place);
      else if (ranges::contains(expected, row))
        breach.mismatches.push_back({MismatchKind::kDoubled, {}, row});
      else
        others.push_back(row);
    }
    for (const OutputRow& row : others) judge_other(row, open);
  }
  GuaranteeBreach breach;

 private:
  /// `row` stands for one of the expected rows that are not there.
  void judge_other(const OutputRow& row, std::vector<OutputRow>& open) {
    if (open.empty()) {
      breach.mismatches.push_back({MismatchKind::kExtra, {}, row});
      return;
    }
    size_t best = 0;
    for (size_t i = 0; i < open.size(); ++i)
      if (compare_contents(output_, open[i], row).kind == MismatchKind::kLost) best = i;
    RowMismatch mismatch = compare_contents(output_, open[best], row);
    if (mismatch.undecided)
      ++breach.undecided;
    else if (mismatch.kind != MismatchKind::kLost)
      breach.mismatches.push_back(std::move(mismatch));
    open.erase(open.begin() + static_cast<std::ptrdiff_t>(best));
  }

  const OutputEvidence& output_;
};

/// Where several rows are expected, each is asked for, and the last that came.
OutputEvidence last_rows(const OutputEvidence& output) {
  OutputEvidence last;
  last.name_record = output.name_record;
  last.difference_of = output.difference_of;
  for_each_cell(output, [&](RowSpan expected, RowSpan committed) {
    // Equal rows overwrite each other.
    std::vector<OutputRow> distinct;
    for (const OutputRow& row : expected)
      if (!ranges::contains(distinct, row)) distinct.push_back(row);
    last.expected.insert(last.expected.end(), distinct.begin(), distinct.end());
    if (committed.empty()) return;
    if (distinct.size() > 1)
      for (const OutputRow& row : distinct)
        if (row != committed.back() && ranges::contains(committed, row)) last.committed.push_back(row);
    last.committed.push_back(committed.back());
  });
  return last;
}

/// Whether a record is late or a dead letter depends on timing. A sink without transactions shows the outcome of
/// every attempt, so the same record can be in both outputs.
void allow_other_outcomes(const OutputEvidence& output, std::vector<RowMismatch>& mismatches) {
  std::set<uint64_t> refused;
  for (const OutputRow& row : output.expected)
    if (row.late) refused.insert(row.fingerprint);
  std::erase_if(mismatches, [&](const RowMismatch& mismatch) {
    return mismatch.kind == MismatchKind::kExtra &&
           (mismatch.actual.late || refused.contains(mismatch.actual.fingerprint));
  });
}

/// Where each key's row replaces the one before, the row that is written last must be the newest.
void add_stale_rows(const OutputEvidence& output, std::vector<RowMismatch>& mismatches) {
  struct Rank {
    int64_t order = 0;
    const OutputRow* row = nullptr;
  };
  size_t first = 0;
  for (const size_t end : output.partition_ends) {
    std::map<std::pair<uint64_t, uint32_t>, std::pair<Rank, Rank>> keys;  // by key and source: newest and last
    for (; first < end; ++first) {
      const OutputRow& row = output.committed[first];
      const auto place = output.order == KeyOrder::kInput ? output.place_of(row.fingerprint) : std::nullopt;
      const Rank rank{place ? static_cast<int64_t>(place->index) : row.time_ns, &row};
      auto& [newest, last] = keys[{row.key, place ? place->source : 0}];
      if (newest.row == nullptr || rank.order >= newest.order) newest = rank;
      last = rank;
    }
    for (const auto& [key, ranks] : keys)
      if (ranks.first.row != ranks.second.row)
        mismatches.push_back({MismatchKind::kStale, *ranks.first.row, *ranks.second.row});
  }
}

}  // namespace

GuaranteeBreach compare_upsert(const OutputEvidence& output) {
  std::vector<RowMismatch> mismatches = compare_rows(last_rows(output));
  if (output.rewrites) allow_other_outcomes(output, mismatches);
  if (output.latest_by_key && output.order != KeyOrder::kAny) add_stale_rows(output, mismatches);
  return {std::move(mismatches), 0};
}

GuaranteeBreach compare_at_least_once(const OutputEvidence& output) {
  AtLeastOnce oracle(output);
  for_each_cell(output, [&](RowSpan expected, RowSpan committed) { oracle.judge(expected, committed); });
  return std::move(oracle.breach);
}

GuaranteeBreach compare_at_most_once(const OutputEvidence& output) {
  AtMostOnce oracle(output);
  for_each_cell(output, [&](RowSpan expected, RowSpan committed) { oracle.judge(expected, committed); });
  return std::move(oracle.breach);
}

}  // namespace wavetank::oracle
