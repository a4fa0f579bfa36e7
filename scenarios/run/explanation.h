// Recording the causes of violations. Only this step changes a finding after its invariant has returned it.
#pragma once

#include <span>

#include "wavetank/finding.h"
#include "wavetank/instance.h"

namespace wavetank::scenarios {

/// Calls Instance::explain() for each violation that names no setting, and records the cause. No verdict changes.
void explain_violations(const Instance& instance, std::span<Finding> findings);

}  // namespace wavetank::scenarios
