// The baseline's seeds come first, then the scenario's own rule.
#include "cli/common/default_seeds.h"

#include <set>

#include "cli/common/documents.h"
#include "harness/suite/seed_plan.h"
#include "harness/suite/verdict.h"

namespace wavetank::cli {
namespace {

/// By name, because the baseline may come from another checkout. The path only tells equal names apart.
const harness::ScenarioResult* in_baseline(const harness::SuiteResult* baseline, const harness::Scenario& scenario) {
  if (baseline == nullptr) return nullptr;
  const harness::ScenarioResult* found = nullptr;
  for (const harness::ScenarioResult& each : baseline->scenarios)
    if (each.name == scenario.name && (found == nullptr || each.path == scenario.path)) found = &each;
  return found;
}

std::vector<uint64_t> seeds_in_baseline(const harness::SuiteResult* baseline, const harness::Scenario& scenario) {
  const harness::ScenarioResult* const earlier = in_baseline(baseline, scenario);
  if (earlier == nullptr) return {};
  std::set<uint64_t> seeds;
  for (const harness::RunResult& run : baseline->runs)
    if (run.scenario == earlier->name && run.path == earlier->path) seeds.insert(run.seed);
  return {seeds.begin(), seeds.end()};
}

}  // namespace

const char* single_run_option(const RunRequest& request) {
  if (!request.trace.empty()) return "--trace";
  if (!request.rows.empty()) return "--rows";
  return wants_document(request, "perfetto") ? "--perfetto" : nullptr;
}

void choose_default_seeds(const RunRequest& request, const std::vector<harness::Scenario>& scenarios,
                          const harness::SuiteResult* baseline, harness::SuiteOptions& options) {
  if (request.seeds_given || single_run_option(request) != nullptr) return;
  for (const harness::Scenario& scenario : scenarios) {
    std::vector<uint64_t> seeds = seeds_in_baseline(baseline, scenario);
    // The gate's own trials take `options.seeds`.
    if (seeds.size() > options.seeds.size()) options.seeds = seeds;
    if (seeds.empty()) {
      options.seed_plans.push_back(harness::default_seeds(scenario, request.seeds));
      continue;
    }
    // A limit on a quantile may be newer than the baseline, and need more seeds.
    const bool from_one = seeds.front() == 1 && seeds.back() == seeds.size();
    // A baseline whose folded job has spared seeds says nothing of the seeds that this job needs.
    const harness::ScenarioResult& earlier = *in_baseline(baseline, scenario);
    // An edit can also bring a limit within reach of further seeds.
    const bool may_need_more = earlier.automatic_seeds || !harness::asked_of(scenario).limits.empty();
    options.seed_plans.push_back({std::move(seeds), earlier.folded_runs > 0 || (from_one && may_need_more)});
  }
  options.asked_of = [baseline](const harness::Scenario& scenario) {
    harness::ScenarioResult asked = harness::asked_of(scenario);
    const harness::ScenarioResult* const earlier = in_baseline(baseline, scenario);
    asked.automatic_seeds = earlier != nullptr && earlier->automatic_seeds;
    return asked;
  };
}

}  // namespace wavetank::cli
