// Tasks discover partitions themselves, as FlinkKafkaConsumer does. KafkaSource's enumerator outlives their restarts.
#include "systems/barrier/trace/discovery_caveat.h"

#include <algorithm>

#include "engine/events/events.h"
#include "engine/operators/keyed_types.h"
#include "engine/operators/log_source.h"
#include "systems/pipeline/caveats.h"
#include "systems/pipeline/machines.h"
#include "systems/pipeline/workload/partitioning.h"

namespace wavetank::barrier {

void add_discovery_caveat(const scenarios::Scenario& scenario, const faults::History& history, Details& details) {
  if (pipeline::engine_of(scenario).profile != "flink-2") return;
  Time discovered_by;
  for (const engine::VertexSpec& vertex : pipeline::job_of(scenario).vertices) {
    if (vertex.kind != engine::VertexKind::kSource) continue;
    const engine::PartitionCounts counts = pipeline::partition_counts(scenario, vertex);
    if (!counts.grows()) continue;
    const Duration interval = engine::settings_from<engine::LogSourceSettings>(vertex).discovery_interval.value_or(
        engine::kDefaultDiscoveryInterval);
    discovered_by = std::max(discovered_by, interval == 0_s ? Time::never() : counts.steps.back().at + interval);
  }
  for (size_t i = 0; i < history.size() && history[i].at < discovered_by; ++i)
    if (engine::kind_of(history[i]) == engine::EventKind::kTaskRunning && history[i].attempt > 1)
      return pipeline::add_caveat(pipeline::kAddedPartitions,
                                  "A restarted task looks for added partitions at once. Flink's enumerator keeps its "
                                  "own schedule unless the JobManager fails over, so it may discover them at another "
                                  "time.",
                                  true, details);
}

}  // namespace wavetank::barrier
