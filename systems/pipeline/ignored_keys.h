// Scenario keys that are accepted, so that one file serves every stream engine, but that have no effect in a run.
#pragma once

#include <string_view>

#include "scenarios/scenario.h"

namespace wavetank::pipeline {

/// The keys of `engine` that apply to every stream engine.
inline constexpr std::string_view kSharedEngineKeys[] = {"costs",  "weight",    "request",    "retry_budget",
                                                         "queues", "consensus", "replication"};

/// Whether the dotted `key` belongs to another system than the scenario's, or to another kind of replication.
bool ignores_key(const scenarios::Scenario& scenario, std::string_view key);

}  // namespace wavetank::pipeline
