// Checking `add_partitions` against the job's sources.
#include "systems/pipeline/text/topic_checks.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/operators/log_source.h"
#include "env/limits.h"
#include "faults/load_faults.h"
#include "systems/pipeline/spec.h"
#include "systems/pipeline/workload/partitioning.h"

namespace wavetank::pipeline {

std::string wrong_with_added_partitions(const scenarios::Scenario& scenario, const faults::Fault& fault) {
  const std::optional<faults::AddPartitions> added = faults::added_partitions_of(fault);
  if (!added) return {};
  bool found = false;
  for (const engine::VertexSpec& vertex : job_of(scenario).vertices) {
    if (vertex.kind != engine::VertexKind::kSource || (!added->source.empty() && added->source != vertex.name))
      continue;
    found = true;
    if (engine::source_settings(vertex).captures_changes())
      return fmt::format("the source '{}' reads a table's change log, which has only one partition", vertex.name);
    if (partition_counts(scenario, vertex).last() > limits::kParallelism)
      return fmt::format("the topic of '{}' can grow to at most {} partitions", vertex.name, limits::kParallelism);
  }
  return found ? "" : fmt::format("the job has no source '{}'", added->source);
}

Duration discovery_wait(const scenarios::Scenario& scenario) {
  Duration longest;
  for (const engine::VertexSpec& vertex : job_of(scenario).sources())
    if (partition_counts(scenario, vertex).grows())
      longest = std::max(
          longest, engine::source_settings(vertex).discovery_interval.value_or(engine::kDefaultDiscoveryInterval));
  return longest;
}

}  // namespace wavetank::pipeline
