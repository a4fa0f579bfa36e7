// The Engine that is a Flink cluster.
#pragma once

#include <memory>

#include "real/spec/engine.h"

namespace wavetank::real {

/// `spec` must have a Flink job. It and `plan` must outlive the result.
std::unique_ptr<Engine> flink_engine(const ApplicationSpec& spec, const faults::FaultPlan& plan);

}  // namespace wavetank::real
