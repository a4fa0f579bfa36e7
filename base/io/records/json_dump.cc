// Dumps of `kcat -J` and `rpk topic consume`: one JSON envelope for each record, which rpk spreads over several lines.
#include <simdjson.h>

#include "base/io/records/messages.h"
#include "base/limits.h"

namespace wavetank::records {
namespace {

namespace ondemand = simdjson::ondemand;

/// kcat copies binary keys into its JSON. Each byte that is not UTF-8 becomes the character that Windows-1252 has for
/// it, so that the rest of the line keeps its meaning.
void append_as_utf8(std::string_view text, std::string& out) {
  while (!text.empty()) {
    const auto lead = static_cast<unsigned char>(text.front());
    const std::string_view character = text.substr(0, lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC0 ? 2 : 1);
    const bool valid = lead < 0x80 || is_utf8(character);
    if (valid)
      out += character;
    else
      append_windows_1252(text.substr(0, 1), out);
    text.remove_prefix(valid ? character.size() : 1);
  }
}

class JsonDump final : public Messages {
 public:
  explicit JsonDump(Text& text) : text_(text) {}

  /// Whether `json` has exactly the members of an envelope, so that it is no record that merely carries an offset.
  bool recognises(std::string_view json) {
    KafkaRecord record;
    joined_ = json;
    parse_joined(record);
    if (!record.problem.empty() || record.topic.empty() || foreign_members_) return false;
    kcat_ = has_payload_;
    return kcat_ || record.timestamp_ms != -1;
  }

  Result<bool> next(KafkaRecord& record) override {
    while (true) {
      record = {.line = text_.line};
      const auto line = text_.next_line();
      if (!line) return std::unexpected(line.error());
      if (!*line) return false;
      const std::string_view json = strip(**line);
      if (json.empty() || (json.front() != '{' && is_tool_message(json))) continue;
      if (json == "{") return read_pretty(record);
      if (parse(json, record) == simdjson::UTF8_ERROR) {
        joined_ = json;
        parse_joined(record);
        if (record.value.value_or("").starts_with('\0') || record.key.value_or("").starts_with('\0'))
          restore_bytes(json, record);
      }
      return true;
    }
  }

  MessageOrigin origin() const override { return {kcat_ ? "kcat dump" : "rpk dump"}; }
  /// rpk replaces the bytes that are not UTF-8.
  bool keeps_bytes() const override { return kcat_; }

 private:
  Result<bool> read_pretty(KafkaRecord& record) {
    for (joined_ = "{"; joined_.size() <= limits::kEventLineBytes;) {
      const auto line = text_.next_line();
      if (!line) return std::unexpected(line.error());
      joined_ += line->value_or("");
      if (*line && !(*line)->starts_with('}')) continue;
      parse_joined(record);
      return true;
    }
    return record_too_long();
  }

  /// Avro needs the exact bytes. The line is parsed again as Latin-1, which can be undone.
  void restore_bytes(std::string_view json, KafkaRecord& record) {
    constexpr size_t kFraming = 5;
    const std::string_view value = record.value.value_or("");
    if (value.starts_with('\0') && value.find("{\"") <= 3 * kFraming && value.ends_with('}')) return;
    joined_.clear();
    for (const char c : json) {
      const auto byte = static_cast<unsigned char>(c);
      if (byte >= 0x80) joined_ += static_cast<char>(0xC0 | (byte >> 6));
      joined_ += static_cast<char>(byte >= 0x80 ? byte & 0xBF : byte);
    }
    parse_joined(record);
    for (const auto& [field, bytes] : {std::pair(&record.key, &key_), std::pair(&record.value, &value_)}) {
      const std::string_view text = field->value_or("");
      bytes->clear();
      for (size_t i = 0; i < text.size(); ++i) {
        const bool widened = (text[i] == '\xC2' || text[i] == '\xC3') && i + 1 < text.size();
        *bytes += widened ? static_cast<char>(text[i + 1] | (text[i] == '\xC3' ? 0x40 : 0)) : text[i];
        i += widened ? 1 : 0;
      }
      if (*field) *field = *bytes;
    }
  }

