// Job generators, and the limits on what a search starts from.
#include "engine/common/adapter/search/search_spaces.h"

#include "engine/common/adapter/search/job_profile.h"
#include "engine/common/adapter/search/setting_tables.h"
#include "engine/common/adapter/search/stream_job.h"
#include "engine/common/adapter/spec/spec.h"
#include "engine/common/adapter/spec/system.h"
#include "engine/common/adapter/spec/traits.h"

namespace wavetank::adapter {
namespace {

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
