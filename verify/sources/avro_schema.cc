// The library parses schemas and decodes. It ignores logical types, and trusts the lengths and indexes that it reads,
// so a tree of the schema's types checks the bytes first and finds the decimals afterwards.
#include "verify/sources/avro_schema.h"

#include <avro.h>
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <deque>
#include <map>
#include <mutex>

#include "env/escape.h"
#include "env/limits.h"
#include "oracle/events/columns.h"
#include "oracle/events/text.h"
#include "verify/sources/json_tree.h"

namespace wavetank::verify {
namespace {

struct AvroType {
  avro_schema_t schema = nullptr;
  std::vector<const AvroType*> parts;  ///< the fields, the branches, or the type of the items
  std::vector<std::string> labels;     ///< the JSON before each field, or before a branch that keeps its wrapper
  int scale = -1;                      ///< of a decimal
  const JsonNode* json = nullptr;      ///< its definition
};

/// Walks over one datum without allocating.
class AvroBounds {
 public:
  explicit AvroBounds(std::string_view bytes) : rest_(bytes) {}
  bool is_exactly(const AvroType& type) { return skip(type, 0) && rest_.empty(); }

  std::optional<AvroField> find(const AvroType& type, std::string_view path) {
    const char* const begin = rest_.data();
    int64_t number = 0;
    if (is_avro_union(type.schema) && take_long(number)) return find(*type.parts.at(static_cast<size_t>(number)), path);
    const std::string_view name = path.substr(0, path.find('.'));
    for (size_t i = 0; is_avro_record(type.schema) && i < type.parts.size(); skip(*type.parts[i++], 0))
      if (path.empty() || name == avro_schema_record_field_name(type.schema, static_cast<int>(i)))
        return path == name && !path.empty() && is_avro_record(type.parts[i]->schema)
                   ? std::nullopt
                   : find(*type.parts[i], path.substr(std::min(name.size() + 1, path.size())));
    const bool integer = is_avro_int32(type.schema) || is_avro_int64(type.schema);
    if (!path.empty() || !(integer || is_avro_string(type.schema)) || !take_long(number)) return std::nullopt;
    const std::string_view text = rest_.substr(0, integer ? 0 : static_cast<size_t>(number));
    return AvroField{{begin, text.data() + text.size()}, integer ? std::to_string(number) : std::string(text), integer};
  }

 private:
  bool take_long(int64_t& value) {
    uint64_t zigzag = 0;
    for (int shift = 0; shift < 64 && !rest_.empty(); shift += 7) {
      const auto byte = static_cast<unsigned char>(rest_.front());
      rest_.remove_prefix(1);
      zigzag |= uint64_t{byte & 0x7FU} << shift;
      value = static_cast<int64_t>((zigzag >> 1) ^ (0 - (zigzag & 1)));
      if (byte < 0x80) return true;
    }
    return false;
  }
  bool take_index(int64_t count, int64_t& index) { return take_long(index) && index >= 0 && index < count; }
  bool skip_bytes(int64_t count) {
    if (count < 0 || static_cast<uint64_t>(count) > rest_.size()) return false;
    rest_.remove_prefix(static_cast<size_t>(count));
    return true;
  }
  bool skip_sized() {
    int64_t size = 0;
    return take_long(size) && skip_bytes(size);
  }

  bool skip_blocks(const AvroType& type, uint64_t depth) {
    for (int64_t count = 0, size = 0; take_long(count);) {
      if (count == 0) return true;
      if (count == INT64_MIN || (count < 0 && !take_long(size))) return false;
      for (count = std::abs(count); count > 0; --count)
        if ((is_avro_map(type.schema) && !skip_sized()) || !skip(*type.parts.front(), depth)) return false;
    }
    return false;
  }