  void parse_joined(KafkaRecord& record) {
    if (!is_utf8(joined_)) append_as_utf8(std::exchange(joined_, {}), joined_);
    const size_t size = joined_.size();
    joined_.append(simdjson::SIMDJSON_PADDING, ' ');
    record.problem = {};
    parse(std::string_view(joined_).substr(0, size), record);
  }

  simdjson::error_code parse(std::string_view json, KafkaRecord& record) {
    const simdjson::error_code error = json.ends_with('}') ? read_envelope(json, record) : simdjson::UNCLOSED_STRING;
    if (error == simdjson::UNCLOSED_STRING || error == simdjson::INCOMPLETE_ARRAY_OR_OBJECT)
      record.problem = "the record is truncated: its JSON does not end";
    else if (error != simdjson::SUCCESS || record.partition < 0 || record.offset < 0)
      record.problem = "the line is not a record of this dump: JSON with topic, partition and offset";
    else if (undecoded_)
      record.problem = "the dump has no value for this record: it was made with --meta-only, or decoding failed";
    return error;
  }

  simdjson::error_code read_envelope(std::string_view json, KafkaRecord& record) {
    ondemand::document document;
    ondemand::object object;
    undecoded_ = false;
    auto error = parser_.iterate(json.data(), json.size(), json.size() + simdjson::SIMDJSON_PADDING).get(document);
    if (error == simdjson::SUCCESS) error = document.get_object().get(object);
    if (error != simdjson::SUCCESS) return error;
    for (auto member : object) {
      std::string_view name;
      ondemand::value value;
      error = member.unescaped_key().get(name);
      if (error == simdjson::SUCCESS) error = member.value().get(value);
      if (error == simdjson::SUCCESS) error = read_member(name, value, record);
      if (error != simdjson::SUCCESS) return error;
    }
    // Two envelopes on one line must not pass as the first.
    return document.current_location().error() == simdjson::SUCCESS ? simdjson::TAPE_ERROR : simdjson::SUCCESS;
  }

  simdjson::error_code read_member(std::string_view name, ondemand::value& value, KafkaRecord& record) {
    has_payload_ |= name == "payload";
    if (name == "topic") return value.get_string().get(record.topic);
    if (name == "partition") return value.get_int64().get(record.partition);
    if (name == "offset") return value.get_int64().get(record.offset);
    if (name == "ts" || name == "timestamp") return value.get_int64().get(record.timestamp_ms);
    if (name == "key") return read_bytes(value, record.key);
    if (name == "payload" || name == "value") return read_bytes(value, record.value);
    if (name == "tstype")
      record.log_append_time = value.raw_json_token().starts_with("\"logappend\"");
    else if (name == "value_size" || name == "payload_error")
      undecoded_ = true;
    else if (name != "broker" && name != "headers" && name != "key_error" && !name.ends_with("_schema_id"))
      foreign_members_ = true;
    return simdjson::SUCCESS;
  }

  /// A string, null, or what `kcat -s avro` decoded.
  static simdjson::error_code read_bytes(ondemand::value& value, std::optional<std::string_view>& bytes) {
    std::string_view text = value.raw_json_token();
    simdjson::error_code error = simdjson::SUCCESS;
    if (text.starts_with("null")) return error;
    if (text.starts_with('"')) {
      error = value.get_string().get(text);
    } else if (text.starts_with('{')) {
      ondemand::object object;
      error = value.get_object().get(object);
      if (error == simdjson::SUCCESS) error = object.raw_json().get(text);
      text = text.substr(0, text.rfind('}') + 1);
    }
    bytes = text;
    return error;
  }

  Text& text_;
  ondemand::parser parser_;
  std::string joined_;
  std::string key_;
  std::string value_;
  bool kcat_ = false;
  bool has_payload_ = false;
  bool foreign_members_ = false;
  bool undecoded_ = false;
};

}  // namespace

std::unique_ptr<Messages> json_dump(Text& text) {
  const std::string_view start = from_first_record(text.buffer.data());
  std::string_view first = strip(start.substr(0, find_line_end(start)));
  if (first == "{") first = start.substr(0, start.find("\n}") + 2);
  auto dump = std::make_unique<JsonDump>(text);
  if (!first.starts_with('{') || !dump->recognises(first)) return nullptr;
  return dump;
}

}  // namespace wavetank::records
