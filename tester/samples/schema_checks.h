// The checks that a schema registry makes before it accepts a schema.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

namespace wavetank::tester {

/// `schemas` is an array whose last element may use the names that the others define. Throws, with the reason, if
/// Avro's Java parser refuses that element.
void check_avro_schema(const nlohmann::json& schemas);
/// Throws unless `text` is a descriptor in base64, or has the outline of a .proto file. The insides of its
/// definitions are not checked.
void check_protobuf_schema(std::string_view text);

/// Why `reader` cannot read every datum of `writer`; "" if it can. Each is an array whose last item is the schema,
/// after those that it refers to. Throws if a schema is malformed.
std::string avro_incompatibility(const nlohmann::json& reader, const nlohmann::json& writer);

}  // namespace wavetank::tester
