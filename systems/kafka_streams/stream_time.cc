// The watermarks that the reference is given, against the running maximum of each task's event times.
#include "systems/kafka_streams/stream_time.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "engine/record/watermarks.h"
#include "engine/state/keyed_state.h"

namespace wavetank::kafka_streams {
namespace {

/// A row that the operator has treated as behind a watermark.
struct LateRow {
  std::vector<int64_t> watermarks_ns;  ///< one for each such copy
  int64_t time_ns = 0;
  size_t copies = 0;           ///< that the task took
  int64_t stream_time_ns = 0;  ///< when the first came
};

std::map<uint64_t, LateRow> watermarks_at(uint32_t vertex, const engine::JobSpec& job,
                                          const engine::RunWitness::Surviving& history) {
  std::map<uint64_t, LateRow> rows;  // by arrival id
  const engine::VertexSpec& spec = job.vertices[vertex];
  if (spec.type == "running_aggregate") return rows;
  for (const engine::ArrivalTrace& trace : history.arrivals) {
    size_t i = 0;
    for (const engine::ArrivalTrace::Run& run : trace.runs)
      for (; trace.vertex == vertex && i < std::min(run.end, trace.ids.size()); ++i)
        rows[trace.ids[i]].watermarks_ns.push_back(run.watermark_ns);
  }
  return rows;
}

void judge_operator(const Topology& topology, const Subtopology& subtopology, const TopicInput& input,
                    const engine::RunWitness::Surviving& history, std::vector<std::string>& problems) {
  std::map<uint64_t, LateRow> late = watermarks_at(input.vertex, topology.job, history);
  if (late.empty()) return;
  std::vector<int64_t> stream_times_ns(input.partitions, engine::kNoWatermark);
  for (const engine::TaskAttempt::NotedRows* taken : history.reprocessed) {
    if (taken->vertex != input.vertex) continue;
    for (const engine::Record& row : taken->rows.batch()) {
      int64_t& stream_time_ns = stream_times_ns[engine::key_group(row.key, input.partitions)];
      stream_time_ns = std::max(stream_time_ns, row.time_ns);
      const auto found = late.find(engine::arrival_id(row, taken->rows.width(), taken->input));
      if (found == late.end() || found->second.copies++ != 0) continue;
      found->second.time_ns = row.time_ns;
      found->second.stream_time_ns = stream_time_ns;
    }
  }
  const Duration grace = std::ranges::find(subtopology.operators, input.vertex, &OperatorNode::vertex)->grace;
  for (const auto& [id, row] : late) {
    const int64_t watermark_ns = std::ranges::min(row.watermarks_ns);
    const bool first_copy_on_time = row.watermarks_ns.size() < row.copies || watermark_ns < row.time_ns;
    // After the end of the input, a replay can bring rows that differ from their first version.
    if (watermark_ns == engine::kFinalWatermark) continue;
    if (row.copies == 0 || first_copy_on_time || watermark_ns <= row.stream_time_ns - grace.ns) continue;
    problems.push_back(fmt::format("'{}' treated a record of time {} as late at stream time {}, with a grace of {}",
                                   topology.job.vertices[input.vertex].name, to_string(Time{row.time_ns}),
                                   to_string(Time{row.stream_time_ns}), to_string(grace)));
  }
}

}  // namespace

std::vector<std::string> unjustified_watermarks(const Topology& topology,
                                                const engine::RunWitness::Surviving& history) {
  std::vector<std::string> problems;
  for (const Subtopology& subtopology : topology.subtopologies)
    for (const TopicInput& input : subtopology.inputs)
      if (!input.is_source() && input.side == 0) judge_operator(topology, subtopology, input, history, problems);
  return problems;
}

}  // namespace wavetank::kafka_streams
