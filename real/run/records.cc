// Writing input records, and finding the due time of output records.
#include "real/run/records.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "engine/record/batch.h"
#include "oracle/events/columns.h"
#include "real/judge/output.h"
#include "systems/pipeline/machines.h"
#include "systems/pipeline/workload/partitioning.h"

namespace wavetank::real {
namespace {

constexpr int64_t kNanosPerMilli = 1'000'000;
constexpr int64_t kMillisPerHour = 3'600'000;

std::string quoted_json(const std::string& text) {
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string plain_text(const nlohmann::json& value) {
  return value.is_string() ? value.get<std::string>() : value.dump();
}

}  // namespace

JsonInput::JsonInput(scenarios::Scenario scenario, uint64_t seed, int64_t unix_ms)
    : scenario_(std::move(scenario)),
      id_field_(input_id_field(scenario_)),
      shift_ms_((unix_ms - pipeline::kEventEpochNs / kNanosPerMilli) / kMillisPerHour * kMillisPerHour) {
  pipeline::engine_of(scenario_).weight.record = 1;
  const engine::Plan plan = engine::make_plan(pipeline::job_of(scenario_));
  inputs_ = pipeline::make_inputs(scenario_, plan, seed);
  topics_ = plan.topics;
  std::stable_partition(topics_.begin(), topics_.end(), [](const engine::TopicPlan& topic) { return topic.input; });
  for (uint32_t source = 0; source < inputs_.sources.size(); ++source) {
    const engine::VertexSpec& vertex =
        *std::ranges::find(pipeline::job_of(scenario_).vertices, topics_[source].vertex, &engine::VertexSpec::name);
    by_key_.push_back(pipeline::partitioning_of(scenario_, vertex).by == pipeline::Partitioning::By::kKey &&
                      pipeline::workload_of(scenario_, vertex.name).silent.partitions == 0);
    const pipeline::Workload& workload = inputs_.sources[source].workload;
    for (uint32_t partition = 0; partition < workload.partitions(); ++partition)
      if (workload.count(partition) > 0) waiting_.emplace(workload.arrival(partition, 0), source, partition, 0);
  }
}

int64_t JsonInput::unix_ms_of(size_t source, int64_t time_ns) const {
  return time_ns / kNanosPerMilli +
         (pipeline::workload_of(scenario_, topics_[source].vertex).file.empty() ? shift_ms_ : 0);
}

InputRecord JsonInput::peek() const {
  const auto [arrival, source, partition, index] = *waiting_.begin();
  const std::string& name = topics_[source].vertex;
  const pipeline::Workload& workload = inputs_.sources[source].workload;
  const std::vector<engine::Column>& columns =
      std::ranges::find(pipeline::job_of(scenario_).vertices, name, &engine::VertexSpec::name)->schema.columns;
  engine::Rows rows(workload.width());
  engine::Record& row = rows.extend(1);
  workload.fill_rows(partition, index, 1, &row);

  InputRecord record{&topics_[source], static_cast<int32_t>(partition), unix_ms_of(source, row.time_ns),
                     workload.key_text(row.key)};
  // Kafka's own hash, or the topic would not be co-partitioned with those that the application writes.
  if (by_key_[source]) record.partition = RD_KAFKA_PARTITION_UA;
  record.value = fmt::format(R"({{"{}":{},"time":{})", id_field_, sent() + 1, record.timestamp_ms);
  const auto add = [&](std::string_view field, const std::string& json) {
    record.value += fmt::format(",\"{}\":{}", field, json);
  };
  const auto shadowed = [&](std::string_view field) {
    return std::ranges::count(columns, field, &engine::Column::name) != 0;
  };
  if (!shadowed("key")) add("key", event_files::plain_integer(record.key) ? record.key : quoted_json(record.key));
  if (!shadowed("value")) add("value", workload.value_text(row.value));
  for (size_t i = 0; i < columns.size(); ++i) {
    const int64_t cell = engine::columns_of(row)[i];
    std::string json = engine::format_cell(columns[i], cell);
    if (columns[i].type == engine::ColumnType::kText) json = quoted_json(json);
    if (columns[i].type == engine::ColumnType::kTime) json = std::to_string(unix_ms_of(source, cell));
    add(columns[i].name, cell == engine::kNull ? "null" : json);
  }
  const size_t used = record.value.size() + std::string_view(R"(,"padding":""})").size();
  if (const uint64_t size = pipeline::workload_of(scenario_, name).record_size.bytes; size > used)
    add("padding", '"' + std::string(size - used, 'x') + '"');
  record.value += '}';
  return record;
}

void JsonInput::advance() {
  const auto [arrival, source, partition, index] = waiting_.extract(waiting_.begin()).value();
  const pipeline::Workload& workload = inputs_.sources[source].workload;
  arrivals_.push_back(arrival);
  const int64_t event_time = unix_ms_of(source, workload.at(partition, index).record.time_ns);
  if (event_times_.empty() || event_time > event_times_.back().first) event_times_.emplace_back(event_time, arrival);
  if (index + 1 < workload.count(partition))
    waiting_.emplace(workload.arrival(partition, index + 1), source, partition, index + 1);
}

Time JsonInput::reached(int64_t event_time_ms) const {
  const auto first = std::ranges::lower_bound(event_times_, event_time_ms, {}, &std::pair<int64_t, Time>::first);
  return first == event_times_.end() ? Time::never() : first->second;
}

OutputTimes::OutputTimes(const JsonInput& input, const std::string& id_field)
    : input_(input), id_pointer_("/" + id_field.substr(id_field.starts_with("payload.") ? 8 : 0)) {
  std::ranges::replace(id_pointer_, '.', '/');
}

void OutputTimes::add(const std::string& sink, std::string_view value, Time written, Time seen) {
  const nlohmann::json row = nlohmann::json::parse(value, nullptr, false);
  if (!row.is_object()) return;
  Time due = Time::never();
  if (const nlohmann::json::json_pointer pointer(id_pointer_); row.contains(pointer)) {
    const uint64_t id = event_files::plain_integer(plain_text(row.at(pointer))).value_or(0);
    std::vector<bool>& known = seen_ids_[sink];
    known.resize(input_.sent() + 1);
    if (id >= known.size() || known[id]) return;
    known[id] = true;
    due = input_.arrival_of(id);
  } else if (const auto time = row.find(row.contains("window_end") ? "window_end" : "time"); time != row.end()) {
    if (const Result<int64_t> ns = event_files::TimeColumn({}).parse(plain_text(*time)))
      due = input_.reached(*ns / kNanosPerMilli);
  }
  if (due != Time::never()) by_sink_[sink].push_back({due, std::min(written, seen), seen});
}

}  // namespace wavetank::real
