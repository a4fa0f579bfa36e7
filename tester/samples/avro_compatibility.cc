// Whether one Avro schema can read the data of another, as a schema registry decides it.
// The rules are those of Java's SchemaCompatibility, which Confluent's server uses. Avro's C library cannot decide
// this, because it ignores defaults and aliases.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "base/ranges.h"
#include "tester/samples/avro_types.h"
#include "tester/samples/schema_checks.h"

namespace wavetank::tester {
namespace {

bool is_avro_promotion(std::string_view from, std::string_view to) {
  constexpr std::string_view kNumbers[] = {"int", "long", "float", "double"};
  return std::find(ranges::find(kNumbers, from), std::end(kNumbers), to) != std::end(kNumbers) ||
         (from == "bytes" && to == "string") || (from == "string" && to == "bytes");
}

class AvroResolution {
 public:
  /// A pair that is met again within itself counts as compatible, which ends the recursion.
  const std::string& problem(const ResolvedType* reader, const ResolvedType* writer) {
    const auto [known, added] = problems_.try_emplace({reader, writer});
    if (added) known->second = compare(*reader, *writer);
    return known->second;
  }

 private:
  std::string compare(const ResolvedType& reader, const ResolvedType& writer) {
    if (writer.kind == "union") {
      for (const ResolvedType* branch : writer.parts)
        if (const std::string& found = problem(&reader, branch); !found.empty()) return found;
      return {};
    }
    const auto reads = [&](const ResolvedType* branch) { return problem(branch, &writer).empty(); };
    if (reader.kind == "union" ? ranges::any_of(reader.parts, reads) : is_avro_promotion(writer.kind, reader.kind))
      return {};
    if (reader.kind != writer.kind) return fmt::format("the {} cannot read the {}", reader.kind, writer.kind);
    if (reader.short_name() != writer.short_name() && !reader.aliases.contains(writer.name))
      return fmt::format("{} has no alias {}", reader.short_name(), writer.short_name());
    if (reader.kind == "fixed" && reader.json.at("size") != writer.json.at("size"))
      return reader.short_name() + " has another size";
    if (reader.kind == "enum" && !reader.json.contains("default") &&
        !std::ranges::includes(avro_words(reader.json, "symbols"), avro_words(writer.json, "symbols")))
      return reader.short_name() + " lacks a symbol and has no default";
    if (reader.kind == "record") return compare_fields(reader, writer);
    return reader.parts.empty() ? "" : problem(reader.parts.front(), writer.parts.front());
  }

  std::string compare_fields(const ResolvedType& reader, const ResolvedType& writer) {
    for (size_t i = 0; i < reader.parts.size(); ++i) {
      const nlohmann::json& field = reader.json.at("fields").at(i);
      std::set<std::string> names = avro_words(field, "aliases");
      const std::string& name = *names.insert(field.at("name").get<std::string>()).first;
      std::string found = field.contains("default") ? "" : "it has no default";
      for (size_t other = 0; other < writer.parts.size(); ++other)
        if (names.contains(writer.json.at("fields").at(other).at("name").get<std::string>()))
          found = problem(reader.parts[i], writer.parts[other]);
      if (!found.empty()) return fmt::format("field '{}': {}", name, found);
    }
    return {};
  }

  std::map<std::pair<const ResolvedType*, const ResolvedType*>, std::string> problems_;
};

}  // namespace

std::string avro_incompatibility(const nlohmann::json& reader, const nlohmann::json& writer) {
  ResolvedTypes read;
  ResolvedTypes written;
  return AvroResolution().problem(read.add(reader, "")->parts.at(reader.size() - 1),
                                  written.add(writer, "")->parts.at(writer.size() - 1));
}

}  // namespace wavetank::tester
