// The operators that emit other rows than Spark's do.
#include "systems/spark/caveats.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/operators/keyed_types.h"
#include "oracle/reference/reference.h"
#include "systems/pipeline/caveats.h"

namespace wavetank::spark {
namespace {

constexpr DifferenceName kSparkAggregateRows{
    "spark-aggregate-rows",
    "A running aggregate emitted a row for each record, and the scenario expects a number of results. Spark emits one "
    "for each key and batch."};
constexpr DifferenceName kSparkLateDuplicates{
    "spark-late-duplicates", "Rows reached a deduplication behind the watermark. Spark drops them as late."};

/// The whole rows that reach `vertex`, as the reference has them.
engine::Rows rows_into(const pipeline::Deployment& deployment, const engine::VertexSpec& vertex) {
  engine::JobSpec job = deployment.job;
  const std::string tap = "into " + vertex.name;
  job.vertices.push_back({tap, engine::VertexKind::kSink, "log", {}, vertex.inputs});
  job.vertices.back().schema = vertex.schema;
  std::vector<oracle::InputPartition> input;
  for (const pipeline::SourceInput& source : deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p)
      for (const pipeline::ReadRun& read : deployment.whole.partitions.at({source.topic, p}).runs)
        input.push_back({source.source, p, read.span()});
  const oracle::RecordedSchedule schedule(deployment.arrivals);
  return std::move(oracle::evaluate(job, input, {}, {.schedule = &schedule, .by_schedule_only = true}).rows.at(tap));
}

/// The rows whose time the watermark had reached when they arrived at the vertex with this number.
uint64_t rows_behind_watermark(const pipeline::Deployment& deployment, uint32_t vertex) {
  std::vector<std::pair<uint64_t, int64_t>> arrivals;  // the row's id and the watermark
  for (const engine::ArrivalTrace& trace : deployment.arrivals) {
    if (trace.vertex != vertex) continue;
    size_t next = 0;
    for (const engine::ArrivalTrace::Run& run : trace.runs)
      for (; next < run.end; ++next) arrivals.emplace_back(trace.ids[next], run.watermark_ns);
  }
  std::ranges::sort(arrivals);
  const engine::Rows rows = rows_into(deployment, deployment.job.vertices[vertex]);
  uint64_t behind = 0;
  for (const engine::Record& row : rows) {
    const uint64_t id = engine::arrival_id(row, rows.width(), 0);
    const auto late = std::ranges::lower_bound(arrivals, std::pair(id, row.time_ns));
    behind += late != arrivals.end() && late->first == id;
  }
  return behind;
}

}  // namespace

std::vector<DifferenceName> difference_names() { return {kSparkAggregateRows, kSparkLateDuplicates, kSparkStartup}; }

void add_operator_caveats(const pipeline::Deployment& deployment, bool judged, Details& details) {
  for (uint32_t number = 0; number < deployment.job.vertices.size(); ++number) {
    const engine::VertexSpec& vertex = deployment.job.vertices[number];
    if (vertex.type == "running_aggregate")
      pipeline::add_caveat(kSparkAggregateRows,
                           fmt::format("{} emits a row for each record, as flatMapGroupsWithState can. Spark's own "
                                       "aggregates emit one row per key and batch.",
                                       vertex.name),
                           pipeline::expects_results(*deployment.scenario), details);
    if (!judged || vertex.type != "deduplicate" ||
        engine::settings_from<engine::DeduplicateSettings>(vertex).within == 0_s)
      continue;
    if (const uint64_t rows = rows_behind_watermark(deployment, number); rows != 0)
      pipeline::add_caveat(kSparkLateDuplicates,
                           fmt::format("Operator '{}' processed {} row{} behind the watermark. Spark's "
                                       "dropDuplicatesWithinWatermark drops such rows as late.",
                                       vertex.name, fmt::group_digits(rows), rows == 1 ? "" : "s"),
                           true, details);
  }
}

}  // namespace wavetank::spark
