// Verification by id: read both sides, join them, and turn the marked records into ranges.

#include <algorithm>
#include <array>

#include "env/escape.h"
#include "io/records/cells.h"
#include "verify/ids/join.h"
#include "verify/sources/type_remarks.h"
#include "verify/verify.h"
#include "wavetank/check.h"

namespace wavetank::verify {
namespace {

/// Builds ranges from records in the order of reading. A range ends at a record of its partition without its problem.
class RangeBuilder {
 public:
  explicit RangeBuilder(const Source& source) : source_(source), open_(source.partitions().size()) {}

  void add(const JournalEntry& entry, Range::Kind kind) {
    std::optional<Range>& range = open_[entry.partition];
    if (range && (range->kind != kind || entry.position < range->last)) close(entry.partition);
    if (!range) {
      const Partition& partition = source_.partitions()[entry.partition];
      range = {kind, partition.source, partition.number, partition.lines, entry.position};
      range->first_id = entry.id;
      range->rows = partition.rows;
    }
    range->last = entry.position;
    range->last_id = entry.id;
    ++range->records;
    if (entry.time == Time::never()) return;
    range->until = range->from == Time::never() ? entry.time : std::max(range->until, entry.time);
    range->from = std::min(range->from, entry.time);
  }

  void close(uint32_t partition) {
    std::optional<Range>& range = open_[partition];
    if (!range) return;
    WAVETANK_CHECK(range->first <= range->last && range->from <= range->until, "the range {} to {} of {} is reversed",
                   range->first, range->last, range->source);
    ranges_.push_back(std::move(*range));
    range.reset();
    if (ranges_.size() > 8 * kMostRanges && ranges_.size() > 8 * open_.size()) join_ranges(ranges_, kMostRanges);
  }

  /// Lost records that nothing follows in their partition.
  uint64_t lost_at_end() const {
    uint64_t records = 0;
    for (const std::optional<Range>& range : open_)
      if (range && range->kind == Range::Kind::kLost) records += range->records;
    return records;
  }

  std::vector<Range> finish() {
    for (size_t partition = 0; partition < open_.size(); ++partition) close(static_cast<uint32_t>(partition));
    for (Range& range : ranges_)
      for (std::string* id : {&range.first_id, &range.last_id}) *id = escape::valid_utf8(records::joined_cells(*id));
    return std::move(ranges_);
  }

