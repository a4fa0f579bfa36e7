// Turning the records of an event file into keys, times and fixed-point values.
#include "engine/common/adapter/workload/event_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <climits>
#include <deque>
#include <new>

#include "base/counted.h"
#include "base/escape.h"
#include "base/io/records/text/columns.h"
#include "base/limits.h"
#include "base/ranges.h"
#include "engine/common/adapter/workload/column_plan.h"
#include "engine/common/adapter/workload/file_fields.h"
#include "wavetank/hash.h"

namespace wavetank::adapter {
namespace {

using records::Field;
using records::invalid;

constexpr uint64_t kListedBadLines = 20;
/// After this many, a file that must have no bad line is not read further.
constexpr uint64_t kHopelessBadLines = 100'000;
constexpr size_t kListedColumns = 50;
constexpr int kFloatDecimals = 9;
constexpr const char* kSettingPrefix = "workload.";
constexpr const char* kColumnSettings[] = {"key", "time", "value"};
constexpr std::string_view kNullKey = "(null)";

int line_number(uint64_t line) { return static_cast<int>(std::min<uint64_t>(line, INT_MAX)); }

records::ReaderOptions reader_options(const WorkloadSpec& spec) {
  records::ReaderOptions options{{spec.key, spec.time}, spec.file,     spec.format,   spec.separator,
                                 spec.header,           spec.encoding, kSettingPrefix};
  if (!spec.value.empty()) options.fields.push_back(spec.value);
  for (const FileColumn& column : file_columns_of(spec)) options.fields.push_back(column.field);
  return options;
}

/// What a pass learns about the columns. A second pass starts with it.
struct Columns {
  records::TimeColumn times;
  records::NumberColumn values;
  std::vector<FieldParser> fields;
};

/// One pass over the file.
class TableBuilder {
 public:
  TableBuilder(const WorkloadSpec& spec, std::optional<Columns>& columns)
      : spec_(spec), columns_(columns), options_(reader_options(spec)) {}

  EventTable build(const OpenEvents& open) {
    if (spec_.decimals > uint32_t{kMostDecimals})
      return reject(0, invalid(fmt::format("workload.decimals must be 0 to {}", kMostDecimals)).error());
    Result<records::StreamPointer> stream = open();
    if (!stream) return reject(0, stream.error());
    const auto reader = records::Reader::open(std::move(*stream), options_);
    if (!reader) return reject(0, reader.error());
    const records::FileInfo& info = (*reader)->info();
    const records::ColumnOptions options{spec_.decimal_mark, spec_.time_format, info.separator, kSettingPrefix};
    if (!columns_) {
      columns_.emplace(Columns{records::TimeColumn(options), records::NumberColumn(options), {}});
      for (const FileColumn& column : file_columns_of(spec_)) columns_->fields.emplace_back(column.column, options);
    }
    table_.fields_per_event = columns_->fields.size();
    if (const Result<void> read = read_records(**reader); !read) return reject((*reader)->line(), read.error());
    if (lacks_columns(info)) return {.missing = std::move(table_.missing)};
    scale_values();
    if (bad_lines_ > kListedBadLines)
      report(0,
             fmt::format("{}{} more lines cannot be read", gave_up() ? "at least " : "", bad_lines_ - kListedBadLines));
    if (bad_lines_ > 0 && spec_.bad_lines == "fail") return {.problems = std::move(table_.problems)};
    if (table_.events.empty())
      return reject(0, invalid(bad_lines_ > 0 ? "no line can be read" : "the file has no events").error());
    merged_ = ranges::count(info.columns, kPartitionField) != 0 && merge_dumped_partitions(table_, options_, open);
    add_warnings(info);
    describe(info);
    table_.skipped_lines = bad_lines_;
    return std::move(table_);
  }

 private:
  void report(uint64_t line, std::string message, std::string hint = {}) {
    table_.problems.push_back({spec_.file, line_number(line), 0, std::move(message), std::move(hint), {}});
  }
  EventTable reject(uint64_t line, const Error& error) {
    report(line, error.message, error.hint);
    return {.problems = std::move(table_.problems)};
  }
  void bad_line(uint64_t line, const Error& error) {
    if (++bad_lines_ > kListedBadLines) return;
    const bool skip = spec_.bad_lines == "skip";
    const std::string hint =
        skip || !error.hint.empty() ? error.hint : "correct the line, or set workload.bad_lines to skip";
    const bool repeated = ranges::find(table_.problems, hint, &harness::Problem::hint) != table_.problems.end();
    report(line, error.message + (skip ? " (line skipped)" : ""), repeated ? "" : hint);
  }
  bool gave_up() const { return bad_lines_ >= kHopelessBadLines && spec_.bad_lines == "fail"; }

