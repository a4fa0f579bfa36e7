// Where the model differs from Spark in what it emits.
#pragma once

#include <vector>

#include "systems/pipeline/run/deployment.h"
#include "wavetank/system.h"

namespace wavetank::spark {

inline constexpr DifferenceName kSparkStartup{
    "spark-startup", "The driver restarted with the default start-up times, which are those of an overloaded machine."};

std::vector<DifferenceName> difference_names();

/// `judged`: the logs were read back, and `deployment.arrivals` is complete.
void add_operator_caveats(const pipeline::Deployment& deployment, bool judged, Details& details);

}  // namespace wavetank::spark
