// The delivery guarantee that a job claims, and the one by which a scenario's output is judged.
#pragma once

#include <string>

#include "systems/pipeline/spec.h"

namespace wavetank::pipeline {

/// exactly_once, upsert or at_least_once: the strongest guarantee that all sinks of a valid job give. `exact_state`:
/// recovery never processes a record twice.
std::string claimed_guarantee(const engine::JobSpec& job, bool exact_state);
/// The same for a scenario's job and engine.
std::string claimed_guarantee(const scenarios::Scenario& scenario);

/// `expect.guarantee`, or the claimed guarantee if that is auto or none.
std::string judged_guarantee(const scenarios::Scenario& scenario);
/// The invariant that checks it.
inline std::string guarantee_invariant(const scenarios::Scenario& scenario) {
  return invariant_of(judged_guarantee(scenario));
}

}  // namespace wavetank::pipeline
