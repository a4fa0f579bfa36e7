// AvroSchema: decoding Avro's binary encoding with Apache's library.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "wavetank/result.h"

namespace wavetank::verify {

class AvroSchema {
 public:
  /// The last of `texts` is the schema. Each may use the names that those before it define.
  static Result<std::unique_ptr<AvroSchema>> parse(const std::vector<std::string>& texts);
  virtual ~AvroSchema() = default;

  /// Writes the datum as plain JSON: a decimal is a number, and a union has no wrapper unless it has several records.
  /// A datum that is only a string is written without quotes. False unless `bytes` is exactly one datum of this schema.
  virtual bool decode(std::string_view bytes, std::string& json) = 0;
};

}  // namespace wavetank::verify
