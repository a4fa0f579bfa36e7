// How a scenario's input is divided into partitions, and how its faults add partitions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/common/adapter/workload/workload.h"
#include "engine/common/model/job/graph.h"
#include "engine/common/model/log/input_topic.h"
#include "harness/scenario.h"
#include "wavetank/system.h"

namespace wavetank::adapter {

inline constexpr DifferenceName kAddedPartitions{
    "added-partitions",
    "Partitions were added to an input topic, and the real system may discover or use them in another way."};

/// How the producers of a source choose the partition of a record.
struct Partitioning {
  enum class By : uint8_t { kKey, kRoundRobin, kColumn };
  By by = By::kRoundRobin;
  uint32_t column = 0;  ///< with kColumn: its index in the source's schema
  engine::PartitionCounts counts = {};
};

/// Here and below, the scenario's job and faults must be valid.
engine::PartitionCounts partition_counts(const harness::Scenario& scenario, const engine::VertexSpec& source);
engine::InputTopics input_topics(const harness::Scenario& scenario);
Partitioning partitioning_of(const harness::Scenario& scenario, const engine::VertexSpec& source);
/// The sources whose partitioning follows the system's default.
std::vector<std::string> sources_partitioned_by_system(const harness::Scenario& scenario);

/// `job` with sources that have all the partitions that the scenario adds, and as many tasks as before.
engine::JobSpec with_added_partitions(const harness::Scenario& scenario, engine::JobSpec job);

/// As make_workload(), with `partitioning.counts.last()` partitions. The keys, times and values of generated records
/// do not depend on `partitioning.by`.
WorkloadResult make_partitioned_workload(const WorkloadSpec& spec, uint32_t topic, const Partitioning& partitioning,
                                         const Random& stream, const WorkloadContext& context);

/// Why the job cannot have this fault of the scenario; "" if it can, or if the fault adds no partitions.
std::string wrong_with_added_partitions(const harness::Scenario& scenario, const faults::Fault& fault);

/// The longest time after which the job discovers an added partition; 0s if none is added.
Duration discovery_wait(const harness::Scenario& scenario);

}  // namespace wavetank::adapter
