// A repeated run keeps the form of its release, so that the comparison treats it as it treats any result of that
// release.
#include "cli/stored_scenario.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <optional>

#include "cli/program.h"
#include "cli/run_one.h"
#include "reports/words.h"
#include "scenarios/suite/usual_failures.h"
#include "scenarios/suite/verdict.h"
#include "scenarios/text/reader.h"
#include "scenarios/text/review.h"

namespace wavetank::cli {
namespace {

/// The first rule for recoveries that was released with today's model of Flink.
constexpr uint32_t kRuleOfCurrentFlinkModel = 2;

std::vector<scenarios::RunResult*> runs_of_earlier_model(scenarios::SuiteResult& baseline,
                                                         const scenarios::ScenarioResult& scenario) {
  std::vector<scenarios::RunResult*> runs;
  for (scenarios::RunResult& run : baseline.runs) {
    if (run.scenario != scenario.name || run.path != scenario.path) continue;
    if (run.real || run.recovery_rule >= kRuleOfCurrentFlinkModel) return {};
    runs.push_back(&run);
  }
  return runs;
}

std::optional<scenarios::Scenario> repeatable_scenario(const scenarios::ScenarioResult& stored, const std::string& path,
                                                       const std::vector<std::string>& settings) {
  Result<scenarios::Scenario> job = scenario_in_result(stored, path, settings);
  if (!job) return std::nullopt;
  if (!stored.usual_failure) return std::move(*job);
  for (scenarios::Scenario& failure : scenarios::usual_failures_of(*job))
    if (failure.name == stored.name) return std::move(failure);
  return std::nullopt;
}

void replace_stored_run(scenarios::RunResult& stored, scenarios::RunResult repeated) {
  repeated.path = stored.path;
  repeated.recovery_rule = stored.recovery_rule;
  if (!stored.legacy_episodes && repeated.legacy_episodes) {
    repeated.episodes = std::move(*repeated.legacy_episodes);
    repeated.legacy_episodes.reset();
  }
  stored = std::move(repeated);
}

}  // namespace

Result<scenarios::Scenario> scenario_in_result(const scenarios::ScenarioResult& result, const std::string& path,
                                               const std::vector<std::string>& settings) {
  scenarios::ReadResult read = scenarios::read_scenario_text(program().systems, path, result.text, settings);
  if (read.scenario) {
    if (const auto* const review = scenarios::review_extension_of(*read.scenario))
      read.problems = review->check_inputs(*read.scenario).problems;
    if (read.problems.empty()) return std::move(*read.scenario);
  }
  return make_error(ErrorCode::kInvalid, read.problems.empty() ? "it has no text" : read.problems.front().message);
}

scenarios::SuiteResult with_current_model(scenarios::SuiteResult baseline, const scenarios::SuiteResult& now,
                                          const scenarios::SuiteOptions& options) {
  if (baseline.exploration || baseline.sweep) return baseline;
  for (scenarios::ScenarioResult& stored : baseline.scenarios) {
    const auto current = std::ranges::find(now.scenarios, stored.name, &scenarios::ScenarioResult::name);
    if (current == now.scenarios.end() || !current->subject.system.starts_with("Flink")) continue;
    const std::vector<scenarios::RunResult*> runs = runs_of_earlier_model(baseline, stored);
    if (runs.empty()) continue;
    const std::optional<scenarios::Scenario> scenario = repeatable_scenario(stored, current->path, baseline.settings);
    if (!scenario) continue;

    fmt::print(stderr, "the baseline of {} has an earlier model of Flink; simulating it again\n",
               reports::printable(stored.name));
    scenarios::SuiteOptions again{
        .seeds = {}, .jobs = options.jobs, .fork = options.fork, .watchdog = options.watchdog, .stop = options.stop};
    for (const scenarios::RunResult* run : runs) again.seeds.push_back(run->seed);
    scenarios::SuiteObserver silent;
    scenarios::SuiteResult repeated = scenarios::run_suite(
        {*scenario}, again, run_one_with({.fault_free = scenarios::FaultFreeExtent::kUntilRecovered}), silent);
    if (repeated.runs.size() != runs.size()) continue;
    for (size_t i = 0; i < runs.size(); ++i) replace_stored_run(*runs[i], std::move(repeated.runs[i]));
    stored = scenarios::judge(stored, {runs.begin(), runs.end()}, stored.complete);
  }
  return baseline;
}

}  // namespace wavetank::cli
