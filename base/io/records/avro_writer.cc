// A union takes the first branch that fits, with or without its wrapper.
#include "base/io/records/avro_writer.h"

#include <fmt/format.h>

#include <charconv>

#include "base/escape.h"
#include "base/io/records/avro_schema.h"
#include "base/io/records/text/byte_stream.h"
#include "base/io/records/text/columns.h"
#include "base/limits.h"

namespace wavetank::records {
namespace {

std::string shown_json_value(const JsonNode& value) {
  switch (value.kind) {
    case JsonNode::Kind::kNull:
      return "null";
    case JsonNode::Kind::kObject:
      return "an object";
    case JsonNode::Kind::kArray:
      return "an array";
    default:
      return escape::excerpt(value.kind == JsonNode::Kind::kString ? escape::json(value.text) : value.text);
  }
}

class AvroWriter {
 public:
  /// With `strings`, it only collects those of decimals there.
  explicit AvroWriter(DecimalNotation notation, std::vector<std::string>* strings = nullptr)
      : notation_(notation), strings_(strings) {}

  std::string bytes;
  std::string path;     ///< after a failure, of the field that does not fit, with a dot before each name
  std::string problem;  ///< likewise; it continues "the field …"

  bool write(const AvroType& type, const JsonNode& value) {
    if (write_value(type, value)) return true;
    if (problem.empty())
      problem = fmt::format("is {}, which does not fit the type {}", shown_json_value(value), name_of(type));
    return false;
  }

 private:
  static std::string name_of(const AvroType& type) {
    if (!is_avro_union(type.schema)) return type.scale >= 0 ? "decimal" : avro_schema_type_name(type.schema);
    std::string names;
    for (const AvroType* branch : type.parts) names.append(names.empty() ? "" : " or ").append(name_of(*branch));
    return names;
  }

  bool write_value(const AvroType& type, const JsonNode& value) {
    const bool text = value.kind == JsonNode::Kind::kString;
    switch (avro_typeof(type.schema)) {
      case AVRO_NULL:
        return value.kind == JsonNode::Kind::kNull;
      case AVRO_BOOLEAN:
        return !text && (value.text == "true" || value.text == "false") &&
               write_raw(std::string(1, value.text == "true" ? 1 : 0));
      case AVRO_INT32:
        return !text && write_number<int32_t>(value.text);
      case AVRO_INT64:
        return !text && write_number<int64_t>(value.text);
      case AVRO_FLOAT:
        return !text && write_number<float>(value.text);
      case AVRO_DOUBLE:
        return !text && write_number<double>(value.text);
      case AVRO_STRING:
        return text && write_sized(value.text);
      case AVRO_ENUM: {
        const int index = avro_schema_enum_get_by_name(type.schema, std::string(value.text).c_str());
        return text && index >= 0 && write_long(index);
      }
      case AVRO_UNION:
        return write_branch(type, value);
      case AVRO_RECORD:
        return value.kind == JsonNode::Kind::kObject && write_fields(type, value);
      case AVRO_ARRAY:
      case AVRO_MAP:
        return write_items(type, value);
      default:
        return type.scale >= 0 ? write_decimal(type, value)
                               : text && write_binary(type, avro_bytes_of_text(value.text));
    }
  }

  bool write_raw(std::string_view raw) {
    bytes += raw;
    return true;
  }
  bool write_long(int64_t number) { return write_raw(encode_avro_long(number)); }
  bool write_sized(std::string_view raw) { return write_long(std::ssize(raw)) && write_raw(raw); }

  template <class Number>
  bool write_number(std::string_view text) {
    Number number = 0;
    const auto parsed = std::from_chars(text.data(), text.data() + text.size(), number);
    return parsed.ec == std::errc() && parsed.ptr == text.data() + text.size() &&
           (std::is_integral_v<Number> ? write_long(static_cast<int64_t>(number))
                                       : write_raw({reinterpret_cast<const char*>(&number), sizeof number}));
  }

  bool write_binary(const AvroType& type, const std::optional<std::string>& raw) {
    if (!raw) return false;
    if (!is_avro_fixed(type.schema)) return write_sized(*raw);
    return std::ssize(*raw) == avro_schema_fixed_size(type.schema) && write_raw(*raw);
  }

