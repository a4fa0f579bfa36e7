// The suites of one variant, and the files of all.
#include "program/variant_runs.h"

#include <algorithm>
#include <utility>

#include "cli/output.h"
#include "cli/run_one.h"
#include "env/escape.h"
#include "program/deciding_settings.h"
#include "scenarios/suite/worst_phase.h"
#include "scenarios/text/without_effect.h"
#include "systems/barrier/copies/spec.h"
#include "systems/fidelity.h"
#include "systems/pipeline/system.h"

namespace wavetank::cli {

bool varies_something(const std::vector<PlannedVariant>& variants) {
  for (const std::string& setting : variants.front().varied) {
    const std::string key = setting.substr(0, setting.find('='));
    const auto ignores = [&](const PlannedVariant& variant) {
      return !scenarios::why_ignored(variant.scenario, key).empty();
    };
    if (key == setting || !std::ranges::all_of(variants, ignores)) continue;
    print_error("{}", escape::terminal(scenarios::why_ignored(variants.front().scenario, key)));
    return false;
  }
  return true;
}

reports::VariantRuns run_variant(PlannedVariant variant, scenarios::SuiteOptions options,
                                 scenarios::SuiteObserver& observer) {
  options.settings = variant.settings;
  reports::VariantRuns runs{.varied = variant.varied, .notes = variant.notes};
  runs.deciding = deciding_settings(variant.scenario, variant.settings);
  runs.sink = transactional_sink(variant.scenario);
  runs.fidelity = systems::fidelity_text(variant.scenario);
  const auto* const system = dynamic_cast<const pipeline::PipelineSystem*>(variant.scenario.system.get());
  if (system != nullptr) runs.guarantee = oracle::setting_of(system->guarantee());
  // The second suite checks the whole fault-free run, so a large job needs its reference only until it has recovered.
  const bool large =
      system != nullptr && system->pipeline.scale == "auto" && barrier::copy_count(variant.scenario) == 1;
  const auto extent = large ? scenarios::FaultFreeExtent::kUntilRecovered : scenarios::FaultFreeExtent::kWhole;
  runs.with_faults = scenarios::run_suite({variant.scenario}, options, run_one_with({.fault_free = extent}), observer);
  scenarios::Scenario fault_free = variant.scenario;
  fault_free.faults.faults.clear();
  runs.fault_free = scenarios::run_suite({fault_free}, options, run_one_with({}), observer);
  const auto disturbed = [](const scenarios::RunResult& run) {
    return std::ranges::count(scenarios::violated_by(run), "undisturbed") != 0;
  };
  // `run` counts a failure of the reference against the run with faults.
  if (scenarios::SuiteObserver silent;
      large && !runs.interrupted() && std::ranges::any_of(runs.fault_free.runs, disturbed))
    runs.with_faults = scenarios::run_suite({variant.scenario}, options, run_one_with({}), silent);
  scenarios::check_worst_phases({variant.scenario}, options, runs.with_faults);
  for (const scenarios::ScenarioResult& scenario : runs.with_faults.scenarios)
    if (!scenario.phases_tried.empty()) runs.notes.push_back(scenario.phases_tried);
  return runs;
}

}  // namespace wavetank::cli
