// The names by which a fault can select a job's tasks.
#pragma once

#include <vector>

#include "engine/job/graph.h"
#include "faults/selector.h"

namespace wavetank::pipeline {

/// The names of a valid job's tasks, by number: the first entry is empty.
std::vector<faults::TaskNames> names_of_tasks(const engine::JobSpec& job);

}  // namespace wavetank::pipeline
