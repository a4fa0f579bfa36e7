// Avro has no lengths around a record, so one field can be replaced while all other bytes stay.
#include "tester/samples/sample_avro.h"

#include "tester/samples/schemas.h"

namespace wavetank::tester {

std::expected<SampleAvro, harness::Problem> SampleAvro::read(const InputSpec& input) {
  auto registry = read_registry(input.registry_schemas);
  const auto schemas = read_schemas({.inputs = {input}});
  if (!registry || !schemas) return std::unexpected(registry ? schemas.error() : registry.error());
  SampleAvro avro;
  avro.registry_ = std::move(*registry);
  for (const TopicSchema& schema : *schemas) {
    avro.topic_schema_ = records::AvroSchema::parse({schema.text}).value_or(nullptr);
    if (input.built_in_registry) avro.own_id_ = avro.registry_.add_avro(input.name + "-value", schema.text);
  }
  return avro;
}

void SampleAvro::choose_decimal_notation(const std::vector<SavedRecord>& records) {
  if (own_id_ == 0) return;
  std::vector<std::string> strings;
  for (const SavedRecord& each : records)
    for (std::string& text : topic_schema_->decimal_strings(each.record.value.value_or("")))
      strings.push_back(std::move(text));
  notation_ = records::notation_of_decimals(strings);
}

Result<void> SampleAvro::encode(std::string& value) const {
  if (own_id_ == 0 || has_control_bytes(value)) return {};
  return topic_schema_->encode(value, notation_).transform([&](const std::string& datum) {
    value = '\0';
    for (const int shift : {24, 16, 8, 0}) value += static_cast<char>(own_id_ >> shift);
    value += datum;
  });
}

records::AvroSchema* SampleAvro::open(std::string_view& bytes, bool key) {
  const uint32_t id = schema_id_in(bytes);
  if (registry_.knows(id) && !by_id_.contains(id)) by_id_[id] = registry_.avro(id);
  records::AvroSchema* const schema = registry_.knows(id) ? by_id_[id].get() : key ? nullptr : topic_schema_.get();
  if (schema == nullptr) return nullptr;
  if (id == 0 || !schema->decode(bytes.substr(kRegistryPrefix), json_))
    return schema->decode(bytes, json_) ? schema : nullptr;
  bytes.remove_prefix(kRegistryPrefix);
  return schema;
}

std::optional<std::string> SampleAvro::decode(std::string_view value) {
  return open(value, false) != nullptr ? std::optional(json_) : std::nullopt;
}

std::optional<FieldPlace> SampleAvro::find(std::string_view bytes, std::string_view path, bool key) {
  std::string_view datum = bytes;
  const records::AvroSchema* const schema = open(datum, key);
  const std::optional<records::AvroField> field = schema != nullptr ? schema->find(datum, path) : std::nullopt;
  if (!field || field->text.empty()) return std::nullopt;
  return FieldPlace{static_cast<size_t>(field->bytes.data() - bytes.data()), field->bytes.size(), field->text,
                    field->integer ? FieldPlace::Syntax::kAvroInteger : FieldPlace::Syntax::kAvroString};
}

}  // namespace wavetank::tester
