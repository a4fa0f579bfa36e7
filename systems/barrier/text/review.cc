// What is checked and advised before a scenario of the barrier engine runs.
#include <fmt/format.h>

#include "scenarios/text/extends.h"
#include "scenarios/text/section_reader.h"
#include "systems/barrier/copies/refusal.h"
#include "systems/barrier/system.h"
#include "systems/barrier/text/expense.h"
#include "systems/barrier/text/lints.h"
#include "systems/barrier/text/planned_load.h"
#include "systems/barrier/text/utilisation.h"
#include "systems/pipeline/input_review.h"
#include "systems/pipeline/run/deployment.h"
#include "systems/pipeline/text/foreign_sections.h"

namespace wavetank::barrier {
namespace {

/// The reader has checked the job, but not the event files.
std::vector<scenarios::Problem> copy_problems(const scenarios::Scenario& scenario) {
  const auto refusal = copy_count(scenario) > 1 ? why_not_copied(scenario, copies_of(scenario).balance) : std::nullopt;
  if (!refusal) return {};
  const scenarios::Document document = scenarios::parse_document(scenario.path, scenario.text);
  const scenarios::Place place = scenarios::nearest_place(document.root, refusal->key);
  return {document.problem(place.line, place.column, refusal->message, refusal->hint)};
}

}  // namespace

scenarios::InputCheck check_job_inputs(const scenarios::Scenario& scenario) {
  scenarios::InputCheck check;
  const auto refuse = [&](std::vector<scenarios::Problem> problems) {
    for (scenarios::Problem& problem : problems) scenarios::point_to_source(problem, scenario);
    check.problems = std::move(problems);
    return !check.problems.empty();
  };
  pipeline::Inputs inputs = pipeline::make_inputs(scenario, engine::make_plan(pipeline::job_of(scenario)), 1);
  if (refuse(inputs.problems)) return check;
  check.warnings = inputs.skipped;
  // The job is valid but for what the columns bring to it.
  engine::JobSpec job = pipeline::job_of(scenario);
  job.decimals = inputs.decimals;
  for (const engine::JobProblem& problem : engine::validate(job))
    check.problems.push_back({scenario.path, 0, 0, fmt::format("{}: {}", problem.vertex, problem.message), "", ""});
  if (!check.problems.empty()) return check;
  if (refuse(copy_problems(scenario))) return check;
  pipeline::InputReview review = pipeline::review_inputs(scenario, inputs);
  refuse(std::move(review.problems));
  check.notes = std::move(review.notes);
  return check;
}

std::vector<scenarios::Problem> BarrierSystem::all_advice(const scenarios::Scenario& scenario) const {
  std::vector<scenarios::Problem> advice = lints(scenario);
  std::ranges::move(pipeline::advice_on_foreign_sections(scenario), std::back_inserter(advice));
  return advice;
}

std::vector<scenarios::Problem> BarrierSystem::fault_advice(const scenarios::Scenario& scenario) const {
  return fault_lints(scenario);
}

std::string BarrierSystem::describe_load(const scenarios::Scenario& scenario) const {
  const Utilisation load = utilisation_of(scenario);
  if (load.percent() == 0) return "";
  if (pipeline.rescale.empty()) return describe(load);
  return describe(load) + "; after the last rescale step, " + describe(utilisation_of(after_rescale_steps(scenario)));
}

std::vector<std::string> BarrierSystem::speedups(const scenarios::Scenario& scenario) const {
  return cheaper_ways(scenario);
}

}  // namespace wavetank::barrier