  bool skip(const AvroType& type, uint64_t depth) {
    int64_t number = 0;
    // A null takes no bytes, so their number needs a limit of its own.
    if (++depth > limits::kNesting || ++values_ > limits::kEventLineBytes) return false;
    switch (avro_typeof(type.schema)) {
      case AVRO_NULL:
        return true;
      case AVRO_BOOLEAN:
        return !rest_.empty() && static_cast<unsigned char>(rest_.front()) <= 1 && skip_bytes(1);
      case AVRO_INT32:
        return take_long(number) && number >= INT32_MIN && number <= INT32_MAX;
      case AVRO_INT64:
        return take_long(number);
      case AVRO_FLOAT:
        return skip_bytes(sizeof(float));
      case AVRO_DOUBLE:
        return skip_bytes(sizeof(double));
      case AVRO_FIXED:
        return skip_bytes(avro_schema_fixed_size(type.schema));
      case AVRO_ENUM:
        return take_index(avro_schema_enum_number_of_symbols(type.schema), number);
      case AVRO_UNION:
        return take_index(std::ssize(type.parts), number) && skip(*type.parts[static_cast<size_t>(number)], depth);
      case AVRO_RECORD:
        return std::ranges::all_of(type.parts, [&](const AvroType* field) { return skip(*field, depth); });
      case AVRO_ARRAY:
      case AVRO_MAP:
        return skip_blocks(type, depth);
      default:
        return skip_sized();
    }
  }

  std::string_view rest_;
  uint64_t values_ = 0;
};

/// `bytes` is the unscaled number in two's complement, with the most significant byte first.
void append_decimal(std::string_view bytes, size_t scale, std::string& json) {
  const bool negative = !bytes.empty() && (bytes.front() & 0x80) != 0;
  std::string digits;  // the least significant first
  const auto multiply_and_add = [&](unsigned factor, unsigned carry) {
    for (size_t i = 0; i < digits.size() || carry > 0; ++i, carry /= 10) {
      if (i == digits.size()) digits += '0';
      carry += static_cast<unsigned>(digits[i] - '0') * factor;
      digits[i] = static_cast<char>('0' + carry % 10);
    }
  };
  for (const char byte : bytes) multiply_and_add(256, static_cast<unsigned char>(negative ? ~byte : byte));
  if (negative) multiply_and_add(1, 1);
  digits.resize(std::max(digits.size(), scale + 1), '0');
  if (scale > 0) digits.insert(scale, 1, '.');
  json.append(negative ? "-" : "").append(digits.rbegin(), digits.rend());
}

void append_bytes(const AvroType& type, std::string_view bytes, std::string& json) {
  constexpr size_t kLongestDecimal = 512;
  if (type.scale >= 0 && bytes.size() <= kLongestDecimal)
    return append_decimal(bytes, static_cast<size_t>(type.scale), json);
  json += '"';
  for (const char byte : bytes) fmt::format_to(std::back_inserter(json), "\\u{:04x}", static_cast<unsigned char>(byte));
  json += '"';
}

template <class Number>
void append_number(avro_value_t& value, int (*get)(const avro_value_iface_t*, const void*, Number*),
                   std::string& json) {
  Number number = 0;
  get(value.iface, value.self, &number);
  if (std::isfinite(number))
    fmt::format_to(std::back_inserter(json), "{}", number);
  else
    json += std::isnan(number) ? "NaN" : number < 0 ? "-Infinity" : "Infinity";
}

std::string_view string_in(avro_value_t& value) {
  const char* text = nullptr;
  size_t size = 0;  // with the terminator
  avro_value_get_string(&value, &text, &size);
  return {text, std::max<size_t>(size, 1) - 1};
}

void append_datum(const AvroType& type, avro_value_t& value, std::string& json);

void append_children(const AvroType& type, avro_value_t& value, std::string& json) {
  const bool record = is_avro_record(type.schema);
  size_t count = 0;
  avro_value_get_size(&value, &count);
  json += is_avro_array(type.schema) ? '[' : '{';
  for (size_t i = 0; i < count; ++i) {
    avro_value_t child;
    const char* name = nullptr;
    avro_value_get_by_index(&value, i, &child, &name);
    if (i > 0) json += ',';
    if (record) json += type.labels[i];
    if (is_avro_map(type.schema)) json.append(escape::json(name)).push_back(':');
    append_datum(*type.parts[record ? i : 0], child, json);
  }
  json += is_avro_array(type.schema) ? ']' : '}';
}

void append_datum(const AvroType& type, avro_value_t& value, std::string& json) {
  int number = 0;
  const void* bytes = nullptr;
  size_t size = 0;
  avro_value_t branch;
  switch (avro_typeof(type.schema)) {
    case AVRO_NULL:
      json += "null";
      return;
    case AVRO_BOOLEAN:
      avro_value_get_boolean(&value, &number);
      json += number != 0 ? "true" : "false";
      return;
    case AVRO_INT32:
      return append_number(value, value.iface->get_int, json);
    case AVRO_INT64:
      return append_number(value, value.iface->get_long, json);
    case AVRO_FLOAT:
      return append_number(value, value.iface->get_float, json);
    case AVRO_DOUBLE:
      return append_number(value, value.iface->get_double, json);
    case AVRO_STRING:
      json += escape::json(string_in(value));
      return;
    case AVRO_ENUM:
      avro_value_get_enum(&value, &number);
      json += escape::json(avro_schema_enum_get(type.schema, number));
      return;
    case AVRO_BYTES:
    case AVRO_FIXED:
      (is_avro_fixed(type.schema) ? value.iface->get_fixed : value.iface->get_bytes)(value.iface, value.self, &bytes,
                                                                                     &size);
      return append_bytes(type, {static_cast<const char*>(bytes), size}, json);
    case AVRO_UNION:
      avro_value_get_discriminant(&value, &number);
      avro_value_get_current_branch(&value, &branch);
      append_datum(*type.parts[static_cast<size_t>(number)], branch, json += type.labels[static_cast<size_t>(number)]);
      json += type.labels[static_cast<size_t>(number)].empty() ? "" : "}";
      return;
    default:
      return append_children(type, value, json);
  }
}

/// The library cannot read a datum from JSON.
class AvroWriter {
 public:
  std::string bytes;
  std::string path;  ///< after a failure, of the field that does not fit, with a dot before each name