  Result<void> read_records(records::Reader& reader) {
    for (records::Record record; !gave_up();) {
      const Result<bool> more = reader.next(record);
      if (!more) return std::unexpected(more.error());
      if (!*more) break;
      if (table_.events.size() == limits::kEventFileRecords)
        return invalid(fmt::format("the file has more than the limit of {} events", limits::kEventFileRecords));
      if (reader.info().bytes > limits::kEventFileBytes)
        return invalid(fmt::format("the file is larger than the limit of {} GiB", limits::kEventFileBytes >> 30));
      if (!record.problem.empty())
        bad_line(record.line, invalid(std::string(record.problem)).error());
      else if (record.tombstone)
        ++tombstones_;
      else if (const Result<void> added = add(record); !added)
        bad_line(record.line, added.error());
    }
    return {};
  }

  /// A column that no record has is a mistake of the scenario, not of every line.
  bool lacks_columns(const records::FileInfo& info) {
    if (info.columns.empty() || (info.separator == '\0' && !saw_object_)) return false;
    std::vector<std::string> names;
    for (const std::string& name : std::span(info.columns).first(std::min(info.columns.size(), kListedColumns)))
      names.push_back(escape::excerpt(name));
    for (size_t i = 0; i < options_.fields.size(); ++i)
      if (!info.found[i])
        table_.missing.push_back({i < head_fields() ? kColumnSettings[i] : "columns", options_.fields[i], names});
    return !table_.missing.empty();
  }

  std::unexpected<Error> in_field(size_t field, const Error& error) const {
    return invalid(fmt::format("{}: {}", escape::excerpt(options_.fields[field]), error.message), error.hint);
  }
  std::unexpected<Error> unusable(size_t field, Field::Kind kind) const {
    return in_field(field,
                    invalid(kind == Field::Kind::kMissing ? "the field is missing"
                            : kind == Field::Kind::kNull  ? "the field is null"
                                                          : "the field is an object or an array, not a single value")
                        .error());
  }

  /// Key, time and perhaps value come before the fields of the columns.
  size_t head_fields() const { return spec_.value.empty() ? 2 : 3; }

  Result<void> add_fields(std::span<const Field> fields) {
    for (size_t i = head_fields(); i < fields.size(); ++i) {
      const Result<int64_t> value = columns_->fields[i - head_fields()].parse(fields[i]);
      if (!value) {
        table_.fields.resize(table_.events.size() * table_.fields_per_event);
        return in_field(i, value.error());
      }
      table_.fields.push_back(*value);
    }
    return {};
  }

  Result<void> add(const records::Record& record) {
    saw_object_ = true;
    const std::span<const Field> fields = record.fields.first(head_fields());
    FileEvent event{.line = line_number(record.line), .keyless = fields[0].kind == Field::Kind::kNull};
    // By default a database logs only the primary key of a deleted row.
    const bool valueless = fields.size() > 2 && record.deleted &&
                           (fields[2].kind == Field::Kind::kNull || fields[2].kind == Field::Kind::kMissing);
    for (size_t i = event.keyless ? 1 : 0; i < (valueless ? 2 : fields.size()); ++i)
      if (fields[i].kind != Field::Kind::kText) return unusable(i, fields[i].kind);
    const Result<int64_t> time = columns_->times.parse(fields[1].text);
    if (!time) return in_field(1, time.error());
    event.time_ns = *time;
    const Result<Decimal> value =
        fields.size() == 2 || valueless ? Decimal(valueless ? 0 : 1) : columns_->values.parse(fields[2].text);
    if (!value) return in_field(2, value.error());
    const Result<uint64_t> key = key_column_     ? Result<uint64_t>(0)
                                 : event.keyless ? key_of(kNullKey)
                                                 : key_of(fields[0].text);
    if (!key) return in_field(0, key.error());
    event.key = *key;
    if (Result<void> added = add_fields(record.fields); !added) return added;
    if (key_column_) {
      event.key = static_cast<uint64_t>(table_.fields[table_.events.size() * table_.fields_per_event + *key_column_]);
      table_.keys.try_emplace(event.key, event.keyless ? kNullKey : fields[0].text);
    }
    table_.events.push_back(event);
    values_.push_back(*value);
    keyless_ += event.keyless ? 1 : 0;
    deletes_ += record.deleted ? 1 : 0;
    valueless_ += valueless ? 1 : 0;
    return {};
  }

  /// Integers are their own keys; other texts are represented by their hash.
  Result<uint64_t> key_of(std::string_view text) {
    if (text.empty()) return invalid("the key is empty");
    const std::optional<uint64_t> number = records::plain_integer(text);
    const uint64_t key = number ? *number : hash_bytes(std::as_bytes(std::span(text)));
    const std::string& known = table_.keys.try_emplace(key, text).first->second;
    if (known == text) return key;
    return invalid(
        fmt::format("the keys '{}' and '{}' have the same 64-bit hash", escape::excerpt(text), escape::excerpt(known)));
  }

  /// The places to round to: for floats as many as leave room for the sum of the whole column.
  std::optional<int> precision() const {
    if (spec_.decimals) return static_cast<int>(*spec_.decimals);
    if (ranges::none_of(values_, records::looks_like_float)) return std::nullopt;
    __int128 total = 0;
    for (const Decimal& value : values_)
      total += magnitude(saturated_to(records::rounded_to(value, 0), 0)) + __int128{1};
    int decimals = kFloatDecimals;
    while (decimals > 2 && !scaled_to(Decimal(total, 0), decimals)) --decimals;
    return decimals;
  }

