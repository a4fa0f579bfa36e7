// The steps of choosing a weight, and the limits that keep a weighted record close to the real ones.
#pragma once

#include "systems/pipeline/scale/job_shape.h"
#include "systems/pipeline/scale/scale.h"

namespace wavetank::pipeline {

class OperatorProfile;

/// The weight that makes the input records cheap. choose_weight() returns no smaller one, and exceeds a weight of 1
/// only for a warm start. It needs no pilot, so it can be used before the scenario's size is checked.
WeightChoice weight_for_input(const scenarios::Scenario& scenario);
/// As choose_weight(), with a profile of `scenario` that the caller has.
WeightChoice choose_weight(const scenarios::Scenario& scenario, const OperatorProfile& profile);

/// The length of input for which the weight is chosen. Another weight is another random run, so inputs of 5 to 20
/// minutes share one, as do those of up to 80 minutes and so on. A run then costs between half and twice its budget.
Duration budgeted_duration(Duration input);

/// The fewest simulated records a second at which the source's watermark still advances in time; 0: any rate does.
double least_simulated_rate(const SourceShape& source);

}  // namespace wavetank::pipeline
