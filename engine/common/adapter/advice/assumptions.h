// The keys that stand for the user's load or machines, and which of them a scenario leaves to their defaults.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "engine/common/adapter/spec/traits.h"
#include "harness/result.h"
#include "harness/scenario.h"

namespace wavetank::adapter {

/// The shared keys that `kind` has and its own, in the order of their usual effect on a recovery.
std::vector<AssumedKey> assumed_keys_of(const SystemKind& kind);

/// Whether the scenario marks `key`, or a section that contains it, as a guess.
bool is_guessed_key(const harness::Scenario& scenario, const std::string& key);

/// As Adviser::assumptions().
std::vector<harness::Assumption> assumptions_of(const harness::Scenario& scenario,
                                                const harness::ScenarioResult& result,
                                                std::span<const harness::RunResult* const> runs);

}  // namespace wavetank::adapter