  bool write_decimal(const AvroType& type, const JsonNode& value) {
    const bool text = value.kind == JsonNode::Kind::kString;
    if (!text && value.kind != JsonNode::Kind::kLiteral) return false;
    if (text && strings_ != nullptr) {
      if (defaults_ == 0) strings_->emplace_back(value.text);
      return true;
    }
    const DecimalNotation notation = !text            ? DecimalNotation::kNumber
                                     : defaults_ == 0 ? notation_
                                                      : notation_of_decimals({std::string(value.text)});
    const DecimalType own{plain_integer((*type.json)["precision"].text).value_or(0), static_cast<size_t>(type.scale)};
    Result<std::string> raw = encode_avro_decimal(value.text, notation, own);
    if (!raw) {
      problem = fmt::format("is {}, which {}", shown_json_value(value), raw.error().message);
      return false;
    }
    const int64_t missing = is_avro_fixed(type.schema) ? avro_schema_fixed_size(type.schema) - std::ssize(*raw) : 0;
    if (missing > 0) raw->insert(0, static_cast<size_t>(missing), (raw->front() & 0x80) != 0 ? '\xff' : '\0');
    return write_binary(type, *raw);
  }

  bool write_items(const AvroType& type, const JsonNode& value) {
    const bool map = is_avro_map(type.schema);
    if (value.kind != (map ? JsonNode::Kind::kObject : JsonNode::Kind::kArray)) return false;
    for (const JsonNode& item : value)
      if (!write_long(1) || (map && !write_sized(item.name)) || !write(*type.parts.front(), item)) return false;
    return write_long(0);
  }

  /// A failure is that of the first branch which has more to say than that the type is wrong.
  bool write_branch(const AvroType& type, const JsonNode& value) {
    const size_t before = bytes.size();
    std::pair<std::string, std::string> failure;
    for (const JsonNode* own : {value.only_member(), &value})
      for (size_t i = 0; own != nullptr && i < type.parts.size(); ++i) {
        if (own != &value && own->name.substr(own->name.rfind('.') + 1) != avro_schema_type_name(type.parts[i]->schema))
          continue;
        if (write_long(static_cast<int64_t>(i)) && write_value(*type.parts[i], *own)) return true;
        bytes.resize(before);
        if (failure.second.empty()) failure = {path, problem};
        path.clear();
        problem.clear();
      }
    std::tie(path, problem) = failure;
    return false;
  }

  bool write_fields(const AvroType& type, const JsonNode& value) {
    for (const JsonNode& member : value)
      if (avro_schema_record_field_get_index(type.schema, std::string(member.name).c_str()) < 0)
        return fail(member.name, "is not in the schema");
    auto part = type.parts.begin();
    for (const JsonNode& field : (*type.json)["fields"]) {
      const std::string_view name = field["name"].text;
      const JsonNode& given = value[name];
      if (given.name.empty() ? !write_default(**part, field["default"]) : !write(**part, given))
        return fail(name, given.name.empty() ? "is missing, and has no valid default" : problem);
      ++part;
    }
    return true;
  }

  /// Without a default, a field that allows null gets that.
  bool write_default(const AvroType& type, const JsonNode& value) {
    // A default can contain its own record.
    const bool written = ++defaults_ <= limits::kNesting && write(type, value);
    --defaults_;
    path.clear();
    return written;
  }

  bool fail(std::string_view name, std::string reason) {
    path = fmt::format(".{}{}", name, path);
    problem = std::move(reason);
    return false;
  }

  DecimalNotation notation_;
  std::vector<std::string>* strings_;
  uint64_t defaults_ = 0;  // that are being written
};

}  // namespace

Result<std::string> write_avro_datum(const AvroType& type, const JsonNode& value, DecimalNotation notation) {
  AvroWriter writer(notation);
  if (writer.write(type, value)) return std::move(writer.bytes);
  if (writer.path.empty()) return invalid("it " + writer.problem);
  return invalid(fmt::format("the field '{}' {}", escape::excerpt(writer.path.substr(1)), writer.problem));
}

std::vector<std::string> decimal_strings_in(const AvroType& type, const JsonNode& value) {
  std::vector<std::string> strings;
  AvroWriter(DecimalNotation::kNumber, &strings).write(type, value);
  return strings;
}

}  // namespace wavetank::records
