// Limits that keep a weighted record close to the real records that it stands for.
#pragma once

#include "systems/pipeline/scale/job_shape.h"

namespace wavetank::pipeline {

/// The fewest simulated records a second at which the source's watermark still advances in time; 0: any rate does.
double least_simulated_rate(const SourceShape& source);

}  // namespace wavetank::pipeline
