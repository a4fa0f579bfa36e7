// Verification: what `wavetank verify` found, as plain values that add up over shards. Times count from 1970, UTC.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/guarantee.h"
#include "faults/latency_bin.h"
#include "reports/results/verify/remark.h"
#include "wavetank/codec.h"
#include "wavetank/result.h"
#include "wavetank/time.h"

namespace wavetank::verify {

enum class Method : uint8_t { kId, kJob, kQuery, kExpected };
BOOST_DESCRIBE_ENUM(Method, kId, kJob, kQuery, kExpected)

using Guarantee = oracle::Guarantee;

/// Why a reader may have seen the records later than they were written.
enum class HiddenCommits : uint8_t {
  kNone,
  kTransactions,  ///< a topic has offsets without a record, or an open transaction
  kDump,          ///< a dump does not show a marker that follows the last record
  kSink,          ///< a folder, several files or a table
};
BOOST_DESCRIBE_ENUM(HiddenCommits, kNone, kTransactions, kDump, kSink)

/// One input or output as it was read. Every shard reads all of it.
struct SourceSummary {
  std::string name;    ///< as given, else the topic or the file
  std::string format;  ///< "kcat dump, gzip"
  bool live = false;   ///< read from a broker, with read_committed
  uint64_t records = 0;
  uint64_t partitions = 0;       ///< with records; 0 if the source has no offsets
  uint64_t tombstones = 0;       ///< that were skipped
  uint64_t bad_lines = 0;        ///< that were skipped
  uint64_t reread = 0;           ///< records whose partition and offset had been read before; counted once
  uint64_t reread_in_file = 0;   ///< of them, within one file
  uint64_t skipped_offsets = 0;  ///< transaction markers, aborted and compacted records
  uint64_t longest_skip = 0;
  uint64_t removed = 0;         ///< offsets before the first record of each partition
  std::vector<Remark> remarks;  ///< notes and guesses; each text continues "NAME: "
  HiddenCommits hidden_commits = HiddenCommits::kNone;
};

/// Consecutive records of one partition or file that share a problem.
struct Range {
  enum class Kind : uint8_t { kLost, kDuplicated, kChanged, kUnexpected };
  BOOST_DESCRIBE_NESTED_ENUM(Kind, kLost, kDuplicated, kChanged, kUnexpected)
  Kind kind = Kind::kLost;
  std::string source;      ///< the topic or file; of the output for kUnexpected, else of the input
  int64_t partition = -1;  ///< -1: unknown
  bool lines = false;      ///< `first` and `last` are line numbers, not offsets
  int64_t first = 0;
  int64_t last = 0;      ///< inclusive
  uint64_t records = 0;  ///< fewer than the span if it has offset gaps or several ranges were joined
  Time from = Time::never();
  Time until = Time::never();
  std::string first_id;
  std::string last_id;
  bool rows = false;  ///< with `lines`: they number the rows of a table or a list
};

struct ColumnDifference {
  std::string column;
  std::string expected;
  std::string actual;
  std::string difference;  ///< actual minus expected, with its sign; "" unless both are numbers
};

/// A key whose rows are not as expected.
struct RowDifference {
  enum class Kind : uint8_t { kMissing, kTooSmall, kTooLarge, kDifferent, kUnexpected, kDuplicated };
  BOOST_DESCRIBE_NESTED_ENUM(Kind, kMissing, kTooSmall, kTooLarge, kDifferent, kUnexpected, kDuplicated)
  Kind kind = Kind::kMissing;
  std::string key;  ///< "customer=7, window_end=2024-05-03T08:00:10Z"
  Time window_end = Time::never();
  uint64_t emitted = 0;  ///< rows in the output; 1 for an upsert
  std::vector<ColumnDifference> columns;
  std::string place;  ///< of the last of those rows: "partition 2, offset 17"
};

/// The rows of one window over all keys. Only windows with a problem are kept.
struct WindowTally {
  Time end;
  uint64_t missing = 0;
  uint64_t too_small = 0;
  uint64_t too_large = 0;
  uint64_t different = 0;
  uint64_t unexpected = 0;
  uint64_t duplicated = 0;
};

/// Records (by id) or rows.
struct Counts {
  uint64_t expected = 0;  ///< that the output must have or has
  uint64_t matched = 0;   ///< of them, those whose id or key is in the output
  uint64_t lost = 0;
  uint64_t duplicated = 0;    ///< ids or keys that were emitted too often
  uint64_t extra_copies = 0;  ///< of those
  uint64_t unexpected = 0;
  uint64_t too_small = 0;
  uint64_t too_large = 0;
  uint64_t different = 0;  ///< wrong values that are neither too small nor too large
  // None of the following is a violation.
  uint64_t open = 0;          ///< rows of windows that are still open
  uint64_t pending = 0;       ///< input beyond the committed offsets
  uint64_t removed = 0;       ///< output whose input retention removed
  uint64_t outside = 0;       ///< outside --from and --until
  uint64_t late_records = 0;  ///< input that an engine may have dropped as late; the same in every shard
  uint64_t uncertain = 0;     ///< rows that depend on late or pending input, and lie within their bounds
  uint64_t repeated_ids = 0;  ///< ids that the input has more than once
  uint64_t lost_at_end = 0;   ///< of `lost`, those that nothing delivered follows
  uint64_t undecided =
      0;  ///< right or wrong, depending on a header, an order, a type or an intention that is not known
  /// Input records that the counts of closed windows lack: in rows that are too small or lost, and in uncertain ones.
  uint64_t missing_records = 0;
  uint64_t dropped_as_late = 0;

