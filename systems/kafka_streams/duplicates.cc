// Each operator's duplicates are input to the reference when those of the next are sought.
#include "systems/kafka_streams/duplicates.h"

#include <algorithm>

#include "engine/operators/registry.h"
#include "oracle/reference/ways.h"

namespace wavetank::kafka_streams {
namespace {

using NotedRows = engine::TaskAttempt::NotedRows;

/// The sorted ids of the rows that the reference feeds into one side of `vertex`.
std::vector<uint64_t> expected_arrivals(engine::JobSpec job, uint32_t vertex, uint32_t side,
                                        std::span<const oracle::InputPartition> input,
                                        const oracle::EvaluationOptions& options) {
  const engine::VertexSpec& reader = job.vertices[vertex];
  const bool two_inputs = engine::type_of_vertex(reader).two_inputs;
  for (engine::VertexSpec& sink : job.vertices) {
    if (sink.kind != engine::VertexKind::kSink) continue;
    sink.inputs = two_inputs ? std::vector{reader.inputs[side]} : reader.inputs;
    sink.schema = reader.input_schema(side, job.decimals);
  }
  const oracle::ReferenceOutput output = oracle::evaluate(job, input, {}, options);
  const engine::Rows& rows = output.rows.begin()->second;
  std::vector<uint64_t> ids;
  for (const engine::Record& row : rows) ids.push_back(engine::arrival_id(row, rows.width(), 0));
  std::ranges::sort(ids);
  return ids;
}

bool follows_state(const engine::JobSpec& job, uint32_t vertex) {
  const std::map<std::string, uint64_t> upstream = oracle::ways_to(job, job.vertices[vertex].name);
  return std::ranges::any_of(job.vertices, [&](const engine::VertexSpec& other) {
    return &other != &job.vertices[vertex] && upstream.contains(other.name) && engine::type_of_vertex(other).keyed;
  });
}

/// Only a state that was rolled back can have produced a row that is not expected at all: `from_state`.
engine::Rows surplus_of(const std::vector<engine::Batch>& arrived, const std::vector<uint64_t>& expected,
                        bool from_state) {
  engine::Rows surplus(arrived.front().width());
  std::vector<bool> matched(expected.size());
  for (const engine::Batch& rows : arrived)
    for (const engine::Record& row : rows) {
      const uint64_t id = engine::arrival_id(row, rows.width(), 0);
      auto place = static_cast<size_t>(std::ranges::lower_bound(expected, id) - expected.begin());
      while (place < expected.size() && expected[place] == id && matched[place]) ++place;
      if (place < expected.size() && expected[place] == id)
        matched[place] = true;
      else if (from_state || std::ranges::binary_search(expected, id))
        surplus.push_row(row);
    }
  return surplus;
}

}  // namespace

std::vector<NotedRows> find_duplicates(const engine::JobSpec& job, std::span<const uint32_t> order,
                                       std::span<const oracle::InputPartition> input,
                                       const engine::RunWitness::Surviving& surviving) {
  const oracle::RecordedSchedule schedule(surviving.arrivals);
  std::vector<NotedRows> duplicates;
  for (const uint32_t vertex : order)
    for (uint32_t side = 0; side < 2; ++side) {
      std::vector<engine::Batch> arrived;
      for (const NotedRows* noted : surviving.reprocessed)
        if (noted->vertex == vertex && noted->input == side) arrived.push_back(noted->rows);
      if (arrived.empty()) continue;
      std::vector<oracle::ExtraInput> extra;
      for (const NotedRows& earlier : duplicates) extra.push_back({earlier.vertex, earlier.input, earlier.rows});
      const oracle::EvaluationOptions options{.schedule = &schedule, .by_schedule_only = true, .extra = extra};
      duplicates.push_back(
          {vertex, side,
           surplus_of(arrived, expected_arrivals(job, vertex, side, input, options), follows_state(job, vertex))});
    }
  return duplicates;
}

}  // namespace wavetank::kafka_streams
