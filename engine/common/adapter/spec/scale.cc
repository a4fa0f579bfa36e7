// Limits that a machine with some gigabytes reaches in a few minutes.
#include "engine/common/adapter/spec/scale.h"

#include <fmt/format.h>

#include "engine/common/model/operators/log_source.h"
#include "engine/common/model/operators/registry.h"

namespace wavetank::adapter {

std::string too_many_machines(uint32_t count) {
  if (count <= kMostMachines) return {};
  return fmt::format("{} machines exceed the limit of {} per role", count, kMostMachines);
}

std::string too_many_tasks(const engine::VertexSpec& vertex) {
  const bool by_partitions = vertex.kind == engine::VertexKind::kSource && vertex.parallelism == 0;
  const uint32_t tasks = by_partitions ? engine::source_settings(vertex).partitions : vertex.parallelism;
  if (tasks <= limits::kParallelism) return {};
  return fmt::format("{} tasks exceed the limit of {} per operator{}", tasks, limits::kParallelism,
                     by_partitions ? "; set the source's parallelism" : "");
}

std::string too_many_records(const WorkloadSpec& workload, uint64_t weight, bool scaled) {
  if (!workload.file.empty()) return {};
  using Wide = unsigned __int128;
  const Wide records = Wide{workload.rate.per_hour} / weight * static_cast<uint64_t>(workload.duration.ns) /
                       static_cast<uint64_t>((60_min).ns);
  if (records <= limits::kGeneratedRecords) return {};
  return fmt::format(
      "{} for {} exceeds the limit of {} generated records{}", format_option(workload.rate),
      format_option(workload.duration), format_option(limits::kGeneratedRecords),
      scaled ? fmt::format(", even with the weight of {} that `scale: auto` can give; reduce rate or duration", weight)
             : "; reduce rate or duration, or set `scale: auto` or engine.weight.record so that each simulated record "
               "represents several real ones");
}

}  // namespace wavetank::adapter
