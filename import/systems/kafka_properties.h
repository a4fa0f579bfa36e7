// The properties of a Kafka client, from a plain file or from Spring Boot's configuration.
#pragma once

#include "import/importer.h"

namespace wavetank::imports {

/// Reads Java properties or YAML. Spring documents of profiles that are not active are left out and named.
Result<std::vector<Property>> parse_kafka_properties(const TextFile& file, RealInputs& inputs);

bool uses_spring(const RealInputs& inputs);

/// The settings under the names that the client of `system` has for them. Spring's relaxed spellings and the pods'
/// environment variables are resolved, and a framework's settings that do not concern Kafka are dropped.
Properties client_properties(std::string_view system, const RealInputs& inputs);

}  // namespace wavetank::imports
