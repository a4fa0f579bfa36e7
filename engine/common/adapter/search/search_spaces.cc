// Job generators, the properties of a job that `explore` covers in pairs, and the limits on what a search starts from.
#include "engine/common/adapter/search/search_spaces.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>

#include "base/ranges.h"
#include "engine/common/adapter/search/setting_tables.h"
#include "engine/common/adapter/search/stream_job.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/adapter/spec/spec.h"
#include "engine/common/adapter/spec/system.h"
#include "engine/common/adapter/spec/traits.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/operators/registry.h"

namespace wavetank::adapter {
namespace {

using harness::search::Choice;

/// Real records per second, of all sources.
uint64_t total_rate(const harness::Scenario& scenario) {
  uint64_t per_hour = 0;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).sources())
    per_hour += adapter::workload_of(scenario, vertex.name).rate.per_hour;
  return per_hour / 3600;
}

std::string setting_of(const engine::VertexSpec& vertex, const std::string& key, const std::string& otherwise) {
  const auto setting = ranges::find(vertex.settings, key, &Setting::key);
  return setting != vertex.settings.end() ? setting->values.front() : otherwise;
}

/// With few records, heartbeats and polls are most of a run. They grow with tasks, channels and replicas.
uint64_t size_of_job(const harness::Scenario& scenario) {
  const engine::Plan plan = engine::make_plan(adapter::job_of(scenario));
  const adapter::MachinesSpec& machines = adapter::machines_of(scenario);
  uint64_t size = 4 + 2 * plan.tasks.size() + 3 * uint64_t{machines.coordinators - 1} + machines.stores;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).vertices)
    if (vertex.kind != engine::VertexKind::kOperator)
      size += std::stoul(setting_of(vertex, "partitions", "1")) * (2 * machines.replicas - 1);
  return size;
}

void add_checkpoint_choices(const harness::Scenario& scenario, std::set<Choice>& choices) {
  const engine::EngineConfig& engine = adapter::engine_of(scenario);
  choices.insert({"guarantee", adapter::guarantee_invariant(scenario)});
  choices.insert({"rescaling", !adapter::pipeline_of(scenario).rescale.empty() ? "steps" : engine.scheduler.mode});
  const int64_t ratio = engine.checkpoint.timeout / engine.heartbeat.timeout;
  choices.insert({"checkpoint timeout / heartbeat timeout", ratio < 2    ? "below 2"
                                                            : ratio < 10 ? "2 to 10"
                                                                         : "above 10"});
}

/// The operators and the number of keyed stages. `checkpoints`: the job runs on `engine.checkpoint`, so its guarantee,
/// its sink modes, its rescaling and the ratio of its timeouts count too.
harness::search::JobProfile profile_of_job(const harness::Scenario& scenario, bool checkpoints) {
  std::set<Choice> choices;
  uint64_t keyed = 0;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).vertices) {
    if (vertex.kind == engine::VertexKind::kOperator) {
      choices.insert({"operator", vertex.type});
      keyed += engine::type_of_vertex(vertex).keyed ? 1 : 0;
      if (engine::own_cost(vertex) > CpuTime::of(100_us)) choices.insert({"bottleneck", "an operator"});
    } else if (vertex.kind == engine::VertexKind::kSink && checkpoints) {
      choices.insert({"sink mode", setting_of(vertex, "mode", "transactional")});
    }
  }
  choices.insert({"keyed stages", keyed < 2 ? std::to_string(keyed) : "several"});
  if (checkpoints) add_checkpoint_choices(scenario, choices);
  return {{choices.begin(), choices.end()}, size_of_job(scenario)};
}

/// Raises `engine.weight.record` until the sources have few simulated records, and lets producers batch them. The load
/// on CPUs, links and disks stays the same, and so does the backpressure.
void lighten_job(harness::Scenario& scenario) {
  constexpr uint64_t kMostPerSecond = 40;
  constexpr uint64_t kMostKeys = 500;
  constexpr Duration kLeastInterval = 200_ms;
  engine::EngineConfig& engine = adapter::engine_of(scenario);
  engine.weight.record = std::max(engine.weight.record,
                                  static_cast<uint32_t>((total_rate(scenario) + kMostPerSecond - 1) / kMostPerSecond));
  engine.watermark_interval = std::max(engine.watermark_interval, kLeastInterval);
  const auto lighten = [&](adapter::WorkloadSpec& workload) {
    workload.linger = std::max(workload.linger, kLeastInterval);
    workload.keys.count = std::min(workload.keys.count, kMostKeys);
  };
  lighten(adapter::workload_of(scenario));
  for (auto& source : adapter::pipeline_of(scenario).source_workloads) lighten(source.workload);
}

bool is_suitable_pipeline(const harness::Scenario& scenario) {
  constexpr uint64_t kMostRecords = 50'000;
  constexpr uint32_t kMostWorkers = 8;
  constexpr Duration kLongestLoad = 150_s;
  const auto& system = dynamic_cast<const adapter::PipelineSystem&>(*scenario.system.get());
  if (!system.input_files().empty() || system.pipeline.scale != "none" || system.machines.workers.count > kMostWorkers)
    return false;
  if (scenario.cluster.disk.capacity.bytes != 0) return false;
  // These scenarios show a log that loses records, or a job that cannot work.
  for (const std::string& invariant : scenario.expect.violated)
    if (invariant == "ingest" || invariant == "rescaling") return false;
  uint64_t records = 0;
  for (const engine::VertexSpec& vertex : system.pipeline.job.sources()) {
    const adapter::WorkloadSpec& workload = adapter::workload_of(scenario, vertex.name);
    if (workload.duration > kLongestLoad) return false;
    records += workload.rate.per_hour / 3600 * static_cast<uint64_t>(workload.duration / 1_s);
  }
  return records / system.engine.weight.record <= kMostRecords;
}

}  // namespace

harness::search::SearchSpace search_space_of(const SystemKind& kind) {
  const bool has_job = dynamic_cast<const adapter::PipelineSystem*>(kind.make().get()) != nullptr;
  harness::search::SearchSpace space{.vetted = true};
  const Traits& traits = traits_of(kind);
  add_settings(traits.searched_settings, traits.searched_ratios, space);
  for (const SettingRule& rule : space.rules)
    if (rule.percent >= harness::search::kPairedPercent) space.paired_keys.insert(rule.key);
  if (!has_job) return space;
  if (traits.generate_job != nullptr) {
    space.generate = traits.generate_job;
  } else {
    add_generated_job_settings(space);
    space.generate = [&kind](uint64_t seed) { return adapter::generate_stream_job(kind, seed); };
  }
  add_pipeline_settings(space);
  space.profile = [own = traits.generate_job != nullptr](const harness::Scenario& job) {
    return profile_of_job(job, own);
  };
  space.lighten = lighten_job;
  space.suitable = is_suitable_pipeline;
  space.forget_expectations = [](harness::Scenario& scenario) { adapter::expected_output(scenario) = {}; };
  return space;
}

}  // namespace wavetank::adapter