  void scale_values() {
    const std::optional<int> places = precision();
    int finest_line = 0;
    for (size_t i = 0; i < values_.size(); ++i) {
      if (places && values_[i].decimals > *places) {
        values_[i] = records::rounded_to(values_[i], *places);
        ++rounded_;
        rounded_to_ = *places;
      }
      if (values_[i].decimals <= table_.decimals) continue;
      table_.decimals = values_[i].decimals;
      finest_line = table_.events[i].line;
    }
    size_t kept = 0;
    for (size_t i = 0; i < values_.size(); ++i) {
      FileEvent event = table_.events[i];
      if (const std::optional<int64_t> value = scaled_to(values_[i], table_.decimals)) {
        event.value = *value;
        for (size_t field = 0; field < table_.fields_per_event; ++field)
          table_.fields[kept * table_.fields_per_event + field] = table_.fields[i * table_.fields_per_event + field];
        table_.events[kept++] = event;
      } else if (!scaled_to(records::rounded_to(values_[i], 0), 0)) {
        bad_line(event.line, in_field(2, invalid("the value does not fit in 64 bits").error()).error());
      } else {
        const std::string message = fmt::format("the value does not fit in 64 bits with the {} that line {} has",
                                                quantity(table_.decimals, "decimal place"), finest_line);
        bad_line(event.line,
                 in_field(2, invalid(message, "set workload.decimals to round to fewer places").error()).error());
      }
    }
    table_.events.resize(kept);
  }

  void add_warnings(const records::FileInfo& info) {
    for (const records::Warning& warning : info.warnings) report(warning.line, warning.message, warning.hint);
    if (const Error& doubt = columns_->times.doubt(); !doubt.message.empty())
      report(0, in_field(1, doubt).error().message, doubt.hint);
    std::ranges::move(find_outliers(spec_.file, table_.events), std::back_inserter(table_.problems));
  }

  void describe(const records::FileInfo& info) {
    std::vector<std::string> parts{
        fmt::format("{} {}", quantity(table_.events.size(), "event"), describe_span(table_.events))};
    if (std::string times = columns_->times.description(); !times.empty()) parts.push_back(std::move(times));
    parts.insert(parts.end(), info.detected.begin(), info.detected.end());
    if (merged_) parts.emplace_back("partitions merged by time");
    if (columns_->values.has_decimal_comma()) parts.emplace_back("decimal comma");
    if (rounded_ > 0)
      parts.push_back(
          fmt::format("{} rounded to {}", quantity(rounded_, "value"), quantity(rounded_to_, "decimal place")));
    if (keyless_ > 0) parts.push_back(quantity(keyless_, "null key") + " spread round-robin over the partitions");
    if (deletes_ > 0) parts.push_back(quantity(deletes_, "delete") + " read from 'before'");
    if (valueless_ > 0) parts.push_back(quantity(valueless_, "delete") + " without a value counted as 0");
    if (tombstones_ > 0) parts.push_back(quantity(tombstones_, "tombstone") + " skipped");
    if (bad_lines_ > 0) parts.push_back(quantity(bad_lines_, "bad line") + " skipped");
    table_.description = fmt::format("{}", fmt::join(parts, "; "));
  }

  const WorkloadSpec& spec_;
  std::optional<Columns>& columns_;
  records::ReaderOptions options_;
  std::optional<size_t> key_column_ = key_column_of(spec_);
  EventTable table_;
  std::deque<Decimal> values_;  // of each event, until the column's scale is known
  bool saw_object_ = false;
  bool merged_ = false;
  uint64_t bad_lines_ = 0;
  uint64_t keyless_ = 0;
  uint64_t deletes_ = 0;
  uint64_t valueless_ = 0;
  uint64_t tombstones_ = 0;
  uint64_t rounded_ = 0;
  int rounded_to_ = 0;
};

EventTable read_in_passes(const WorkloadSpec& spec, const OpenEvents& open) {
  std::optional<Columns> columns;
  EventTable table = TableBuilder(spec, columns).build(open);
  if (!columns || !(columns->times.resolved_late() || columns->values.resolved_late() ||
                    ranges::any_of(columns->fields, &FieldParser::resolved_late)))
    return table;
  table = {};
  return TableBuilder(spec, columns).build(open);
}

}  // namespace

EventTable read_event_table(const WorkloadSpec& spec, const OpenEvents& open) {
  try {
    return read_in_passes(spec, open);
  } catch (const std::bad_alloc&) {
    return {.problems = {{.file = spec.file,
                          .message = "there is not enough memory for the events of this file",
                          .hint = fmt::format("a workload is held in memory, up to the limit of {} events; use a part "
                                              "of the file, or allow more memory",
                                              limits::kEventFileRecords)}}};
  }
}

}  // namespace wavetank::adapter
