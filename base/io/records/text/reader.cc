// Assembling a reader: decompression, decoding and the choice of format.
#include "base/io/records/text/reader.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/check.h"
#include "base/io/records/text/csv_records.h"
#include "base/io/records/text/json_records.h"
#include "base/io/records/text/text.h"

namespace wavetank::records {
namespace {

bool has_ending(std::string_view name, std::string_view ending) {
  return name.size() >= ending.size() && equal_ignoring_case(name.substr(name.size() - ending.size()), ending);
}

}  // namespace

bool is_json(const ReaderOptions& options, std::string_view start) {
  if (!options.format.empty()) return options.format == "jsonl";
  std::string_view name = options.name;
  for (const std::string_view ending : {".gz", ".zst"})
    if (has_ending(name, ending)) name.remove_suffix(ending.size());
  if (has_ending(name, ".jsonl") || has_ending(name, ".ndjson") || has_ending(name, ".json")) return true;
  if (has_ending(name, ".csv") || has_ending(name, ".tsv")) return false;
  return start.starts_with('{') || start.starts_with("[{");
}

Result<StreamPointer> as_text(StreamPointer source, const ReaderOptions& options, std::vector<std::string>& detected) {
  Result<StreamPointer> plain = decompressed(std::move(source), detected);
  if (!plain) return plain;
  if (equal_ignoring_case(options.encoding, "utf-8") || equal_ignoring_case(options.encoding, "utf8")) return plain;
  if (options.encoding != "auto") return decoded(std::move(*plain), options.encoding);
  auto buffer = std::make_unique<Buffer>(std::move(*plain));
  if (const Result<void> filled = buffer->fill(); !filled) return std::unexpected(filled.error());
  const std::string encoding(wide_encoding_of(buffer->data()));
  if (encoding.empty()) return StreamPointer(std::move(buffer));
  detected.push_back(encoding);
  return decoded(std::move(buffer), encoding);
}

Reader::Reader(std::unique_ptr<Text> text) : text_(std::move(text)) {}
Reader::~Reader() = default;

Result<std::unique_ptr<Reader>> Reader::open(StreamPointer source, ReaderOptions options) {
  CHECK(!options.fields.empty(), "no field is selected");
  std::vector<std::string> detected;
  Result<StreamPointer> stream = as_text(std::move(source), options, detected);
  if (!stream) return std::unexpected(stream.error());
  auto reader = std::make_unique<Reader>(std::make_unique<Text>(std::move(*stream), std::move(options)));
  Text& text = *reader->text_;
  text.info.detected = std::move(detected);
  text.info.found.resize(text.options.fields.size());
  if (const Result<void> filled = text.buffer.fill(); !filled) return std::unexpected(filled.error());
  if (text.buffer.data().starts_with(kByteOrderMark)) text.consume(kByteOrderMark.size(), 0);

  std::string_view start = text.buffer.data();
  start.remove_prefix(std::min(start.find_first_not_of(" \t\r\n"), start.size()));
  if (start.empty() && text.buffer.complete()) return invalid("the file is empty");
  const std::string_view first_line = strip(start.substr(0, find_line_end(start)));
  if (first_line.find('\0') != std::string_view::npos)
    return invalid("the file contains binary data, not CSV or JSON lines",
                   fmt::format("if it is text, set {}", text.setting("encoding")));
  if (is_json(text.options, start)) {
    if (first_line == "{" || first_line == "[" || first_line.starts_with("[{"))
      return invalid("the file is a JSON array or pretty-printed JSON; one object per line is required",
                     fmt::format("convert it with: jq -c '{}' FILE", first_line == "{" ? "." : ".[]"));
    reader->json_ = std::make_unique<JsonRecords>(text);
    return reader;
  }
  Result<CsvLayout> layout = read_csv_layout(text);
  if (!layout) return std::unexpected(layout.error());
  reader->csv_ = std::make_unique<CsvRecords>(text, std::move(*layout));
  return reader;
}

Result<bool> Reader::next(Record& record) {
  record = {};
  return csv_ ? csv_->next(record) : json_->next(record);
}

uint64_t Reader::line() const { return text_->line; }
const FileInfo& Reader::info() const { return text_->info; }

}  // namespace wavetank::records
