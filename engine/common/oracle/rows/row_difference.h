// RowDifference: two multisets of output rows compared, and their differences told cell by cell.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <tuple>
#include <vector>

#include "engine/common/oracle/rows/output.h"
#include "wavetank/finding.h"

namespace wavetank::oracle {

/// Rows of one cell can stand for each other: results of one key and window, or late records of one key and time.
inline auto cell_of(const OutputRow& row) { return std::tuple(row.late, row.key, row.time_ns); }

/// What is wrong with one result.
struct RowMismatch {
  enum class Kind : uint8_t {
    kMissing,  ///< expected, and not there
    kDoubled,  ///< there more often than expected
    kExtra,    ///< there, and nothing like it expected
    kLost,     ///< there, without some of its input records
    kCounted,  ///< there, with input records too many
    kAltered,  ///< there, with another value, or with input records both lost and duplicated
    kStale,    ///< right, but overwritten by an older row of its key
  };
  Kind kind = Kind::kAltered;
  OutputRow expected;      ///< for all but kDoubled and kExtra
  OutputRow actual;        ///< for all but kMissing
  std::string record;      ///< for kLost and kCounted: the first such input record
  uint64_t lost = 0;       ///< input records that `actual` lacks
  uint64_t doubled = 0;    ///< and that it has too many
  bool undecided = false;  ///< it differs by at least two input records, which could not be identified

  /// The number of violations that it stands for.
  uint64_t count() const { return undecided ? 2 : std::max<uint64_t>(lost + doubled, 1); }
};

/// How `actual` differs from `expected`, another row of the same cell: kLost, kCounted or kAltered.
RowMismatch compare_contents(const OutputEvidence& output, const OutputRow& expected, const OutputRow& actual);

/// "the result of key 7 at 2024-05-01T12:00:10Z lacks input record events/0 record 17 (value 4.20, expected 5.00)",
/// with keys and values as `output` names them.
std::string to_string(const RowMismatch& mismatch, const OutputEvidence& output);

/// "2 results missing, 1 input records lost from results", most telling first.
std::string summarise(const std::vector<RowMismatch>& mismatches);

/// Adds what is lost and what is duplicated to `finding`: whole results, and input records within results.
void count_losses(const std::vector<RowMismatch>& mismatches, Finding& finding);

/// Every mismatch, by key and time. Equal multisets are told by their digests in one pass without memory;
/// only otherwise are both sorted, O(n log n).
std::vector<RowMismatch> compare_rows(const OutputEvidence& output);

}  // namespace wavetank::oracle
