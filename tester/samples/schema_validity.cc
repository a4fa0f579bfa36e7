// Whether a schema registry may accept a schema at all.
// Where Avro's releases differ, the rules are those of 1.12, which lets a union's default fit any branch.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "base/io/records/base64.h"
#include "base/io/records/json_comments.h"
#include "base/limits.h"
#include "base/ranges.h"
#include "base/text.h"
#include "tester/samples/avro_types.h"
#include "tester/samples/schema_checks.h"

namespace wavetank::tester {
namespace {

void require_of_schema(bool valid, const std::string& reason) {
  if (!valid) throw std::invalid_argument(reason);
}

/// Java accepts the letters of any script.
void check_avro_name(const std::string& name) {
  const auto legal = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c >= 0x80; };
  require_of_schema(name.find_first_of("0123456789") != 0 && !name.empty() && ranges::all_of(name, legal),
                    fmt::format("'{}' is no legal name", name));
}

void check_distinct_names(const std::vector<std::string>& names, std::string_view what) {
  std::set<std::string> seen;
  for (const std::string& name : names)
    require_of_schema(seen.insert(name).second, fmt::format("the {} '{}' occurs twice", what, name));
}

bool is_avro_default(const ResolvedType& type, const nlohmann::json& value, uint64_t depth) {
  // A default can contain its own record.
  if (++depth > limits::kNesting) return false;
  const std::string& kind = type.kind;
  if (kind == "null") return value.is_null();
  if (kind == "boolean") return value.is_boolean();
  if (kind == "int") return value.is_number_integer() && value.get<int64_t>() == value.get<int32_t>();
  if (kind == "long") return value.is_number_integer();
  if (kind == "float" || kind == "double")
    return value.is_number() || (value.is_string() && is_among(value.get<std::string>(), "NaN Infinity -Infinity"));
  if (kind == "union")
    return ranges::any_of(type.parts, [&](const ResolvedType* part) { return is_avro_default(*part, value, depth); });
  if (kind == "array" || kind == "map") {
    bool fits = kind == "array" ? value.is_array() : value.is_object();
    for (const nlohmann::json& item : value) fits = fits && is_avro_default(*type.parts.front(), item, depth);
    return fits;
  }
  if (kind != "record") return value.is_string();
  bool fits = value.is_object();
  for (size_t i = 0; fits && i < type.parts.size(); ++i) {
    const nlohmann::json& field = type.json.at("fields").at(i);
    const std::string name = field.at("name");
    fits = value.contains(name) ? is_avro_default(*type.parts[i], value[name], depth) : field.contains("default");
  }
  return fits;
}

void check_avro_record(const ResolvedType& record) {
  require_of_schema(record.json.at("fields").is_array(), "the fields of a record must be an array");
  std::vector<std::string> names;
  for (const nlohmann::json& field : record.json.at("fields")) {
    const ResolvedType& type = *record.parts.at(names.size());
    const std::string& name = names.emplace_back(field.at("name").get<std::string>());
    check_avro_name(name);
    require_of_schema(!field.contains("default") || is_avro_default(type, field["default"], 0),
                      fmt::format("the default of the field '{}' is no {}", name, type.kind));
    require_of_schema(is_among(lower_case(field.value("order", "ignore")), "ascending descending ignore"),
                      fmt::format("the field '{}' has an unknown order", name));
  }
  check_distinct_names(names, "field");
}

void check_avro_enum(const ResolvedType& type) {
  const std::vector<std::string> symbols = type.json.at("symbols");
  std::ranges::for_each(symbols, check_avro_name);
  check_distinct_names(symbols, "symbol");
  if (type.json.contains("default") && type.json["default"].is_string())
    require_of_schema(ranges::count(symbols, type.json["default"].get<std::string>()) != 0,
                      fmt::format("the default of {} is none of its symbols", type.short_name()));
}

void check_avro_union(const ResolvedType& type) {
  std::vector<std::string> branches;
  for (const ResolvedType* branch : type.parts) {
    require_of_schema(branch->kind != "union", "a union is directly inside a union");
    branches.push_back(branch->name.empty() ? branch->kind : branch->name);
  }
  check_distinct_names(branches, "union's branch");
}

/// The position after the statement that `text` begins with, which ends in a semicolon or with its block.
size_t end_of_proto_statement(std::string_view text) {
  int depth = 0;
  char quote = 0;
  for (size_t at = 0; at < text.size() && depth >= 0; ++at) {
    const char c = text[at];
    if (quote != 0 && c == '\\')
      ++at;
    else if (quote != 0)
      quote = c == quote ? 0 : quote;
    else if (c == '"' || c == '\'')
      quote = c;
    else if (c == '{')
      ++depth;
    else if ((c == '}' && --depth == 0) || (c == ';' && depth == 0))
      return at + 1;
  }
  throw std::invalid_argument("a statement of the Protobuf schema does not end");
}

}  // namespace

void check_avro_schema(const nlohmann::json& schemas) {
  ResolvedTypes types;
  for (size_t i = 0; i + 1 < schemas.size(); ++i) types.add(schemas[i], "");
  const size_t first = types.all().size();
  types.add(schemas.back(), "");
  std::vector<std::string> names;
  for (size_t i = first; i < types.all().size(); ++i) {
    const ResolvedType& type = types.all()[i];
    if (!type.name.empty()) {
      check_avro_name(type.short_name());
      names.push_back(type.name);
    }
    if (type.kind == "record") check_avro_record(type);
    if (type.kind == "enum") check_avro_enum(type);
    if (type.kind == "union") check_avro_union(type);
    if (type.kind == "fixed") require_of_schema(type.json.at("size").is_number_unsigned(), "a fixed has no valid size");
  }
  check_distinct_names(names, "type");
}

void check_protobuf_schema(std::string_view text) {
  if (std::string descriptor; records::decode_base64(text, descriptor) && !descriptor.empty()) return;
  const std::string plain = records::without_json_comments(text);
  constexpr std::string_view kBetween = " \t\r\n;";
  for (size_t at = plain.find_first_not_of(kBetween); at != std::string::npos;) {
    const std::string word = plain.substr(at, plain.find_first_not_of("abcdefghijklmnopqrstuvwxyz", at) - at);
    require_of_schema(is_among(word, "syntax edition package import option message enum service extend export local"),
                      fmt::format("line {} begins no Protobuf statement",
                                  ranges::count(std::string_view(plain).substr(0, at), '\n') + 1));
    at = plain.find_first_not_of(kBetween, at + end_of_proto_statement(std::string_view(plain).substr(at)));
  }
}

}  // namespace wavetank::tester
