// Naming tasks by their vertices.
#include "systems/pipeline/task_names.h"

#include <fmt/format.h>

#include "engine/job/plan.h"

namespace wavetank::pipeline {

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

}  // namespace wavetank::pipeline
