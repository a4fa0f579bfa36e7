// A source's columns are those of its own workload, or else the shared ones.
#include "engine/common/adapter/workload/column_reader.h"

#include <fmt/format.h>

#include "engine/common/adapter/spec/fields.h"
#include "engine/common/adapter/spec/setting_text.h"
#include "engine/common/adapter/workload/column_plan.h"

namespace wavetank::adapter {
namespace {

const harness::Node* columns_node(const harness::Node& section, const std::string& source) {
  const harness::Node* sources = section.find("sources");
  const harness::Node* own = sources != nullptr ? sources->find(source) : nullptr;
  return own != nullptr && own->find("columns") != nullptr ? own->find("columns") : section.find("columns");
}

}  // namespace

bool read_columns(harness::SectionReader& reader, const harness::Node::Entry& entry, WorkloadSpec& workload) {
  if (entry.key != "columns") return false;
  const auto setting =
      read_named_setting(reader, *workload_options().find("columns"), entry.value, harness::place_of(entry));
  // An empty text makes declare_columns() fail, which prevents follow-up errors about unknown columns.
  workload.columns = setting ? setting->values : std::vector<std::string>{""};
  return true;
}

void check_bursts(harness::SectionReader& reader, const harness::Node& node, const WorkloadSpec& workload) {
  const harness::Node* keys = node.find("keys");
  if (keys != nullptr && workload.keys.active > workload.keys.count)
    reader.report(harness::place_of(*keys), fmt::format("keys.active ({}) must not exceed keys.count ({})",
                                                        workload.keys.active, workload.keys.count));
  if (keys != nullptr && workload.keys.burst == 0_s)
    reader.report(harness::place_of(*keys), "keys.burst must be greater than 0s");
  if (const harness::Node* late = node.find("late"); late != nullptr && !workload.file.empty())
    reader.report(harness::place_of(*late),
                  "'late' applies only to generated records and cannot be combined with 'file'");
}

SourceKeys source_keys(const engine::JobSpec& job, const WorkloadOfSource& workload_of) {
  SourceKeys keys;
  for (const engine::VertexSpec& vertex : job.sources())
    if (workload_of(vertex.name).file.empty()) keys[vertex.name] = workload_of(vertex.name).keys;
  return keys;
}

bool declare_columns(harness::SectionReader& reader, const harness::Node* section, const WorkloadOfSource& workload_of,
                     engine::JobSpec& job) {
  const SourceKeys keys = source_keys(job, workload_of);
  bool valid = true;
  for (engine::VertexSpec& vertex : job.vertices) {
    if (vertex.kind != engine::VertexKind::kSource || section == nullptr) continue;
    const WorkloadSpec& workload = workload_of(vertex.name);
    auto plan = plan_columns(workload, keys);
    if (plan) {
      vertex.schema = std::move(plan->schema);
      continue;
    }
    valid = false;
    const engine::SettingError& error = plan.error();
    const harness::Place place = place_in_setting(*columns_node(*section, vertex.name), error.item, error.offset);
    const bool reported = workload.columns[error.item].empty() && reader.reported() != 0;
    if (!reported && !reader.reported_at(place)) reader.report(place, "columns: " + error.message);
  }
  return valid;
}

}  // namespace wavetank::adapter
