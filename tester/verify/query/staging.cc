// CSV stays CSV and everything else becomes JSON lines, so that DuckDB infers the types that the values allow.
#include "tester/verify/query/staging.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "base/calendar.h"
#include "base/escape.h"
#include "base/io/records/database.h"
#include "tester/verify/sources/duckdb.h"
#include "tester/verify/sources/type_remarks.h"

namespace wavetank::verify {
namespace {

constexpr size_t kFlushBytes = 1 << 20;

/// The type of a column of numbers of which doubles would lose digits, alone or in a sum; else "". Smaller decimals
/// stay doubles, because DuckDB cuts the median of decimals to their scale.
std::string exact_type_of(const ColumnSurvey& column) {
  constexpr size_t kWidestType = 38;
  constexpr size_t kAmountScale = 9;
  constexpr double kSafeUnits = 1e10;
  if (column.fractions == 0) return column.longest <= 18 ? "" : column.longest <= kWidestType ? "HUGEINT" : "VARCHAR";
  const double units = column.magnitude * std::pow(10.0, column.most_places);
  const bool large = column.decimals > 0 && column.most_places <= kAmountScale && units > kSafeUnits;
  if (column.has_floats || !(large || column.has_long_decimals) || units >= 1e38 || column.most_places > kWidestType)
    return "";
  return fmt::format("DECIMAL({},{})", kWidestType, column.most_places);
}

}  // namespace

InputReader::InputReader(Source& source, const records::GroupOffsets& committed, InputExtent& extent,
                         const Options& options)
    : source_(source), pending_(committed, source), extent_(extent), options_(options) {}

Result<bool> InputReader::observe(const SourceRecord& record) {
  const Result<Time> time = options_.time.empty() ? record.timestamp : source_.time_in(record.fields.size() - 1);
  if (!time) return std::unexpected(time.error());
  const bool pending = pending_.contains(record);
  const std::optional<Time> latest = extent_.add(source_, record, {*time, pending}, options_);
  if (pending || !latest || !options_.allow_late || !options_.window || options_.time.empty()) return !pending;
  const bool late = tumbling_end(*time, *options_.window) + options_.grace <= *latest;
  extent_.late += late ? 1 : 0;
  return !late;
}

Result<void> InputReader::scan() {
  if (!options_.time.empty()) source_.select({{options_.time}});
  for (SourceRecord record;;) {
    const Result<bool> more = source_.next(record);
    if (!more) return std::unexpected(more.error());
    if (!*more) return pending_.check_used();
    if (const Result<bool> observed = observe(record); !observed) return std::unexpected(observed.error());
  }
}

Result<void> InputReader::append_csv(const SourceRecord& record, bool certain) {
  if (source_.message() != nullptr || !record.json.empty())
    return records::invalid(fmt::format("{}: CSV and JSON files cannot be parts of one input", source_.name()));
  for (size_t i = 0; i < numbers_.size(); ++i) {
    Result<std::string_view> cell = record.fields[i].text;
    if (types_[i] == ValueType::kNumber) cell = numbers_[i].rewrite(*cell);
    if (types_[i] == ValueType::kTime && !cell->empty()) {
      const Result<Time> time = source_.time_in(i);
      cell = time_ = time ? to_iso8601(time->ns) : records::distant_time(*cell, source_.date_order());
      if (!time && time_.empty()) return std::unexpected(time.error());
    }
    if (!cell) return source_.error_in(i, cell.error());
    if (cell->find_first_of(", \"\r\n") == std::string_view::npos)
      text_ += *cell;
    else
      text_ += records::sql_name(*cell);  // quoted as in CSV
    text_ += ',';
  }
  text_ += certain ? "true\n" : "false\n";
  return {};
}

void InputReader::append_with_folders(std::string_view json) {
  const std::vector<FolderColumn>& columns = source_.part().columns;
  const records::JsonNode* const root = columns.empty() ? nullptr : tree_.parse(json);
  if (root == nullptr) return void(text_ += json);
  text_ += json.substr(0, json.size() - 1);
  bool first = root->nodes == 1;
  for (const FolderColumn& column : columns) {
    if (!(*root)[column.name].name.empty()) continue;
    const std::string value = column.value.value_or("null");
    fmt::format_to(std::back_inserter(text_), "{}{}:{}", std::exchange(first, false) ? "" : ",",
                   escape::json(column.name),
                   !column.value || records::is_plain_number(value) ? value : escape::json(value));
  }
  text_ += '}';
}

/// DuckDB would take yes and NO for booleans, and would guess the order of day and month.
std::string InputReader::choose_types(const Survey& columns) {
  std::string declared;
  for (const ColumnSurvey& column : columns.columns) {
    const bool numbers = column.values > 0 && column.numbers == column.values;
    const bool dates = column.values > 0 && column.dates == column.values && !column.ambiguity;
    const bool text = options_.types.contains(column.name) && options_.types.at(column.name) == ValueType::kText;
    const bool local_dates = dates && column.iso_dates < column.dates;
    types_.push_back(text          ? ValueType::kText
                     : numbers     ? ValueType::kNumber
                     : local_dates ? ValueType::kTime
                                   : ValueType::kText);
    const bool detected = !text && (numbers || dates || column.booleans == column.values);
    const bool amounts = numbers && (column.fractions == 0 || column.name != options_.time);
    if (const std::string type = !detected ? "VARCHAR" : amounts ? exact_type_of(column) : ""; !type.empty())
      declared += fmt::format("{}{}: '{}'", declared.empty() ? "" : ", ", records::sql_text(column.name), type);
    if (detected && numbers && column.has_codes) remarks_.push_back(respelling_caveat(column.name));
  }
  return declared.empty() ? "" : ", types={" + declared + "}";
}

Result<void> InputReader::append_json(const SourceRecord& record, bool certain) {
  const records::KafkaRecord* const kafka = source_.message();
  if (kafka == nullptr && record.json.empty())
    return records::invalid(fmt::format("{}: CSV and JSON files cannot be parts of one input", source_.name()));
  if (kafka != nullptr && !record.json.empty() && !validator_.read(record.json).problem.empty())
    return source_.error_at_record({ErrorCode::kInvalid, "the value is truncated or is not valid JSON"});
  const size_t begin = text_.size();
  text_ += "{\"payload\":";
  if (record.json.empty())
    text_ += escape::json(kafka->value.value_or(""));
  else
    append_with_folders(record.json);
  std::replace_if(
      text_.begin() + static_cast<ptrdiff_t>(begin), text_.end(), [](char c) { return c == '\n' || c == '\r'; }, ' ');
  if (kafka != nullptr)
    fmt::format_to(std::back_inserter(text_),
                   R"(,"kafka":{{"topic":{},"partition":{},"offset":{},"timestamp":{},"key":{}}})",
                   escape::json(kafka->topic), kafka->partition, kafka->offset, kafka->timestamp_ms,
                   kafka->key ? escape::json(*kafka->key) : "null");
  text_ += certain ? ",\"_certain\":true}\n" : ",\"_certain\":false}\n";
  return {};
}

Result<StagedInput> InputReader::stage() {
  const std::vector<std::string> known =
      options_.time.empty() ? std::vector<std::string>{} : std::vector{options_.time};
  Result<std::vector<std::string>> columns = source_.columns(known);
  if (!columns) return std::unexpected(columns.error());
  const bool csv = source_.is_table();
  std::string types;
  columns->clear();
  if (csv) {
    const Result<Survey> found = survey(source_, known, {});
    if (!found) return std::unexpected(found.error());
    *columns = found->names();
    types = choose_types(*found);
  }
  for (const std::string& column : *columns) text_ += records::sql_name(column) + ",";
  if (csv) text_ += "_certain\n";
  Selection selection{.fields = *columns, .optional = std::vector(columns->size(), source_.parts().size() > 1)};
  if (!options_.time.empty()) selection.fields.push_back(options_.time);
  source_.select(std::move(selection));
  Result<io::Descriptor> file = records::temporary_file(options_.temp_dir);
  if (!file) return std::unexpected(file.error());
  std::string selected;
  uint64_t size = 0;
  const Part* part = nullptr;
  for (SourceRecord record;;) {
    const Result<bool> more = source_.next(record);
    if (!more) return std::unexpected(more.error());
    if (!*more || text_.size() >= kFlushBytes) {
      if (const Result<void> written = records::write_temporary(*file, text_, size, options_.temp_dir); !written)
        return std::unexpected(written.error());
      size += text_.size();
      text_.clear();
    }
    if (!*more) break;
    if (part != &source_.part()) numbers_.assign(columns->size(), records::PlainNumbers(source_.column_options()));
    part = &source_.part();
    if (selected.empty()) {
      selected = csv ? "*, staged AS payload"
                     : fmt::format("{}{}", record.json.empty() ? "" : "payload.*, ",
                                   source_.message() == nullptr ? "payload" : "kafka.*, payload, kafka");
    }
    const Result<void> appended = observe(record).and_then(
        [&](bool certain) { return csv ? append_csv(record, certain) : append_json(record, certain); });
    if (!appended) return std::unexpected(appended.error());
  }
  if (const Result<void> used = pending_.check_used(); !used) return std::unexpected(used.error());
  const std::string table = fmt::format(
      "{}('{}', sample_size=-1, {})", csv ? "read_csv" : "read_json", path_for_duckdb(file->number()),
      csv ? R"(header=true, delim=',', quote='"', escape='"', comment='', skip=0)" + types
          : "format='newline_delimited', records=true, map_inference_threshold=-1, field_appearance_threshold=0");
  const auto view = [&](std::string_view where) {
    return fmt::format("SELECT {} FROM (SELECT * EXCLUDE (_certain) FROM {}{}) staged", selected, table, where);
  };
  return StagedInput{std::move(*file), view(""), view(" WHERE _certain")};
}

}  // namespace wavetank::verify
