// The cluster of a Flink job: a JobManager in application mode, TaskManagers, a checkpoint storage and a ZooKeeper.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "faults/plan.h"
#include "real/run/experiment.h"
#include "real/spec/flink.h"

namespace wavetank::real {

void add_flink_nodes(const FlinkFacts& facts, Roster& roster);
/// The TaskManagers get enough slots for every `rescale` of the plan.
void add_flink_roles(const FlinkSpec& spec, const std::string& directory, const faults::FaultPlan& plan, Setup& setup);

/// The job's jar and its libraries, with absolute paths.
std::vector<std::string> flink_job_jars(const FlinkSpec& spec, const std::string& directory);

/// Configures the cluster of `site`, and carries out a `rescale` and the storage's faults. It holds no results.
std::unique_ptr<Output> flink_control(Site& site, const FlinkSpec& spec);

/// A run is abandoned if the job's code overrides a setting on which its input or its slots depend. These are the
/// properties that its `trouble` then asks for; otherwise there are none.
std::vector<std::string> flink_properties_in(const std::string& trouble);

}  // namespace wavetank::real