  bool write(const AvroType& type, const JsonNode& value) {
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
        return write_binary(type, value);
    }
  }

 private:
  template <class Number>
  static bool parse(std::string_view text, Number& number) {
    const auto parsed = std::from_chars(text.data(), text.data() + text.size(), number);
    return parsed.ec == std::errc() && parsed.ptr == text.data() + text.size();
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
    return parse(text, number) &&
           (std::is_integral_v<Number> ? write_long(static_cast<int64_t>(number))
                                       : write_raw({reinterpret_cast<const char*>(&number), sizeof number}));
  }

  /// A decimal is a number of up to 18 digits. Other bytes are a string of the characters up to U+00FF.
  bool write_binary(const AvroType& type, const JsonNode& value) {
    const int64_t size = is_avro_fixed(type.schema) ? avro_schema_fixed_size(type.schema) : 8;
    std::string raw(value.text);
    if (type.scale >= 0 && raw.find_first_not_of("-.0123456789") == std::string::npos && !raw.empty()) {
      const size_t point = std::min(raw.find('.'), raw.size());
      const size_t length = point + static_cast<size_t>(type.scale);
      int64_t number = 0;
      if (raw.erase(point, 1).size() > length || !parse(raw.append(length - raw.size(), '0'), number)) return false;
      const bool negative = number < 0;
      for (raw.clear(); std::ssize(raw) < size; number >>= 8) raw.insert(0, 1, static_cast<char>(number));
      if (number != (negative ? -1 : 0) || ((raw[0] & 0x80) != 0) != negative) return false;
    } else {
      if (value.kind != JsonNode::Kind::kString || std::ranges::any_of(raw, [](uint8_t byte) { return byte > 0xC3; }))
        return false;
      for (size_t i = 0; i < raw.size(); ++i)
        if ((raw[i] & 0x80) != 0) raw.replace(i, 2, 1, static_cast<char>((raw[i] & 3) << 6 | (raw[i + 1] & 0x3F)));
    }
    return is_avro_fixed(type.schema) ? std::ssize(raw) == size && write_raw(raw) : write_sized(raw);
  }

