// The schemas with which the built-in registry starts.
#pragma once

#include "tester/samples/schema_registry.h"
#include "tester/spec/application.h"

namespace wavetank::tester {

/// What the built-in registry holds at the start: the service's `schemas`, and each topic's `schema` under the subject
/// TOPIC-value. Fails if a dump has an id without a schema. Empty if the scenario has no built-in registry.
std::expected<SchemaRegistry, harness::Problem> initial_registry(const ApplicationSpec& spec);

}  // namespace wavetank::tester
