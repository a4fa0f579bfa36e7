// The schema registry of a run: the built-in one, or a service of the user's. Its schemas decode the topics.
#pragma once

#include <memory>

#include "real/application/spec.h"
#include "real/run/experiment.h"
#include "real/services/schema_registry.h"

namespace wavetank::real {

/// What the built-in registry holds at the start: the service's `schemas`, and each topic's `schema` under the subject
/// TOPIC-value. Fails if a dump has an id without a schema. Empty if the scenario has no built-in registry.
tl::expected<SchemaRegistry, scenarios::Problem> initial_registry(const ApplicationSpec& spec);

/// It has no results of its own. `site` must outlive it.
std::unique_ptr<Output> registry_service(Site& site, const RoleSetup& role, const ApplicationSpec& spec);

}  // namespace wavetank::real