  uint64_t wrong() const { return too_small + too_large + different; }
};

/// What happened in one interval of the timeline.
struct Bucket {
  Time start;
  uint64_t input = 0;
  uint64_t output = 0;
  uint64_t lost = 0;        ///< by the time of the input, or the end of the window; with rows that are too small
  uint64_t duplicated = 0;  ///< likewise; with rows that are too large
  Time first_output = Time::never();
  Time last_output = Time::never();
  Duration latency{-1};        ///< the largest of the output in it; negative: unknown
  Duration least_latency{-1};  ///< likewise the smallest
};

struct Timeline {
  Duration width = 1_ms;                           ///< a power of two of milliseconds
  std::vector<Bucket> buckets;                     ///< in order; empty ones are left out
  std::vector<faults::LatencyBin> latencies = {};  ///< empty in results of releases up to 0.2
};

/// A histogram whose bins are at most 1.6 % wide.
struct Latencies {
  std::vector<uint64_t> bins;
  uint64_t negative = 0;  ///< output that is older than its input
  Duration max;
};

/// Where the times of the output come from.
enum class OutputClock : uint8_t {
  kNone,
  kCreateTime,  ///< Kafka's CreateTime: the time of writing, or the event time that many engines put there
  kWritten,     ///< LogAppendTime, or a field that the user named
};
BOOST_DESCRIBE_ENUM(OutputClock, kNone, kCreateTime, kWritten)

/// The numbers of one column that differed, and were accepted as equal.
struct Tolerated {
  std::string column;
  uint64_t values = 0;
  double largest = 0;  ///< absolute difference
};

/// How often one field differs between the records that have the same id.
struct FieldChanges {
  std::string field;
  bool named = false;    ///< by the user, as one that must arrive unchanged
  uint64_t records = 0;  ///< that have a value in it on either side
  uint64_t changed = 0;

