// Records as people know them: keys and values as in the files that they came from.
#include "engine/common/adapter/verdict/rows.h"

#include <fmt/format.h>

#include <array>

#include "base/calendar.h"
#include "base/escape.h"
#include "base/io/output_file.h"
#include "base/ranges.h"
#include "engine/common/adapter/verdict/gathering.h"
#include "engine/common/model/operators/registry.h"
#include "wavetank/decimal.h"

namespace wavetank::adapter {
namespace {

constexpr std::array<std::string_view, 6> kFixedFields = {"sink", "partition", "key", "time", "value", "late"};

/// Rows that were read back from one partition of a sink.
struct SinkRun {
  const std::string* sink;
  uint32_t partition;
  const ReadRun* read;
  const engine::Schema* schema;
};

const engine::Schema& schema_of_lane(const engine::JobSpec& job, const std::string& sink, engine::Lane lane) {
  if (lane == engine::Lane::kResults) return job.vertex(sink).schema;
  const engine::VertexSpec& vertex = job.vertices.at(engine::refused_by(lane));
  return engine::type_of_vertex(vertex).two_inputs ? vertex.schema : vertex.input_schemas.at(0);
}

/// Appends the names of the columns that `names` lacks.
void add_column_names(const engine::Schema& schema, std::vector<std::string>& names) {
  for (const engine::Column& column : schema.columns)
    if (ranges::find(names, column.name) == names.end()) names.push_back(column.name);
}

std::string cell_text(const engine::Column& column, int64_t value) {
  if (value != engine::kNull && column.type == engine::ColumnType::kTime) return to_iso8601(value);
  if (value != engine::kNull && column.type == engine::ColumnType::kDuration) return format_option(Duration{value});
  std::string text = engine::format_cell(column, value);
  if (column.type == engine::ColumnType::kText) return escape::csv(text);
  return text;
}

}  // namespace

std::string write_rows(const Deployment& deployment, const std::string& path) {
  std::vector<SinkRun> runs;
  std::vector<std::string> names;
  for (const engine::TopicPlan& topic : deployment.plan.topics) {
    if (topic.input) continue;
    add_column_names(schema_of_lane(deployment.job, topic.vertex, engine::Lane::kResults), names);
    for (uint32_t p = 0; p < topic.partitions; ++p) {
      const auto partition = deployment.whole.partitions.find({topic.topic, p});
      if (partition == deployment.whole.partitions.end()) continue;
      for (const ReadRun& run : partition->second.runs)
        runs.push_back({&topic.vertex, p, &run, &schema_of_lane(deployment.job, topic.vertex, run.run.lane)});
    }
  }
  for (const SinkRun& run : runs) add_column_names(*run.schema, names);

  const Result<std::unique_ptr<io::OutputFile>> opened = io::OutputFile::open(path);
  if (!opened) return opened.error().message;
  io::OutputFile& file = **opened;
  file.write(fmt::format("{}", fmt::join(kFixedFields, ",")));
  for (const std::string& name : names)
    file.write((ranges::find(kFixedFields, name) == kFixedFields.end() ? "," : ",column.") + name);
  file.write("\n");
  const auto key_name = key_names(deployment);
  for (const SinkRun& run : runs) {
    // Where a sink has columns, value_names() expects them to be folded into the value.
    const bool plain = schema_of_lane(deployment.job, *run.sink, engine::Lane::kResults).width() == 0;
    const auto value_name = plain ? value_names(deployment, *run.sink)
                                  : [&](int64_t value) { return decimal_text(value, deployment.job.decimals, 0); };
    const engine::Lane lane = run.read->run.lane;
    const std::string late =
        lane == engine::Lane::kResults ? "" : deployment.job.vertices.at(engine::refused_by(lane)).name;
    std::vector<std::optional<engine::ColumnRef>> columns;
    for (const std::string& name : names) columns.push_back(run.schema->find(name));
    for (const engine::Record& record : run.read->span()) {
      file.write(fmt::format("{},{},{},{},{},{}", escape::csv(*run.sink), run.partition,
                             escape::csv(key_name(record.key)), to_iso8601(record.time_ns), value_name(record.value),
                             escape::csv(late)));
      for (const std::optional<engine::ColumnRef>& column : columns) {
        file.write(",");
        if (column && column->slot >= engine::kHeadSlots && column->slot < engine::row_slots(run.read->run.width))
          file.write(cell_text(column->column, engine::slots_of(record)[column->slot]));
      }
      file.write("\n");
    }
  }
  const Result<void> written = file.commit();
  return written ? "" : written.error().message;
}

}  // namespace wavetank::adapter
