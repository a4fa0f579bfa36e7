// SampleAvro: the Avro in the records of one input, by its `schema` and the registry's `schemas`.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "tester/samples/sample_file.h"
#include "tester/samples/schema_registry.h"

namespace wavetank::tester {

class SampleAvro {
 public:
  static std::expected<SampleAvro, harness::Problem> read(const InputSpec& input);

  /// Finds out how the file writes decimals, which a single value may not show. Precedes encode().
  void choose_decimal_notation(const std::vector<SavedRecord>& records);
  /// With the built-in registry and a `schema`, turns a JSON value into Avro, as a registry's serializer does.
  Result<void> encode(std::string& value) const;
  /// As JSON; nothing unless `value` is Avro of a known schema.
  std::optional<std::string> decode(std::string_view value);
  /// As AvroSchema::find(). The input's `schema` does not apply to a key.
  std::optional<FieldPlace> find(std::string_view bytes, std::string_view path, bool key = false);

 private:
  /// Removes the registry's prefix from `bytes`. Null if no schema fits.
  records::AvroSchema* open(std::string_view& bytes, bool key);

  SchemaRegistry registry_;
  std::shared_ptr<records::AvroSchema> topic_schema_;
  uint32_t own_id_ = 0;  // not 0: JSON is encoded
  records::DecimalNotation notation_ = records::DecimalNotation::kNumber;
  std::map<uint32_t, std::shared_ptr<records::AvroSchema>> by_id_;
  std::string json_;  // of the latest open()
};

}  // namespace wavetank::tester