  bool write_items(const AvroType& type, const JsonNode& value) {
    const bool map = is_avro_map(type.schema);
    for (const JsonNode& item : value)
      if (!write_long(1) || (map && !write_sized(item.name)) || !write(*type.parts.front(), item)) return false;
    return value.kind == (map ? JsonNode::Kind::kObject : JsonNode::Kind::kArray) && write_long(0);
  }

  bool write_branch(const AvroType& type, const JsonNode& value) {
    const size_t before = bytes.size();
    for (const JsonNode* own : {value.only_member(), &value})
      for (size_t i = 0; own != nullptr && i < type.parts.size(); ++i) {
        if (own != &value && own->name.substr(own->name.rfind('.') + 1) != avro_schema_type_name(type.parts[i]->schema))
          continue;
        if (write_long(static_cast<int64_t>(i)) && write(*type.parts[i], *own)) return true;
        bytes.resize(before);
        path.clear();
      }
    return false;
  }

  bool write_fields(const AvroType& type, const JsonNode& value) {
    const auto fail = [&](std::string_view name) {
      path = fmt::format(".{}{}", name, path);
      return false;
    };
    for (const JsonNode& member : value)
      if (avro_schema_record_field_get_index(type.schema, std::string(member.name).c_str()) < 0)
        return fail(member.name);
    auto part = type.parts.begin();
    for (const JsonNode& field : (*type.json)["fields"]) {
      const JsonNode& given = value[field["name"].text];
      // A default can contain its own record.
      const bool written =
          ++depth_ <= limits::kNesting && write(**part++, given.name.empty() ? field["default"] : given);
      --depth_;
      if (!written) return fail(field["name"].text);
    }
    return true;
  }

  uint64_t depth_ = 0;
};

class LibrarySchema final : public AvroSchema {
 public:
  LibrarySchema() = default;
  LibrarySchema(const LibrarySchema&) = delete;
  LibrarySchema& operator=(const LibrarySchema&) = delete;
  ~LibrarySchema() override {
    if (all_.iface != nullptr) avro_value_decref(&all_);
    if (class_ != nullptr) avro_value_iface_decref(class_);
    if (schema_ != nullptr) avro_schema_decref(schema_);
    avro_reader_free(reader_);
  }

  Result<void> parse(const std::vector<std::string>& texts) {
    // The library resolves names only within one text, so the schemas become the fields of one record.
    std::string all = R"({"type":"record","name":"WavetankSchemas","fields":[)";
    for (size_t i = 0; i < texts.size(); ++i)
      all += fmt::format(R"({}{{"name":"schema{}","type":{}}})", i == 0 ? "" : ",", i, texts[i]);
    all += "]}";
    const JsonNode* const json = tree_.parse(all);
    if (json == nullptr) return event_files::invalid("the Avro schema is not valid JSON");
    static std::mutex mutex;  // the library has one buffer for its errors
    const std::lock_guard lock(mutex);
    if (avro_schema_from_json_length(all.data(), all.size(), &schema_) != 0) {
      schema_ = nullptr;
      return event_files::invalid(
          fmt::format("the Avro schema is not valid: {}", escape::excerpt(avro_strerror(), 200)));
    }
    root_ = compile(schema_, *json)->parts.back();
    class_ = avro_generic_class_from_schema(schema_);
    if (class_ != nullptr && avro_generic_value_new(class_, &all_) == 0 &&
        avro_value_get_by_index(&all_, texts.size() - 1, &value_, nullptr) == 0)
      return {};
    all_ = {};
    return event_files::invalid(
        fmt::format("the Avro schema cannot be used: {}", escape::excerpt(avro_strerror(), 200)));
  }

