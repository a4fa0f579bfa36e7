// Tracing output rows to their input partitions by fingerprint.
#include "engine/kafka_streams/adapter/partition_output.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/ranges.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/oracle/reference/ways.h"

namespace wavetank::kafka_streams {
namespace {

constexpr size_t kMostPartitionRows = 64;
constexpr int64_t kAgePoints = 600;

bool passes_records(const engine::JobSpec& job, const std::string& sink) {
  return ranges::none_of(oracle::ways_to(job, sink),
                         [&](const auto& upstream) { return engine::combines_records(job.vertex(upstream.first)); });
}

/// Ascending in the time at which the consumer had them.
std::vector<const adapter::ReadRun*> traceable_runs(const adapter::Deployment& deployment) {
  std::vector<const adapter::ReadRun*> runs;
  for (const auto& [partition, read] : deployment.tail.partitions)
    if (passes_records(deployment.job, deployment.plan.topics.at(partition.topic).vertex))
      for (const adapter::ReadRun& run : read.runs)
        if (!deployment.scenario->in_warm_up(run.readable)) runs.push_back(&run);
  ranges::stable_sort(runs, {}, &adapter::ReadRun::at);
  return runs;
}

struct PartitionOutput {
  std::string name;
  const adapter::Workload* workload = nullptr;
  uint32_t partition = 0;
  Time last = Time::never();
  Time pause_from = {};
  Time pause_until = {};
  Duration oldest = {};

  /// Returns the age of the record.
  Duration add(uint64_t index, Time at) {
    if (last != Time::never() && at - last > pause_until - pause_from) {
      pause_from = last;
      pause_until = at;
    }
    last = at;
    const Duration age = at - workload->arrival(partition, index);
    oldest = std::max(oldest, age);
    return age;
  }
};

}  // namespace

void describe_partition_output(const adapter::Deployment& deployment, Details& details) {
  const std::vector<const adapter::ReadRun*> runs = traceable_runs(deployment);
  if (runs.empty()) return;
  std::map<uint64_t, PartitionOutput> partitions;  // by the id of their first record
  for (const adapter::SourceInput& source : deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p)
      partitions[engine::record_id(source.topic, p, 0)] = {fmt::format("{}/{}", source.source, p), &source.workload, p};
  Details::Series ages{"age of committed output", "milliseconds"};
  const int64_t step_ns = runs.back()->at.ns / kAgePoints + 1;
  for (const adapter::ReadRun* run : runs) {
    if (ages.points.empty() || ages.points.back().at.ns / step_ns != run->at.ns / step_ns)
      ages.points.push_back({run->at});
    for (const engine::Record& row : run->span()) {
      const uint64_t id = engine::id_of(row.fingerprint);
      const auto next = partitions.upper_bound(id);
      if (next == partitions.begin()) continue;
      auto& [first, output] = *std::prev(next);
      if (id - first >= output.workload->count(output.partition)) continue;
      ages.points.back().value = std::max(ages.points.back().value, output.add(id - first, run->at) / 1_ms);
    }
  }
  Details::Table table{"Output by input partition",
                       {"partition", "longest pause", "from", "until", "oldest record"},
                       {},
                       "output-by-partition"};
  for (const auto& [first, output] : partitions)
    if (output.last != Time::never() && table.rows.size() < kMostPartitionRows)
      table.rows.push_back({output.name, for_people(output.pause_until - output.pause_from),
                            to_string(output.pause_from), to_string(output.pause_until), for_people(output.oldest)});
  details.tables.push_back(std::move(table));
  details.series.push_back(std::move(ages));
}

}  // namespace wavetank::kafka_streams
