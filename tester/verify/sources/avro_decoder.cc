// Each schema id is looked up once: among the files for single ids, then in the registry, else it has the one file.
#include "tester/verify/sources/avro_decoder.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/io/records/avro_schema_file.h"
#include "base/io/records/schema_registry.h"
#include "tester/verify/sources/value_fields.h"

namespace wavetank::verify {
namespace {

constexpr size_t kFramingBytes = 5;

std::optional<uint32_t> schema_id_of(std::optional<std::string_view> bytes) {
  if (!bytes || bytes->size() < kFramingBytes || bytes->front() != '\0') return std::nullopt;
  uint32_t id = 0;
  for (const char byte : bytes->substr(1, kFramingBytes - 1)) id = id << 8 | static_cast<unsigned char>(byte);
  return id;
}

}  // namespace

AvroDecoder::AvroDecoder(std::string schema_file, const records::KafkaOptions& options, const records::Control& control)
    : schema_file_(std::move(schema_file)), options_(options), control_(control) {}

Result<const AvroDecoder::Entry*> AvroDecoder::find(uint32_t id, bool for_value) {
  const auto [entry, fresh] = entries_.try_emplace({id, for_value});
  if (!fresh) return &entry->second;
  Result<records::RegisteredSchema> found;
  std::string file = options_.avro_schemas.contains(id) ? options_.avro_schemas.at(id) : "";
  if (file.empty() && !options_.schema_registry.empty()) found = records::fetch_schema(id, options_, control_);
  if (found && found->type.empty() && file.empty() && for_value && !schema_file_.empty()) {
    file = schema_file_;
    ids_of_file_.insert(id);
  }
  if (!file.empty())
    found = records::read_schema_file("--avro-schema", file).transform([](std::string text) {
      return records::RegisteredSchema{"AVRO", {std::move(text)}};
    });
  if (!found) return std::unexpected(found.error());
  entry->second.type = found->type;
  if (found->type != "AVRO") return &entry->second;
  Result<std::unique_ptr<records::AvroSchema>> schema = records::AvroSchema::parse(found->texts);
  if (!schema)
    return records::invalid(
        fmt::format("{}: {}", file.empty() ? fmt::format("schema {}", id) : file, schema.error().message));
  entry->second.schema = std::move(*schema);
  return &entry->second;
}

Result<void> AvroDecoder::decode(records::KafkaRecord& record, bool with_key) {
  // An integer key starts with a zero byte too, so a key that does not fit stays as it is.
  if (const auto id = with_key || !record.value ? schema_id_of(record.key) : std::nullopt; id.value_or(0) != 0) {
    const Result<const Entry*> entry = find(*id, false);
    if (!entry) return std::unexpected(entry.error());
    if ((*entry)->schema && (*entry)->schema->decode(record.key->substr(kFramingBytes), key_)) record.key = key_;
  }
  const std::optional<uint32_t> id = schema_id_of(record.value);
  if (!id || json_object_in(*record.value).starts_with("{\"")) return {};
  const Result<const Entry*> entry = find(*id, true);
  if (!entry) return std::unexpected(entry.error());
  if ((*entry)->type == "JSON") return {};
  if ((*entry)->type.empty())
    return records::invalid(fmt::format("a value has the schema id {}, which is not known", *id),
                            fmt::format("check --schema-registry, or pass --avro-schema {}=FILE", *id));
  if (!(*entry)->schema)
    return records::invalid(fmt::format("the format is not recognised: schema {} is not Avro or JSON", *id),
                            "dump the topic as JSON, such as with `rpk topic consume --use-schema-registry`");
  if (!(*entry)->schema->decode(record.value->substr(kFramingBytes), value_)) {
    record.problem = problem_ = fmt::format("the value, which has the schema id {}, does not fit the Avro schema", *id);
    return {};
  }
  record.value = value_;
  decoded_ = true;
  return {};
}

void AvroDecoder::describe(SourceSummary& summary) const {
  if (decoded_) summary.format += ", Avro";
  if (ids_of_file_.size() < 2) return;
  for (const Remark::Kind kind : {Remark::Kind::kMayHide, Remark::Kind::kMayCause})
    summary.remarks.push_back(
        {kind,
         "several-schemas",
         fmt::format("its values have the schema ids {}, and all were decoded with one schema.",
                     fmt::join(ids_of_file_, ", ")),
         {{"To decode each with its own", {{OptionId::kSchemaRegistry}, {OptionId::kAvroSchema, "ID=FILE"}}}}});
}

}  // namespace wavetank::verify
