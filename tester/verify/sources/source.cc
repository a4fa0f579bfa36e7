// One location after the other, with the checks and counts that all formats share.
#include "tester/verify/sources/source.h"

#include <fmt/format.h>

#include "base/calendar.h"
#include "base/escape.h"
#include "base/io/records/cells.h"
#include "base/io/records/database.h"
#include "base/io/records/kafka.h"
#include "base/ranges.h"
#include "tester/verify/sources/data_errors.h"

namespace wavetank::verify {
namespace {

using records::Field;

constexpr uint64_t kProgressStep = 4096;

/// Keeps the first few of each kind, because a folder may have thousands of files.
void add_file_remark(std::vector<Remark>& remarks, const Remark& remark) {
  constexpr int64_t kMostRemarks = 20;
  if (ranges::count(remarks, remark.kind, &Remark::kind) < kMostRemarks) add_remark(remarks, remark);
}

bool is_same_name(std::string_view field, std::string_view column) {
  constexpr std::string_view kPayload = "payload.";
  return records::equal_ignoring_case(field.substr(field.starts_with(kPayload) ? kPayload.size() : 0), column);
}

}  // namespace

bool names_field(const std::string& name, const std::string& field) {
  return is_same_name(name, field) || is_same_name(field, name) || records::equal_ignoring_case(name, field) ||
         field.starts_with(name + ".") || field.starts_with("payload." + name + ".");
}

Source::Source(Dataset dataset, const Options& options, records::Control& control)
    : dataset_(std::move(dataset)), options_(options), control_(control) {
  summary_.name = dataset_.name.empty() ? short_name(dataset_.addresses.front().location) : dataset_.name;
}

Source::Source(std::string name, records::StreamPointer rows, const Options& options, records::Control& control)
    : dataset_{name, {}},
      options_(options),
      control_(control),
      rows_(std::move(rows)),
      computed_(true),
      listed_(true),
      parts_{Part{{name}, name}},
      copies_(1),
      locations_(1) {
  summary_.name = std::move(name);
}

Result<void> Source::list() {
  if (std::exchange(listed_, true)) return {};
  Result<Listing> listing = list_parts(dataset_, options_.redact);
  if (!listing) return std::unexpected(listing.error());
  parts_ = std::move(listing->parts);
  listing_remarks_ = std::move(listing->remarks);
  copies_.resize(parts_.size());
  locations_.resize(parts_.size());
  if (parts_.empty()) summary_.format = "no files";
  for (const Part& part : parts_) {
    const std::optional<uint64_t> size = records::file_size(part.address.location);
    control_.total += size.value_or(0) * (copy_ == Copy::kEverything ? 2 : 1);
    if (!size && !records::is_kafka_address(part.address.location)) control_.unbounded = true;
  }
  return {};
}

Result<void> Source::connect() {
  if (Result<void> listed = list(); !listed) return listed;
  for (index_ = 0; index_ < parts_.size(); ++index_)
    if (const std::string& location = part().address.location;
        records::is_kafka_address(location) || (!part().found && records::is_database(location)))
      if (Result<void> opened = open_current(); !opened) return opened;
  index_ = 0;
  return {};
}

Result<void> Source::open_location(const io::Descriptor& copy) {
  auto location = std::make_unique<Location>(part().address, options_, control_);
  if (computed_ && copy)
    rows_ = records::open_path(fmt::format("/dev/fd/{}", copy.number()), control_).value_or(nullptr);
  if (computed_ && !rows_) return make_error(ErrorCode::kInputOutput, "cannot read the rows again");
  if (Result<void> opened = computed_ ? location->open_rows(std::move(rows_)) : location->open(copy); !opened)
    return opened;
  locations_[index_] = std::move(location);
  return {};
}

Result<void> Source::open_current() {
  if (!locations_[index_]) {
    io::Descriptor& copy = copies_[index_];
    Result<void> opened = open_location(copy);
    if (opened && !copy && !locations_[index_]->is_repeatable() &&
        (copy_ == Copy::kEverything || (copy_ == Copy::kTables && locations_[index_]->is_table())))
      opened = locations_[index_]->copy().and_then(
          [&](io::Descriptor file) { return open_location(copy = std::move(file)); });
    if (!opened) return located(opened.error(), false);
  }
  current_ = locations_[index_].get();
  if (keep_possible_headers_) current_->keep_possible_header();
  table_ |= current_->is_table();
  shape_hint_ = current_->shape_hint();
  return {};
}

Result<std::vector<std::string>> Source::columns(const std::vector<std::string>& known) {
  return first_names(known, &Location::columns);
}

Result<std::vector<std::string>> Source::field_names(const std::vector<std::string>& known) {
  return first_names(known, &Location::field_names);
}

Result<std::vector<std::string>> Source::first_names(const std::vector<std::string>& known, NameReader read) {
  if (const Result<void> listed = list(); !listed) return std::unexpected(listed.error());
  for (; index_ < parts_.size(); finish_current()) {
    if (const Result<void> opened = open_current(); !opened) return std::unexpected(opened.error());
    if (current_->is_empty()) continue;
    std::vector<std::string> in_file = known;
    for (const FolderColumn& column : part().columns)
      std::erase_if(in_file, [&](const std::string& name) { return is_same_name(name, column.name); });
    Result<std::vector<std::string>> names = (current_->*read)(in_file);
    if (!names) return located(names.error(), false);
    for (const FolderColumn& column : part().columns)
      if (ranges::none_of(*names, [&](const std::string& name) { return is_same_name(name, column.name); }))
        names->push_back(column.name);
    return names;
  }
  return {};
}

void Source::select(Selection selection) {
  selection_ = std::move(selection);
  selection_.optional.resize(selection_.fields.size());
  unseen_.clear();
  for (size_t i = 0; i < selection_.fields.size() && !selection_.everything; ++i)
    if (!selection_.optional[i]) unseen_.push_back(i);
}

void Source::rewind() {
  index_ = 0;
  partitions_ = {};
  repeated_headers_ = records_before_ = 0;
  summary_ = {.name = summary_.name, .format = summary_.format};
}

size_t Source::add_hidden_field(const std::string& name, bool optional) {
  fields_.push_back(name);
  optional_.push_back(optional);
  return fields_.size() - 1;
}

/// Without --order-by, an export of a topic has its offsets, and other files may have times.
void Source::choose_order_field() {
  const std::string& chosen = part().address.order;
  if (!chosen.empty() && chosen != kReadingOrder) order_field_ = add_hidden_field(chosen, false);
  if (!chosen.empty() || computed_ || current_->message() != nullptr) return;
  const Result<std::vector<std::string>> names = current_->columns(fields_);
  const auto has = [&](std::string_view name) {
    return names && ranges::any_of(*names, [&](const std::string& known) { return is_same_name(known, name); });
  };
  if (has("offset") && (has("partition") || has("partitionID") || has("partition_id")))
    order_field_ = add_hidden_field("offset", true);
  else if (!selection_.time.empty())
    order_field_ = add_hidden_field(selection_.time, true);
}

Result<void> Source::select_current() {
  fields_ = selection_.fields;
  optional_ = selection_.optional;
  if (selection_.everything) {
    Result<std::vector<std::string>> names = current_->is_table() ? columns(fields_) : std::vector<std::string>{};
    if (!names) return std::unexpected(names.error());
    fields_ = std::move(*names);
    std::erase(fields_, "");
    for (const FolderColumn& column : part().columns)
      if (!current_->is_table()) fields_.push_back(column.name);
    optional_.assign(fields_.size(), false);
  }
  visible_ = fields_.size();
  for (const auto& [name, value] : selection_.where) add_hidden_field(name, false);
  order_field_.reset();
  if (selection_.ordered) choose_order_field();
  from_folder_.clear();
  for (size_t i = 0; i < fields_.size(); ++i)
    for (const FolderColumn& column : part().columns) {
      if (!is_same_name(fields_[i], column.name)) continue;
      from_folder_.emplace_back(i, &column);
      optional_[i] = true;
    }
  plain_ = from_folder_.empty() && fields_.size() == visible_;
  if (const Result<void> chosen = current_->select(fields_, optional_); !chosen) return located(chosen.error(), false);
  if (const std::optional<size_t> missing = current_->missing_column(); missing && !fields_.empty())
    return missing_field(*missing);
  possible_header_ = current_->possible_header();
  if (current_->message() == nullptr) file_partition_ = partition_for({}, -1, true);
  return {};
}

void Source::add_seen_fields() {
  std::vector<std::string> names = sampled_;
  if (current_->message() != nullptr)
    std::erase_if(names, [](const std::string& name) { return name.starts_with("key."); });
  for (const FolderColumn& column : part().columns) names.push_back(column.name);
  for (std::string& name : names)
    if (ranges::count(seen_, name) == 0) seen_.push_back(std::move(name));
  unlisted_fields_ |= current_->has_unlisted_fields();
}

void Source::finish_current() {
  const bool empty = summary_.records == records_before_;
  if (empty && parts_.size() > 1 && !part().found)
    add_file_remark(summary_.remarks, {Remark::Kind::kNote, "empty-file", part().name + " has no records."});
  SourceSummary own;
  current_->describe(own, parts_.size() == 1 && !part().found);
  if (!empty || summary_.records == 0) summary_.format = own.format;
  summary_.live |= own.live;
  if (summary_.hidden_commits == HiddenCommits::kNone) summary_.hidden_commits = own.hidden_commits;
  for (Remark& remark : own.remarks) {
    if (parts_.size() > 1) remark.text.insert(0, part().name + ": ");
    add_file_remark(summary_.remarks, remark);
  }
  if (!empty || lacking_ > 0) sampled_ = current_->available();
  if (!empty) add_seen_fields();
  pipe_ |= !current_->is_repeatable() && !records::is_database(part().address.location);
  if (const records::FileInfo* info = current_->info()) {
    repeated_headers_ += info->repeated_headers;
    numbered_header_ |= info->numbered_header;
    unnamed_values_ |= info->unnamed_column > 1;
    unnamed_field_ |= info->unnamed_column != 0 || (info->separator == '\0' && ranges::count(sampled_, "") > 0);
  }
  last_ = nullptr;
  current_ = nullptr;
  locations_[index_++].reset();
  selected_ = false;
}

/// Finishes the current part and starts the next; false if there is none.
Result<bool> Source::advance() {
  if (const Result<void> listed = list(); !listed) return std::unexpected(listed.error());
  if (selected_) finish_current();
  // One file of many may lack a field: Spark, for one, leaves nulls out.
  if (index_ == parts_.size() && !unseen_.empty() && summary_.records + lacking_ > 0)
    return missing_field(unseen_.front());
  if (index_ == parts_.size()) return first_lacking_ ? Result<bool>(std::unexpected(*first_lacking_)) : false;
  if (const Result<void> ready = open_current().and_then([&] { return select_current(); }); !ready)
    return std::unexpected(ready.error());
  records_before_ = summary_.records;
  times_.clear();
  selected_ = true;
  return true;
}

Result<bool> Source::next(SourceRecord& record) {
  while (!control_.stopped()) {
    if (selected_) {
      const Result<const records::Record*> read = current_->next();
      if (!read) return located(read.error(), false);
      last_ = *read;
      if (last_ != nullptr) {
        Result<bool> accepted = accept(*last_, record);
        if (!accepted || *accepted) return accepted;
        continue;
      }
    }
    if (Result<bool> more = advance(); !more || !*more) return more;
  }
  return records::cancelled();
}

/// False if the record is skipped.
Result<bool> Source::accept(const records::Record& read, SourceRecord& record) {
  if (!read.problem.empty() && records::is_tool_message(read.json)) return false;
  if (!read.problem.empty())
    return bad_record(
        {ErrorCode::kInvalid, options_.redact ? without_quoted(std::string(read.problem)) : std::string(read.problem)});
  record = {read.fields,
            file_partition_,
            static_cast<int64_t>(read.line),
            Time::never(),
            read.deleted || read.tombstone,
            read.json,
            read.line == possible_header_ && read.line != 0};
  if (!plain_ && !complete_fields(record)) return false;
  if (const records::KafkaRecord* kafka = current_->message(); kafka != nullptr)
    if (Result<bool> fresh = place_message(*kafka, record); !fresh || !*fresh) return fresh;
  const auto has_value = [](const Field& field) { return field.kind == Field::Kind::kText && !field.text.empty(); };
  if (read.tombstone || !unseen_.empty() || first_lacking_ ||
      !ranges::all_of(record.fields.first(selection_.required), has_value))
    if (Result<bool> usable = check_fields(record, read.tombstone); !usable || !*usable) return usable;
  if (++summary_.records % kProgressStep == 0) control_.records += kProgressStep;
  return true;
}

/// Adds the columns of the folders and removes the hidden fields. False if Selection::where excludes the record.
bool Source::complete_fields(SourceRecord& record) {
  completed_.assign(record.fields.begin(), record.fields.end());
  for (const auto& [field, column] : from_folder_)
    if (completed_[field].kind == Field::Kind::kMissing)
      completed_[field] = column->value ? Field{Field::Kind::kText, *column->value} : Field{Field::Kind::kNull, {}};
  record.fields = std::span(completed_).first(visible_);
  for (size_t i = 0; i < selection_.where.size(); ++i)
    if (completed_[visible_ + i].text != selection_.where[i].second) return false;
  return true;
}

const Field& Source::field_at(size_t field) const { return plain_ ? last_->fields[field] : completed_[field]; }

Result<Order> Source::order(const SourceRecord& record) {
  const std::string& chosen = part().address.order;
  Order order{record.position, Order::kNoHint, record.partition, Order::Kind::kHint};
  if (chosen == kReadingOrder) order.hint = static_cast<int64_t>(summary_.records);
  if (chosen.empty()) {
    order.kind = current_->is_ordered() ? Order::Kind::kLine : Order::Kind::kNone;
    if (!partitions()[record.partition].lines) order.kind = Order::Kind::kOffset;
    if (record.timestamp != Time::never()) order.hint = record.timestamp.ns;
  }
  if (!order_field_ || record.may_be_header) return order;
  const std::string_view text = field_at(*order_field_).text;
  if (text.empty() && (chosen.empty() || record.deleted)) return order;
  if (!order_column_) order_column_.emplace(column_options());
  const Result<int64_t> hint = order_column_->parse(text);
  if (!hint && !chosen.empty()) return error_in(*order_field_, hint.error());
  order.hint = hint.value_or(Order::kNoHint);
  return order;
}

Result<bool> Source::check_fields(SourceRecord& record, bool tombstone) {
  if (tombstone && selection_.tombstones && selection_.required == 1 && message() != nullptr && message()->key &&
      record.fields.front().kind != Field::Kind::kText && json_object_in(message()->key.value_or("")).empty()) {
    patched_.assign(record.fields.begin(), record.fields.end());
    patched_.front() = {Field::Kind::kText, message()->key.value_or("")};
    record.fields = patched_;
  }
  const auto required = record.fields.first(selection_.required);
  const auto lacking = ranges::find_if(
      required, [](const Field& field) { return field.kind != Field::Kind::kText || field.text.empty(); });
  if (tombstone) {
    const bool usable = selection_.tombstones && lacking == required.end() && !required.empty();
    summary_.tombstones += usable ? 0 : 1;
    return usable;
  }
  std::erase_if(unseen_, [&](size_t field) { return record.fields[field].kind != Field::Kind::kMissing; });
  if (lacking == required.end()) return first_lacking_ ? Result<bool>(std::unexpected(*first_lacking_)) : true;
  // A key may be null, as a group of SQL may. An id may not.
  if (options_.id.empty()) return true;
  if (record.may_be_header) return false;
  return lacks_id(static_cast<size_t>(lacking - required.begin()), lacking->kind);
}

/// While no record had the field, its name may be wrong, so later records decide which error is reported.
Result<bool> Source::lacks_id(size_t field, Field::Kind kind) {
  const bool unseen = ranges::count(unseen_, field) > 0;
  if (unseen && ++lacking_ >= kProgressStep) return missing_field(field);
  const Error error{ErrorCode::kInvalid, fmt::format("{} is {}", escape::excerpt(selection_.fields[field]),
                                                     kind == Field::Kind::kMissing ? "missing"
                                                     : kind == Field::Kind::kNull  ? "null"
                                                     : kind == Field::Kind::kText  ? "empty"
                                                                                   : "an object or an array")};
  if (options_.reading.skip_bad_lines) return bad_record(error);
  if (!first_lacking_) first_lacking_ = with_advice(error, false);
  return unseen ? Result<bool>(false) : std::unexpected(*first_lacking_);
}

/// False if the same offset was read before.
Result<bool> Source::place_message(const records::KafkaRecord& message, SourceRecord& record) {
  constexpr int64_t kLatestMilliseconds = INT64_MAX / 1'000'000;
  if (message.timestamp_ms > 0 && message.timestamp_ms < kLatestMilliseconds) {
    record.timestamp = Time{} + 1_ms * message.timestamp_ms;
    clock_ = message.log_append_time && clock_ != OutputClock::kCreateTime ? OutputClock::kWritten
                                                                           : OutputClock::kCreateTime;
  }
  record.partition = partition_for(message.topic, message.partition, message.offset < 0);
  if (message.offset < 0) return true;
  record.position = message.offset;
  if (message.partition < 0) return true;
  const Partitions::Offset offset = partitions_.add(record.partition, message, index_, parts_.size() > 1);
  if (offset == Partitions::Offset::kConflicting)
    return error_at_record({ErrorCode::kInvalid, "another record was read with the same topic, partition and offset",
                            "the dumps are of different clusters, or of a recreated topic; rename the topic in one"});
  summary_.reread += offset == Partitions::Offset::kNew ? 0 : 1;
  summary_.reread_in_file += offset == Partitions::Offset::kRepeatedInFile ? 1 : 0;
  return offset == Partitions::Offset::kNew;
}

uint32_t Source::partition_for(std::string_view topic, int64_t number, bool lines) {
  return partitions_.find(topic, number, index_, [&] {
    if (dataset_.name.empty() && partitions().empty() && !topic.empty()) summary_.name = topic;
    const std::string& file = parts_.size() == 1 && !part().found ? summary_.name : part().name;
    return Partition{topic.empty() ? file : std::string(topic), std::string(topic), number, lines,
                     lines && current_->has_rows()};
  });
}

Result<bool> Source::bad_record(Error error) {
  if (options_.reading.skip_bad_lines) {
    ++summary_.bad_lines;
    return false;
  }
  Error truncated = with_advice(error, true);
  Error whole = with_advice(std::move(error), false);
  const bool last =
      !current_->has_rows() && current_->ends_without_newline() && current_->next().value_or(last_) == nullptr;
  return std::unexpected(std::move(last ? truncated : whole));
}

records::ColumnOptions Source::column_options() const {
  const char separator = current_->separator();
  return {separator == '\0' || computed_ ? "point" : options_.reading.decimal_mark, options_.reading.time_format,
          separator, "--"};
}

records::DateOrder Source::date_order() const {
  using records::DateOrder;
  const std::string& format = options_.reading.time_format;
  return format == "dmy" ? DateOrder::kDayFirst : format == "mdy" ? DateOrder::kMonthFirst : DateOrder::kUnknown;
}

Result<Time> Source::time_in(size_t field) {
  const Field& cell = field_at(field);
  if (cell.kind != Field::Kind::kText || cell.text.empty()) return Time::never();
  auto column = times_.find(field);
  const bool first = column == times_.end();
  if (first) {
    records::ColumnOptions options = column_options();
    // --time-format describes the user's own fields.
    if (fields_[field].starts_with("kafka.") || computed_) options.time_format = "auto";
    // A unit is for the side that has numbers.
    if (options.time_format != "dmy" && options.time_format != "mdy" && records::is_date(cell.text))
      options.time_format = "auto";
    column = times_.try_emplace(field, options).first;
  }
  const Result<int64_t> ns = column->second.parse(cell.text);
  if (!ns) return error_in(field, ns.error());
  if (!first) return Time{*ns};
  constexpr int64_t kYear2001 = 978'307'200'000'000'000;
  records::TimeColumn guesser({});
  if (*ns < kYear2001 / 100 && guesser.parse(cell.text).value_or(0) > kYear2001)
    return error_in(field, {ErrorCode::kInvalid,
                            fmt::format("wrong time unit: with --time-format {}, '{}' is {}",
                                        options_.reading.time_format, escape::excerpt(cell.text), to_iso8601(*ns)),
                            fmt::format("leave --time-format out ({})", guesser.description())});
  return Time{*ns};
}

SourceSummary Source::summary() const {
  SourceSummary summary = summary_;
  summary.remarks.insert(summary.remarks.begin(), listing_remarks_.begin(), listing_remarks_.end());
  const bool in_folder = ranges::any_of(parts_, &Part::found);
  if (parts_.size() > 1 && in_folder) summary.format = fmt::format("{} files, {}", parts_.size(), summary.format);
  partitions_.describe(summary);
  if (summary.skipped_offsets > 0) summary.hidden_commits = HiddenCommits::kTransactions;
  return summary;
}

}  // namespace wavetank::verify