  /// A fault hits some records, whereas the pipeline's own logic may change all.
  bool may_be_intended() const { return !named && changed > 0 && changed == records; }
};

/// The comparison of one output with what it should hold.
struct OutputResult {
  SourceSummary source;
  Guarantee guarantee = Guarantee::kExactlyOnce;
  bool keyed = true;                  ///< false: whole rows were compared
  std::vector<std::string> key;       ///< the fields that identify a record or row
  std::vector<std::string> compared;  ///< the other fields that were compared
  Counts counts;
  std::vector<Range> ranges;
  std::vector<RowDifference> rows;  ///< at most kMostRowDifferences, by window and key
  std::vector<WindowTally> windows;
  std::string expected_example;  ///< an id or key of each side, for when nothing matches
  std::string output_example;
  OutputClock clock = OutputClock::kNone;
  Timeline timeline;
  Latencies latencies;
  std::vector<Remark> remarks;               ///< notes, hints and doubts
  std::vector<Tolerated> tolerated;          ///< by column
  std::vector<FieldChanges> changed_fields;  ///< by id: one for each of `compared`; may be empty if no record differs
};

struct Limits {
  std::optional<Duration> recovery_time;
  std::optional<Duration> output_gap;
  std::optional<Duration> latency_p50;
  std::optional<Duration> latency_p99;
  std::optional<Duration> latency_max;
};

struct Verification {
  Method method = Method::kId;
  std::string command;   ///< that repeats it, without --shard and the options of reports
  std::string settings;  ///< what shards must agree on
  uint32_t shard = 1;    ///< from 1
  uint32_t shards = 1;
  bool redacted = false;
  std::vector<SourceSummary> inputs;
  std::vector<OutputResult> outputs;
  std::vector<Time> faults;  ///< in order
  Limits limits;
  uint64_t spilled_bytes = 0;
  Duration wall_time;
};

inline constexpr size_t kMostRowDifferences = 1000;
inline constexpr size_t kMostWindows = 10'000;
inline constexpr size_t kMostRanges = 2000;

/// Adds `remark` unless `remarks` has it.
void add_remark(std::vector<Remark>& remarks, const Remark& remark);
/// Adds `part` to the entry of its column.
void add_tolerated(std::vector<Tolerated>& sum, const Tolerated& part);
/// Adds what another thread or shard found in other keys of the same output.
void add(OutputResult& sum, const OutputResult& part);

/// Sorts `ranges`, joins those that touch, and then the closest ones until at most `most` remain or each partition has
/// one of each kind.
void join_ranges(std::vector<Range>& ranges, size_t most);
/// Sorts `rows` and keeps the first kMostRowDifferences.
void trim_rows(std::vector<RowDifference>& rows);

/// The start of the first bucket and the end of the last, over all outputs; nothing if no record had a time.
std::optional<std::pair<Time, Time>> time_span(const Verification& verification);

/// The whole of which `shards` are parts. Fails if one is missing or repeated, or if they checked different things.
Result<Verification> merge(const std::vector<Verification>& shards);

BOOST_DESCRIBE_STRUCT(SourceSummary, (),
                      (name, format, live, records, partitions, tombstones, bad_lines, reread, reread_in_file,
                       skipped_offsets, longest_skip, removed, remarks, hidden_commits))
BOOST_DESCRIBE_STRUCT(Tolerated, (), (column, values, largest))
BOOST_DESCRIBE_STRUCT(FieldChanges, (), (field, named, records, changed))
BOOST_DESCRIBE_STRUCT(Range, (),
                      (kind, source, partition, lines, first, last, records, from, until, first_id, last_id, rows))
BOOST_DESCRIBE_STRUCT(ColumnDifference, (), (column, expected, actual, difference))
BOOST_DESCRIBE_STRUCT(RowDifference, (), (kind, key, window_end, emitted, columns, place))
BOOST_DESCRIBE_STRUCT(WindowTally, (), (end, missing, too_small, too_large, different, unexpected, duplicated))
BOOST_DESCRIBE_STRUCT(Counts, (),
                      (expected, matched, lost, duplicated, extra_copies, unexpected, too_small, too_large, different,
                       open, pending, removed, outside, late_records, uncertain, repeated_ids, lost_at_end, undecided,
                       missing_records, dropped_as_late))
BOOST_DESCRIBE_STRUCT(Bucket, (),
                      (start, input, output, lost, duplicated, first_output, last_output, latency, least_latency))
BOOST_DESCRIBE_STRUCT(Timeline, (), (width, buckets, latencies))
BOOST_DESCRIBE_STRUCT(Latencies, (), (bins, negative, max))
BOOST_DESCRIBE_STRUCT(OutputResult, (),
                      (source, guarantee, keyed, key, compared, counts, ranges, rows, windows, expected_example,
                       output_example, clock, timeline, latencies, remarks, tolerated, changed_fields))
BOOST_DESCRIBE_STRUCT(Limits, (), (recovery_time, output_gap, latency_p50, latency_p99, latency_max))
BOOST_DESCRIBE_STRUCT(Verification, (),
                      (method, command, settings, shard, shards, redacted, inputs, outputs, faults, limits,
                       spilled_bytes, wall_time))

}  // namespace wavetank::verify
