// Following a job's edges from its operators back to its sources.
#include "engine/common/adapter/scale/job_shape.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "base/ranges.h"
#include "base/trimmed.h"
#include "engine/common/adapter/workload/workload.h"
#include "engine/common/model/expression/syntax.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/log_source.h"

namespace wavetank::adapter {

namespace {

using VerticesByName = std::map<std::string_view, const engine::VertexSpec*>;

/// The sources and key_bys among the vertex and all those before it; with `until_key_by`, none before a key_by.
VerticesByName ancestors(const engine::JobSpec& job, const std::string& name, bool until_key_by = false) {
  const size_t count = job.vertices.size();
  std::vector<bool> seen(count);
  VerticesByName found;
  // An input usually stands just before its reader, so each search goes backwards from there.
  for (std::vector<std::pair<std::string_view, size_t>> open{{name, count - 1}}; !open.empty();) {
    auto [wanted, place] = open.back();
    open.pop_back();
    for (size_t tried = 0; tried < count && job.vertices[place].name != wanted; ++tried)
      place = (place + count - 1) % count;
    if (seen[place]) continue;
    seen[place] = true;
    const engine::VertexSpec& vertex = job.vertices[place];
    const bool key_by = vertex.type == "key_by";
    if (key_by || vertex.kind == engine::VertexKind::kSource) found.emplace(vertex.name, &vertex);
    if (until_key_by && key_by) continue;
    for (const std::string& input : vertex.inputs) open.emplace_back(input, place);
  }
  return found;
}

/// The arguments if `text` is one call of `function` without nested parentheses.
std::vector<std::string> call_arguments(const std::string& text, const std::string& function) {
  if (!text.starts_with(function + "(") || text.find(')') != text.size() - 1) return {};
  std::vector<std::string> arguments(1);
  for (const char c : text.substr(function.size() + 1))
    if (c == ',')
      arguments.emplace_back();
    else if (c != ' ' && c != '\'' && c != ')')
      arguments.back() += c;
  return arguments;
}

std::optional<KeyOrigin> origin_of_column(const harness::Scenario& scenario, const std::string& source,
                                          const engine::NamedText& column) {
  if (column.text == "key") return KeyOrigin{source, "", workload_of(scenario, source).keys};
  if (const auto call = call_arguments(column.text, "key_of"); call.size() == 1)
    return KeyOrigin{source, column.name, workload_of(scenario, call[0]).keys};
  uint64_t first = 0;
  uint64_t last = 0;
  if (const auto call = call_arguments(column.text, "zipf"); call.size() == 2 && parse_option(call[0], last))
    return KeyOrigin{source, column.name, {last, fmt::format("zipf({})", call[1])}};
  if (const auto call = call_arguments(column.text, "uniform");
      call.size() == 2 && column.text.find('.') == std::string::npos && parse_option(call[0], first) &&
      parse_option(call[1], last))
    return KeyOrigin{source, column.name, {last - first + 1}};
  return {};
}

/// The expression with which a key_by computes that column; its name if it is an input's.
std::string definition_of(const engine::VertexSpec& key_by, const std::string& column) {
  for (const std::string& item : ranges::find(key_by.settings, "columns", &Setting::key)->values)
    if (const engine::NamedText named = engine::split_name(item); named.name == column) return named.text;
  return column;
}

/// COUNT of `EXPRESSION % COUNT`, otherwise 0.
uint64_t modulus_of(std::string_view expression) {
  const size_t sign = expression.rfind('%');
  uint64_t count = 0;
  return sign != std::string::npos && parse_option(trimmed(expression.substr(sign + 1)), count) ? count : 0;
}

std::vector<KeyOrigin> origins_of_key_by(const harness::Scenario& scenario, const engine::VertexSpec& key_by) {
  std::vector<KeyOrigin> largest;
  for (const std::string& key : key_by.schema.key) {
    const std::string definition = definition_of(key_by, key);
    std::vector<KeyOrigin> origins;
    for (const auto& ancestor : ancestors(job_of(scenario), key_by.name)) {
      if (ancestor.second->kind != engine::VertexKind::kSource) continue;
      const std::string& name = ancestor.second->name;
      if (definition == "key") origins.push_back({name, "", workload_of(scenario, name).keys});
      for (const std::string& item : workload_of(scenario, name).columns)
        if (const engine::NamedText column = engine::split_name(item); column.name == definition)
          if (auto origin = origin_of_column(scenario, name, column)) origins.push_back(std::move(*origin));
    }
    if (const uint64_t count = modulus_of(definition); count != 0) origins = {{key_by.name, key, {count}}};
    if (!origins.empty() && (largest.empty() || origins.front().active() > largest.front().active()))
      largest = std::move(origins);
  }
  return largest;
}

/// Whether all sources before `key_by` generate its column `key` as `sequence()`.
bool is_id_column(const harness::Scenario& scenario, const engine::VertexSpec& key_by, const std::string& key) {
  const auto is_id = [definition = definition_of(key_by, key)](const std::string& item) {
    const engine::NamedText column = engine::split_name(item);
    return column.name == definition && !call_arguments(column.text, "sequence").empty();
  };
  return ranges::all_of(ancestors(job_of(scenario), key_by.name), [&](const auto& ancestor) {
    return ancestor.second->kind != engine::VertexKind::kSource ||
           ranges::any_of(workload_of(scenario, ancestor.second->name).columns, is_id);
  });
}

/// For how long an operator keeps a record of its input `side`. State that only grows gets a history as long as the
/// run.
Duration retention_of(const engine::VertexSpec& vertex, size_t side, const WorkloadSpec& workload) {
  const auto or_run = [&](Duration kept) { return kept != 0_s ? kept : workload.duration; };
  if (vertex.type == "deduplicate") return or_run(engine::settings_from<engine::DeduplicateSettings>(vertex).within);
  if (vertex.type == "join") return or_run(engine::settings_from<engine::JoinSettings>(vertex).ttl);
  if (vertex.type == "interval_join") {
    const auto join = engine::settings_from<engine::JoinSettings>(vertex);
    return side == 0 ? join.upper : 0_s - join.lower;
  }
  Duration kept = engine::window_length(vertex);
  if (vertex.type.ends_with("window"))
    kept = kept + engine::settings_from<engine::AggregateSettings>(vertex).allowed_lateness;
  if (vertex.type != "session_window" && vertex.type != "timeout") return kept;
  return kept + (workload.keys.active != 0 ? workload.keys.burst : kept);
}

void add_reader(const harness::Scenario& scenario, const engine::VertexSpec& vertex, size_t side, SourceShape& shape) {
  const std::string& source = shape.vertex->name;
  Duration kept = retention_of(vertex, side, workload_of(scenario, source));
  // A tumbling window is full once it has seen every key. The margin allows for filters and for added keys.
  if (const std::vector<KeyOrigin> origins = key_origins(scenario, vertex);
      vertex.type == "window" && origins.size() == 1 && origins.front().keys == KeysSpec{origins.front().keys.count} &&
      shape.rate > 0)
    kept = std::min(kept, 5_min + of_seconds(10 * static_cast<double>(origins.front().keys.count) / shape.rate));
  shape.horizon = std::max(shape.horizon, kept);
  if (engine::waits_for_watermark(vertex)) {
    const Duration wait = std::max(engine::window_length(vertex), 5_s);
    shape.shortest_wait = shape.shortest_wait == 0_s ? wait : std::min(shape.shortest_wait, wait);
  }
  shape.is_table |= vertex.type == "temporal_join" && side == 1;
  if (!keeps_every_key(vertex) || (vertex.type == "temporal_join" && side == 0) || shape.rate == 0) return;
  const auto place = static_cast<size_t>(&vertex - job_of(scenario).vertices.data());
  for (const KeyOrigin& origin : key_origins(scenario, vertex))
    if (origin.source == source || job_of(scenario).vertex(origin.source).type == "key_by")
      shape.kept_keys.push_back({place, origin.keys.count, origin.source == source && origin.column.empty()});
}

}  // namespace

std::vector<KeyOrigin> key_origins(const harness::Scenario& scenario, const engine::VertexSpec& vertex) {
  if (!engine::type_of_vertex(vertex).keyed) return {};
  std::vector<KeyOrigin> origins;
  for (const auto& ancestor : ancestors(job_of(scenario), vertex.name, true)) {
    const engine::VertexSpec& before = *ancestor.second;
    const std::string& name = before.name;
    if (before.kind == engine::VertexKind::kSource) {
      if (!workload_of(scenario, name).file.empty()) return {};
      origins.push_back({name, "", workload_of(scenario, name).keys});
    } else if (before.type == "key_by") {
      const std::vector<KeyOrigin> columns = origins_of_key_by(scenario, before);
      if (columns.empty()) return {};
      origins.insert(origins.end(), columns.begin(), columns.end());
    }
  }
  return origins;
}

bool is_keyed_by_id(const harness::Scenario& scenario, const engine::VertexSpec& vertex) {
  return ranges::all_of(ancestors(job_of(scenario), vertex.name, true), [&](const auto& ancestor) {
    const engine::VertexSpec& before = *ancestor.second;
    const auto is_id = [&](const std::string& key) { return is_id_column(scenario, before, key); };
    return before.type == "key_by" && ranges::any_of(before.schema.key, is_id);
  });
}

bool depends_on_key_frequency(const engine::VertexSpec& vertex) {
  const std::string& type = vertex.type;
  return (type.ends_with("join") && type != "temporal_join") || type == "session_window" || type == "timeout" ||
         type == "deduplicate";
}

bool keeps_every_key(const engine::VertexSpec& vertex) {
  return vertex.type == "running_aggregate" || vertex.type == "temporal_join" ||
         (vertex.type == "top_n" && engine::window_length(vertex) == 0_s);
}

std::vector<SourceShape> source_shapes(const harness::Scenario& scenario) {
  const engine::JobSpec& job = job_of(scenario);
  std::vector<SourceShape> shapes;
  for (const engine::VertexSpec& vertex : job.sources()) {
    const WorkloadSpec& workload = workload_of(scenario, vertex.name);
    const uint64_t bytes =
        workload.record_size.bytes != 0 ? workload.record_size.bytes : engine::row_bytes(vertex.schema.width());
    shapes.push_back({&vertex, workload.file.empty() ? static_cast<double>(workload.rate.per_hour) / 3600 : 0,
                      static_cast<double>(bytes), engine::source_settings(vertex).partitions});
  }
  for (const engine::VertexSpec& vertex : job.vertices)
    for (size_t side = 0; engine::type_of_vertex(vertex).keyed && side < vertex.inputs.size(); ++side) {
      const VerticesByName before = ancestors(job, vertex.inputs[side]);
      for (SourceShape& shape : shapes)
        if (before.contains(shape.vertex->name)) add_reader(scenario, vertex, side, shape);
    }
  return shapes;
}

std::vector<size_t> upstream_of(const engine::JobSpec& job, size_t vertex) {
  std::vector<size_t> found{vertex};
  for (size_t next = 0; next < found.size(); ++next)
    for (const std::string& name : job.vertices[found[next]].inputs)
      if (const size_t input = job.index_of(name); !ranges::contains(found, input)) found.push_back(input);
  return found;
}

std::vector<size_t> topological_order(const engine::JobSpec& job) {
  std::vector<size_t> order;
  for (const engine::ChainPlan& chain : engine::make_plan(job).chains) order.append_range(chain.vertices);
  return order;
}

bool has_disorder_beyond_watermark(const harness::Scenario& scenario) {
  return ranges::any_of(job_of(scenario).sources(), [&](const engine::VertexSpec& source) {
    return workload_of(scenario, source.name).out_of_order > engine::source_settings(source).out_of_order;
  });
}

int64_t event_time_at_start(const harness::Scenario& derived) {
  return kEventEpochNs + workload_of(derived, job_of(derived).sources().front().get().name).ahead.ns;
}

void set_setting(engine::VertexSpec& vertex, const std::string& key, std::string value) {
  std::erase_if(vertex.settings, [&](const Setting& setting) { return setting.key == key; });
  vertex.settings.push_back({key, {std::move(value)}});
}

std::vector<uint32_t> tasks_by_vertex(const engine::JobSpec& job) {
  std::vector<uint32_t> tasks(job.vertices.size());
  const engine::Plan plan = engine::make_plan(job);
  for (const engine::ChainPlan& chain : plan.chains)
    for (const uint32_t vertex : chain.vertices) tasks[vertex] = chain.parallelism;
  return tasks;
}

double windows_per_record(const engine::VertexSpec& vertex) {
  if (vertex.type != "sliding_window") return 1;
  const auto window = engine::settings_from<engine::AggregateSettings>(vertex);
  return seconds_in(window.size) / seconds_in(window.slide);
}

Duration tumbling_size(const engine::VertexSpec& vertex) {
  const bool tumbles = vertex.type == "window" || vertex.type == "window_join" || vertex.type == "top_n";
  return tumbles ? engine::window_length(vertex) : 0_s;
}

WorkloadSpec& own_workload(harness::Scenario& scenario, const std::string& source) {
  std::vector<SourceWorkload>& all = pipeline_of(scenario).source_workloads;
  const auto own = ranges::find(all, source, &SourceWorkload::source);
  return (own != all.end() ? *own : all.emplace_back(SourceWorkload{source, workload_of(scenario)})).workload;
}

uint32_t round_number_below(double value) {
  uint32_t power = 1;
  while (power * 10.0 <= value && power < 100'000'000) power *= 10;
  return power * (value >= power * 5.0 ? 5 : value >= power * 2.0 ? 2 : 1);
}

std::string rounded_bytes(double bytes) {
  for (const char* unit : {"B", "kB", "MB", "GB"}) {
    if (bytes < 999.5) return fmt::format("{:.3g} {}", bytes, unit);
    bytes /= 1000;
  }
  return fmt::format("{:.2f} TB", bytes);
}

}  // namespace wavetank::adapter
