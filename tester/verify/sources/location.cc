// The start of the text decides between the dump readers and the shared event reader.
#include "tester/verify/sources/location.h"

#include <fmt/format.h>

#include "base/io/records/database.h"
#include "base/io/records/json_splitter.h"
#include "base/io/records/json_tree.h"
#include "base/io/records/kafka.h"
#include "base/io/records/text/json_text.h"
#include "base/ranges.h"
#include "tester/verify/sources/data_errors.h"
#include "tester/verify/sources/duckdb.h"

namespace wavetank::verify {
namespace {

using records::FileInfo;
using records::StreamPointer;

/// Notes whether its stream ends within a line.
class LineEndWatcher final : public records::ByteStream {
 public:
  LineEndWatcher(StreamPointer source, bool& unterminated) : source_(std::move(source)), unterminated_(unterminated) {}

  Result<size_t> read(std::span<char> out) override {
    Result<size_t> count = source_->read(out);
    if (count && *count > 0) last_ = out[*count - 1];
    if (count && *count == 0) unterminated_ = last_ != '\n' && last_ != '\r';
    return count;
  }

 private:
  StreamPointer source_;
  bool& unterminated_;
  char last_ = '\n';
};

class BorrowedStream final : public records::ByteStream {
 public:
  explicit BorrowedStream(ByteStream& source) : source_(source) {}
  Result<size_t> read(std::span<char> out) override { return source_.read(out); }

