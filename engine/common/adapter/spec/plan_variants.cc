// From rescale steps and workers to plans.
#include "engine/common/adapter/spec/plan_variants.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "engine/common/model/job/variants.h"

namespace wavetank::adapter {
namespace {

std::vector<uint32_t> parallelism_within(const engine::JobSpec& job, uint64_t slots,
                                         const engine::EngineConfig& config) {
  const auto most = static_cast<uint32_t>(std::min<uint64_t>(slots, engine::key_groups(job)));
  if (config.scheduler.mode == "reactive")
    return engine::parallelism_of_vertices(engine::scaled_to(job, most, config.models_flink()));
  std::vector<uint32_t> parallelism = engine::parallelism_of_vertices(job);
  for (uint32_t& each : parallelism) each = std::min(each, most);
  return parallelism;
}

}  // namespace

bool can_rescale(const PipelineSpec& pipeline, const engine::EngineConfig& config) {
  return !pipeline.rescale.empty() || config.scheduler.adapts();
}

engine::JobSpec after_step(engine::JobSpec job, const RescaleStep& step, const engine::EngineConfig& config) {
  if (step.parallelism != 0) job = engine::scaled_to(std::move(job), step.parallelism, config.models_flink());
  for (const RescaleStep::Vertex& vertex : step.vertices) job.vertex(vertex.name).parallelism = vertex.parallelism;
  return job;
}

std::vector<std::vector<uint32_t>> planned_parallelisms(const PipelineSpec& pipeline, const WorkersSpec& workers,
                                                        const engine::EngineConfig& config) {
  std::vector<std::vector<uint32_t>> plans;
  if (config.scheduler.adapts()) {
    for (uint64_t count = workers.count; count > 0; --count)
      plans.push_back(parallelism_within(pipeline.job, count * workers.slots, config));
    plans.erase(std::unique(plans.begin(), plans.end()), plans.end());
  } else if (!pipeline.rescale.empty()) {
    engine::JobSpec job = pipeline.job;
    plans.push_back(engine::parallelism_of_vertices(job));
    for (const RescaleStep& step : pipeline.rescale) {
      job = after_step(std::move(job), step, config);
      plans.push_back(engine::parallelism_of_vertices(job));
    }
  }
  return plans;
}

std::vector<faults::TaskNames> names_of_all_tasks(const PipelineSpec& pipeline, const WorkersSpec& workers,
                                                  const engine::EngineConfig& config) {
  if (!can_rescale(pipeline, config)) return names_of_tasks(pipeline.job);
  std::vector<faults::TaskNames> all(1);
  for (const std::vector<uint32_t>& parallelism : planned_parallelisms(pipeline, workers, config)) {
    const std::vector<faults::TaskNames> names = names_of_tasks(engine::with_parallelism(pipeline.job, parallelism));
    all.insert(all.end(), names.begin() + 1, names.end());
  }
  return all;
}

std::vector<engine::PlanVariant> plan_variants(const harness::Scenario& scenario) {
  return engine::make_variants(
      job_of(scenario),
      planned_parallelisms(pipeline_of(scenario), machines_of(scenario).workers, engine_of(scenario)));
}

std::vector<faults::TaskNames> names_of_tasks(const engine::JobSpec& job) {
  const engine::Plan plan = engine::make_plan(job);
  std::vector<faults::TaskNames> tasks(1);  // tasks are numbered from 1
  for (const engine::TaskPlan& task : plan.tasks) {
    faults::TaskNames& names = tasks.emplace_back();
    for (const uint32_t vertex : plan.chains[task.chain].vertices) {
      names.push_back(job.vertices[vertex].name);
      names.push_back(fmt::format("{}/{}", names.back(), task.subtask));
    }
  }
  return tasks;
}

}  // namespace wavetank::adapter