 private:
  const Source& source_;
  std::vector<std::optional<Range>> open_;
  std::vector<Range> ranges_;
};

OutputResult input_ranges(const Side& input) {
  OutputResult result;
  if (!input.marks.any()) return result;
  RangeBuilder ranges(input.source());
  TimelineRecorder timeline;
  input.replay([&](const JournalEntry& entry, Marks::Mark mark) {
    if (mark == Marks::kClean) return ranges.close(entry.partition);
    ranges.add(entry, mark == Marks::kUnmatched    ? Range::Kind::kLost
                      : mark == Marks::kDuplicated ? Range::Kind::kDuplicated
                                                   : Range::Kind::kChanged);
    if (entry.time == Time::never() || mark == Marks::kChanged) return;
    Bucket& bucket = timeline.at(entry.time);
    ++(mark == Marks::kUnmatched ? bucket.lost : bucket.duplicated);
  });
  result.counts.lost_at_end = ranges.lost_at_end();
  result.ranges = ranges.finish();
  result.timeline = timeline.timeline();
  return result;
}

/// What explains output whose id the input lacks.
struct RetainedInput {
  uint64_t removed = 0;             ///< offsets before the first records
  std::optional<Time> last_output;  ///< the latest time at which output of removed input can have been written
};

OutputResult output_ranges(const Side& output, const RetainedInput& retained, const Options& options) {
  OutputResult result;
  if (!output.marks.any()) return result;
  RangeBuilder ranges(output.source());
  Counts& counts = result.counts;
  std::vector<bool> matched_before(output.source().partitions().size());
  output.replay([&](const JournalEntry& entry, Marks::Mark mark) {
    const bool early = !matched_before[entry.partition] || entry.time <= retained.last_output.value_or(Time{});
    if (mark == Marks::kClean) {
      matched_before[entry.partition] = true;
    } else if (options.excludes(entry.time)) {
      ++counts.outside;
    } else if (mark == Marks::kDuplicated) {
      ++counts.duplicated;
      ++counts.extra_copies;
      return ranges.add(entry, Range::Kind::kDuplicated);
    } else if (early && counts.removed < retained.removed) {
      ++counts.removed;
    } else {
      ++counts.unexpected;
      return ranges.add(entry, Range::Kind::kUnexpected);
    }
    ranges.close(entry.partition);
  });
  result.ranges = ranges.finish();
  return result;
}

Result<void> add_in_parallel(OutputResult& sum, records::Control& control, const std::function<OutputResult()>& first,
                             const std::function<OutputResult()>& second) {
  std::array<OutputResult, 2> parts;
  Result<void> done = control.in_parallel([&] { return parts[0] = first(), Result<void>(); },
                                          [&] { return parts[1] = second(), Result<void>(); });
  for (const OutputResult& part : parts) add(sum, part);
  return done;
}

void add_reading_doubts(const Side& input, const Side& output, OutputResult& result) {
  if (input.source().has_numbered_header() != output.source().has_numbered_header())
    result.remarks.push_back(
        {Remark::Kind::kDoubt,
         "numbered-header",
         "The first row of a file counts up from 0 or 1. It was read as a record, but it may be a header.",
         {header_or_none("[input=|output=]")}});
  const Counts& counts = result.counts;
  const uint64_t miscounted = counts.unexpected + (result.guarantee == Guarantee::kAtMostOnce ? 0 : counts.lost) +
                              (result.guarantee == Guarantee::kAtLeastOnce ? 0 : counts.extra_copies);
  std::optional<Remark> doubt = input.hasher().doubt_beside(output.hasher());
  if (!doubt || (miscounted > 0 && counts.different == 0)) return;
  if (miscounted > 0) {
    doubt->kind = Remark::Kind::kNote;
    doubt->text.insert(0, "the changed records may differ only in form, because ");
  }
  result.source.remarks.push_back(std::move(*doubt));
}

/// Without any compared field, the verdict has a caveat of its own.
void note_uncompared_fields(const Source& input, const Source& output, const Options& options, OutputResult& result) {
  if (options.compare.empty()) return;
  std::vector<std::string> others;
  for (const std::string& field : input.sampled_fields()) {
    const auto names = [&](const std::string& name) { return names_field(name, field); };
    if (!field.empty() && !field.starts_with("key.") && std::ranges::any_of(output.sampled_fields(), names) &&
        std::ranges::none_of(options.id, names) && std::ranges::none_of(options.compare, names))
      others.push_back(field);
  }
  if (!others.empty())
    result.remarks.push_back(uncompared_caveat("These fields of both sides", others, options.redact));
  if (input.has_unnamed_field() && output.has_unnamed_field()) result.remarks.push_back(unnamed_caveat(output.name()));
}

Dataset all_of_them(const std::vector<Dataset>& datasets) {
  Dataset all{datasets.size() == 1 ? datasets.front().name : "", {}};
  for (const Dataset& dataset : datasets)
    all.addresses.insert(all.addresses.end(), dataset.addresses.begin(), dataset.addresses.end());
  return all;
}

}  // namespace

Result<Verification> verify_by_id(const Options& options, records::Control& control) {
  Source input_source(all_of_them(options.inputs), options, control);
  Source output_source(all_of_them(options.outputs), options, control);
  for (Source* source : {&input_source, &output_source}) source->keep_possible_headers();
  const Result<records::GroupOffsets> committed = take_snapshot({&input_source}, {&output_source}, options, control);
  if (!committed) return tl::unexpected(committed.error());
  SpillStore store(options, control);
  Side input(Side::Role::kInput, input_source, store, options);
  Side output(Side::Role::kOutput, output_source, store, options);
  Result<void> done = control.in_parallel([&] { return input.read(*committed); }, [&] { return output.read({}); });
  if (!done) return tl::unexpected(done.error());
  if ((options.from || options.until) && input.records() > 0 && input.timeline.timeline().buckets.empty())
    return records::invalid("--from and --until need the times of the input", "name the field with --time");

  Verification verification{.method = Method::kId, .inputs = {input_source.summary()}};
  OutputResult result{.source = output_source.summary(),
                      .guarantee = options.guarantee.value_or(Guarantee::kExactlyOnce),
                      .key = options.id,
                      .compared = options.compare,
                      .expected_example = input.example,
                      .output_example = output.example,
                      .clock = options.written_at.empty() ? output_source.clock() : OutputClock::kWritten,
                      .timeline = input.timeline.timeline()};
  add(result, {.timeline = output.timeline.timeline()});
  control.begin(records::Control::Phase::kComparing, kSpillPartitions);
  std::atomic<size_t> next = 0;
  const auto join = [&] { return join_ids(input, output, next, {options, store.working_memory(), control}); };
  done = add_in_parallel(result, control, join, join);
  if (!done) return tl::unexpected(done.error());

  RetainedInput retained{verification.inputs.front().removed};
  if (input.retained_since) retained.last_output = *input.retained_since + quantile(result.latencies, 50) * 2;
  done = add_in_parallel(
      result, control, [&] { return input_ranges(input); }, [&] { return output_ranges(output, retained, options); });
  if (!done) return tl::unexpected(done.error());
  add_reading_doubts(input, output, result);
  input.hasher().spellings().report(output.hasher().spellings(), options.compare, result);
  note_uncompared_fields(input_source, output_source, options, result);
  join_ranges(result.ranges, kMostRanges);
  if (options.deduplicated || result.guarantee == Guarantee::kUpsert) result.counts.repeated_ids = 0;
  verification.outputs.push_back(std::move(result));
  verification.spilled_bytes = store.spilled_bytes();
  return verification;
}

}  // namespace wavetank::verify