 private:
  ByteStream& source_;
};

std::unexpected<Error> unknown_format(std::string_view what) {
  return records::invalid(
      fmt::format("the format is not recognised: {}", what),
      "verify reads CSV, JSON, Parquet, SQLite, records of Kinesis, and dumps of kcat, rpk and kafka-console-consumer; "
      "convert the data to one JSON object on each line");
}

/// Whether no CSV file has this header: it holds markup or JSON, or is a sentence of a log.
bool is_foreign(const std::vector<std::string>& header) {
  return ranges::any_of(header, [&](const std::string& cell) {
    return cell.find_first_of("{<") != std::string::npos || cell.find("---") != std::string::npos ||
           (header.size() == 1 && (ranges::count(cell, ' ') > 3 || cell.find_first_of(":=") != std::string::npos));
  });
}

/// A line of a log or the header of a CSV file may start with a bracket too.
bool is_one_json_array(std::string_view text) {
  const std::string_view inside = records::skip_json_blanks(text.substr(1));
  return inside.starts_with('[') || records::JsonTree().parse(text.substr(0, records::json_length(text))) != nullptr;
}

bool has_order_by(std::string query) {
  for (char& c : query) c = c == '\n' || c == '\t' ? ' ' : records::lower_case(c);
  return query.find(" order by ") != std::string::npos;
}

}  // namespace

Location::Location(const Address& address, const Options& options, records::Control& control)
    : address_(address),
      options_(options),
      control_(control),
      reading_{.name = address.location,
               .separator = options.reading.separator,
               .header = address.header.empty() ? options.reading.header : address.header,
               .encoding = options.reading.encoding,
               .setting_prefix = "--",
               .backslash_null = true,
               .list_all_fields = options.discovers_fields()} {}

Result<StreamPointer> Location::open_stream() {
  const std::string& location = address_.location;
  if (format_ == "Parquet")
    return run_duckdb(
        {.sql = fmt::format("SELECT to_json(wavetank_row) FROM {} wavetank_row", read_parquet({location})),
         .selects_json = true},
        options_, control_);
  if (address_.stored_rows) return records::memory_stream(*address_.stored_rows);
  const records::DatabaseQuery query{address_.location, address_.query, options_.kafka.timeout, options_.redact,
                                     options_.wording->option({OptionId::kQuery})};
  if (format_ == "PostgreSQL") return records::query_postgres(query, control_);
  if (format_ == "SQLite") return records::query_sqlite(query, control_);
  return records::open_path(location, control_);
}

Result<void> Location::open(const io::Descriptor& copy) {
  const std::string& location = address_.location;
  if (!address_.avro_schema.empty() || !options_.kafka.avro_schemas.empty() || !options_.kafka.schema_registry.empty())
    avro_ = std::make_unique<AvroDecoder>(address_.avro_schema, options_.kafka, control_);
  if (address_.stored_topic) return messages_ = address_.stored_topic(), Result<void>();
  if (records::is_kafka_address(location))
    return records::parse_kafka_address(location)
        .and_then([&](const records::KafkaAddress& address) {
          return records::open_topic(address, options_.kafka, control_, /*detect_transactions=*/true);
        })
        .transform([&](std::unique_ptr<records::Messages> topic) { messages_ = std::move(topic); });
  const bool database = records::is_database(location);
  format_ = records::is_postgres_address(location) ? "PostgreSQL"
            : database                             ? "SQLite"
            : records::is_parquet_file(location)   ? "Parquet"
                                                   : "";
  ordered_ = !database || has_order_by(address_.query);
  repeatable_ = copy || (!database && records::file_size(location));
  if (!format_.empty()) control_.unbounded = true;
  if (copy && reading_.encoding != "auto") reading_.encoding = "utf-8";
  Result<StreamPointer> stream =
      copy ? records::open_path(fmt::format("/dev/fd/{}", copy.number()), control_) : open_stream();
  if (!stream) return std::unexpected(stream.error());
  if (format_.empty()) return start(std::move(*stream)).and_then([&] { return recognise(); });
  reading_ = {.format = "jsonl", .encoding = "utf-8", .list_all_fields = reading_.list_all_fields};
  rows_ = true;
  return start(std::move(*stream));
}

Result<void> Location::open_rows(StreamPointer rows) {
  reading_ = {.format = "csv", .separator = "comma", .header = "1", .encoding = "utf-8"};
  repeatable_ = false;
  if (Result<void> started = start(std::move(rows)); !started || empty_) return started;
  table_ = !records::from_first_record(text_->buffer.data()).starts_with('{');
  if (table_) return {};
  reading_.format = "jsonl";
  return split();  // a column of type JSON keeps its line breaks
}

Result<io::Descriptor> Location::copy() { return records::temporary_copy(text_->buffer, options_.temp_dir); }

Result<void> Location::start(StreamPointer stream) {
  Result<StreamPointer> text = records::as_text(std::move(stream), reading_, detected_);
  if (!text) return std::unexpected(text.error());
  if (reading_.encoding != "auto") reading_.encoding = "utf-8";
  text_ = std::make_unique<records::Text>(std::make_unique<LineEndWatcher>(std::move(*text), unterminated_), reading_);
  return read_first_record();
}

/// The first record must be whole, however long it is.
Result<void> Location::read_first_record() {
  const auto has_line = [&] {
    const std::string_view first = records::from_first_record(text_->buffer.data());
    if (first.starts_with("{\n")) return records::json_length(first) != std::string_view::npos;
    return records::find_line_end(first) < first.size() || records::needs_splitting(first);
  };
  while (!text_->buffer.complete() && !has_line())
    if (Result<void> more = text_->read_more(); !more) return more;
  empty_ = records::from_first_record(text_->buffer.data()).empty();
  return {};
}

Result<void> Location::split() {
  const std::string_view data = text_->buffer.data();
  text_->buffer.consume(data.size() - records::from_first_record(data).size());
  unsplit_ = std::move(text_);
  text_ = std::make_unique<records::Text>(records::split_json(std::make_unique<BorrowedStream>(unsplit_->buffer)),
                                          reading_);
  reading_.format = "jsonl";
  rows_ = true;
  return read_first_record();
}

Result<void> Location::recognise() {
  if (empty_ || (messages_ = records::json_dump(*text_))) return {};
  const std::string_view first = records::from_first_record(text_->buffer.data());
  shape_hint_ = json_shape_hint(first);
  if (!shape_hint_.empty() && first.starts_with('[') && is_one_json_array(first))
    return records::invalid("the format is not recognised", shape_hint_);
  if (first.starts_with('[')) shape_hint_.clear();
  if (records::needs_splitting(first)) {
    format_ = "JSON";
    if (Result<void> done = split(); !done || empty_ || (messages_ = records::json_dump(*text_))) return done;
  }
  if ((messages_ = records::kinesis_dump(*text_))) return rows_ = true, Result<void>();
  if (rows_ || (messages_ = records::console_dump(*text_))) return {};
  const std::string_view start = records::from_first_record(text_->buffer.data());
  constexpr std::string_view kPulsar = "\n----- got message -----";
  if (start.starts_with(kPulsar.substr(1)) || start.find(kPulsar) != std::string_view::npos)
    return unknown_format("this is the output of pulsar-client");
  table_ = !records::is_json(reading_, records::skip_json_blanks(start));
  return {};
}

Result<FileInfo> Location::probe(const std::vector<std::string>& fields) const {
  const int probed_records = reading_.list_all_fields ? 10'000 : 20;
  std::string_view sample = text_->buffer.data();
  if (!text_->buffer.complete()) sample = sample.substr(0, sample.find_last_of("\r\n") + 1);
  records::ReaderOptions options = reading_;
  options.fields = fields;
  if (fields != reading_.fields) options.optional.clear();
  const auto reader = records::Reader::open(records::memory_stream(sample), options);
  if (!reader) return std::unexpected(reader.error());
  records::Record record;
  for (int i = 0; i < probed_records; ++i)
    if (!(*reader)->next(record).value_or(false)) break;
  return (*reader)->info();
}

Result<std::vector<std::string>> Location::columns(const std::vector<std::string>& known) {
  if (empty_) return {};
  if (!messages_) {
    Result<FileInfo> info = probe(known.empty() ? std::vector<std::string>{"(any name)"} : known);
    if (!info && known.empty() && info.error().code == ErrorCode::kNotFound) {
      if (!reading_.keep_possible_header)
        return records::invalid("the first row has numbers, so it may be a header or a record",
                                "pass --header none, or the header's line as --header");
      info = probe({"1"});
    }
    return info.transform([](const FileInfo& file) { return file.columns; });
  }
  const Result<bool> more = read_message();
  if (!more) return std::unexpected(more.error());
  peeked_ = *more;
  JsonPaths paths({}, reading_.list_all_fields);
  if (const std::string_view json = json_object_in(message_.value.value_or("")); !json.empty()) paths.read(json);
  return paths.info().columns;
}

Result<std::vector<std::string>> Location::field_names(const std::vector<std::string>& known) {
  Result<std::vector<std::string>> names = columns(known);
  if (!names || !messages_) return names;
  if (peeked_ && message_.value && json_object_in(*message_.value).empty()) return std::vector<std::string>{"payload"};
  for (std::string& name : *names) name.insert(0, "payload.");
  return names;
}

Result<void> Location::select(const std::vector<std::string>& fields, const std::vector<bool>& optional) {
  constexpr std::string_view kPayload = "payload.";
  reading_.fields = fields;
  reading_.optional = optional;
  reads_key_ = ranges::any_of(fields, [](const std::string& field) {
    return field == "key" || field == "kafka.key" || field.starts_with("key.");
  });
  if (messages_ || empty_) return {};
  if (fields.empty()) {
    const Result<std::vector<std::string>> names = columns({});
    if (!names) return std::unexpected(names.error());
    reading_.fields = {names->empty() ? "1" : names->front()};
  }
  const auto prefixed = [&](const std::string& field) { return field.starts_with(kPayload); };
  if (ranges::any_of(fields, prefixed)) {
    const Result<FileInfo> info = probe(fields);
    for (size_t i = 0; i < fields.size(); ++i)
      if (prefixed(fields[i]) && !(info && (info->found[i] || ranges::any_of(info->columns, prefixed))))
        reading_.fields[i].erase(0, kPayload.size());
  }
  auto reader = records::Reader::open(std::make_unique<BorrowedStream>(text_->buffer), reading_);
  if (!reader) return std::unexpected(reader.error());
  reader_ = std::move(*reader);
  if (missing_column() && is_foreign(reader_->info().columns))
    return unknown_format("the first line is neither JSON nor the header of a CSV file");
  return {};
}

Result<bool> Location::read_message() {
  if (std::exchange(peeked_, false)) return true;
  Result<bool> more = messages_->next(message_);
  if (!avro_ || !more.value_or(false) || !message_.problem.empty()) return more;
  if (messages_->keeps_bytes())
    return avro_->decode(message_, reads_key_ || reading_.fields.empty()).transform([] { return true; });
  if (!message_.value.value_or("").starts_with('\0') || !json_object_in(*message_.value).empty()) return more;
  return records::invalid("this kind of dump does not keep the bytes of an Avro value",
                          "read the topic as kafka://HOST:PORT/TOPIC, or dump it with kcat -J");
}

Result<const records::Record*> Location::next_message() {
  if (!messages_) return nullptr;
  const Result<bool> more = read_message();
  if (!more) return std::unexpected(more.error());
  if (!*more) return nullptr;
  if (!message_.problem.empty()) {
    record_ = {.line = message_.line, .problem = message_.problem};
    return &record_;
  }
  if (!resolved_) value_fields_ = std::make_unique<ValueFields>(reading_.fields, message_, reading_.list_all_fields);
  resolved_ |= message_.value.has_value();
  const records::Record& record = value_fields_->read(message_);
  if (const std::string& name = value_fields_->ambiguous(); !name.empty())
    return records::invalid(
        fmt::format("'{}' is ambiguous: only some values have such a field, and every Kafka record has one", name),
        options_.wording->hint(fmt::format("write payload.{0} or kafka.{0}", name),
                               {"for an expected column", {{OptionId::kColumn, name + "=payload." + name}}}));
  return &record;
}

std::optional<size_t> Location::missing_column() const {
  if (separator() == '\0') return std::nullopt;
  const std::vector<bool>& found = reader_->info().found;
  for (size_t i = 0; i < found.size(); ++i)
    if (!found[i] && !reading_.is_optional(i)) return i;
  return std::nullopt;
}

std::vector<std::string> Location::available() const {
  if (reader_) return reader_->info().columns;
  return value_fields_ ? value_fields_->available() : std::vector<std::string>{};
}

bool Location::has_unlisted_fields() const {
  return reader_ ? reader_->info().has_unlisted_columns : value_fields_ && value_fields_->info().has_unlisted_columns;
}

void Location::describe(SourceSummary& summary, bool alone) const {
  if (messages_) {
    const records::MessageOrigin origin = messages_->origin();
    summary.format = origin.format;
    summary.live = origin.live;
    if (origin.may_have_transactions)
      summary.hidden_commits = origin.live ? HiddenCommits::kTransactions : HiddenCommits::kDump;
    if (origin.held_back > 0)
      summary.remarks.push_back(
          {Remark::Kind::kNote, "open-transaction",
           fmt::format(
               "{} offsets lie behind an open transaction or were written during the check; they were not read.",
               origin.held_back)});
  } else {
    summary.format = !format_.empty() ? format_ : empty_ ? "empty" : table_ ? "CSV" : "JSON lines";
    // A Parquet file is unreadable until it is closed.
    if (!alone || format_ == "Parquet" || records::is_database(address_.location))
      summary.hidden_commits = HiddenCommits::kSink;
  }
  if (avro_) avro_->describe(summary);
  for (const std::string& detail : detected_) summary.format += ", " + detail;
  if (!reader_) return;
  for (const std::string& detail : reader_->info().detected) summary.format += ", " + detail;
  if (reader_->info().has_backslash_null) summary.format += ", \\N is null";
  for (const records::Warning& warning : reader_->info().warnings)
    summary.remarks.push_back(
        {Remark::Kind::kNote, "reader", fmt::format("line {}: {}; {}.", warning.line, warning.message, warning.hint)});
  if (unterminated_ && separator() != '\0')
    summary.remarks.push_back(
        {Remark::Kind::kNote, "no-line-end", "the last line has no line end, so it may be truncated."});
  const uint64_t line = reader_->info().possible_record;
  if (line == 0) return;
  for (const Remark::Kind kind : {Remark::Kind::kMayHide, Remark::Kind::kMayCause})
    summary.remarks.push_back(
        {kind,
         "possible-record",
         fmt::format("line {} is above the header and was skipped as a title, but it may be a record. If it is, move "
                     "the header to the top.",
                     line),
         {{"To confirm the header's line", {{OptionId::kHeader, "[input=|output=|expected=]LINE"}}}}});
}

}  // namespace wavetank::verify