  bool decode(std::string_view bytes, std::string& json) override {
    if (!AvroBounds(bytes).is_exactly(*root_)) return false;
    avro_reader_memory_set_source(reader_, bytes.data(), std::ssize(bytes));
    if (avro_value_read(reader_, &value_) != 0) return false;
    json.clear();
    if (is_avro_string(root_->schema))
      json = string_in(value_);
    else
      append_datum(*root_, value_, json);
    return true;
  }

  std::optional<AvroField> find(std::string_view bytes, std::string_view path) const override {
    return AvroBounds(bytes).find(*root_, path);
  }

  Result<std::string> encode(std::string_view json) const override {
    JsonTree tree;
    const JsonNode* const value = tree.parse(json);
    AvroWriter writer;
    if (value != nullptr && writer.write(*root_, *value)) return std::move(writer.bytes);
    if (writer.path.empty()) return event_files::invalid("it is no JSON value of the schema's type");
    return event_files::invalid(
        fmt::format("the field '{}' is missing, unknown or of another type", escape::excerpt(writer.path.substr(1))));
  }

 private:
  /// `json` is the text that the library has accepted as `schema`.
  const AvroType* compile(avro_schema_t schema, const JsonNode& json) {
    if (is_avro_link(schema)) return named_.at(avro_schema_link_target(schema));
    AvroType& type = types_.emplace_back(AvroType{schema, {}, {}, -1, &json});
    named_[schema] = &type;
    if (json["logicalType"].text == "decimal")
      type.scale =
          static_cast<int>(std::min<uint64_t>(event_files::plain_integer(json["scale"].text).value_or(0), 1000));
    if (is_avro_array(schema)) type.parts = {compile(avro_schema_array_items(schema), json["items"])};
    if (is_avro_map(schema)) type.parts = {compile(avro_schema_map_values(schema), json["values"])};
    if (is_avro_record(schema))
      for (const JsonNode& field : json["fields"]) {
        type.labels.push_back(escape::json(field["name"].text) + ":");
        type.parts.push_back(
            compile(avro_schema_record_field_get_by_index(schema, static_cast<int>(type.parts.size())), field["type"]));
      }
    if (!is_avro_union(schema)) return &type;
    for (const JsonNode& branch : json)
      type.parts.push_back(compile(avro_schema_union_branch(schema, static_cast<int>(type.parts.size())), branch));
    const auto is_record = [](const AvroType* part) { return is_avro_record(part->schema); };
    for (const AvroType* part : type.parts) {
      const bool wrapped = is_record(part) && std::ranges::count_if(type.parts, is_record) > 1;
      const char* const space = wrapped ? avro_schema_namespace(part->schema) : nullptr;
      const std::string prefix = space == nullptr || *space == '\0' ? "" : std::string(space) + ".";
      type.labels.push_back(wrapped ? "{" + escape::json(prefix + avro_schema_name(part->schema)) + ":" : "");
    }
    return &type;
  }

  JsonTree tree_;
  avro_schema_t schema_ = nullptr;
  avro_value_iface_t* class_ = nullptr;
  avro_value_t all_{};
  avro_value_t value_{};  // its last field
  avro_reader_t reader_ = avro_reader_memory("", 0);
  std::deque<AvroType> types_;
  std::map<avro_schema_t, const AvroType*> named_;
  const AvroType* root_ = nullptr;
};

}  // namespace

std::string encode_avro_long(int64_t number) {
  std::string bytes;
  uint64_t zigzag = static_cast<uint64_t>(number) << 1 ^ static_cast<uint64_t>(number >> 63);
  for (; zigzag >= 0x80; zigzag >>= 7) bytes += static_cast<char>(zigzag | 0x80);
  return bytes + static_cast<char>(zigzag);
}

Result<std::unique_ptr<AvroSchema>> AvroSchema::parse(const std::vector<std::string>& texts) {
  auto schema = std::make_unique<LibrarySchema>();
  if (const Result<void> parsed = schema->parse(texts); !parsed) return tl::unexpected(parsed.error());
  return schema;
}

}  // namespace wavetank::verify
