// The runs of a fit are cached, so only the first command after an edit simulates them.
#include "cli/common/observed_restarts.h"

#include <fmt/format.h>

#include <cstdio>
#include <memory>
#include <optional>
#include <utility>

#include "base/ranges.h"
#include "cli/common/interruption.h"
#include "cli/common/result_cache.h"
#include "harness/reader/sources.h"
#include "harness/suite/restart_fit.h"
#include "reports/text/restart_fit_text.h"
#include "reports/text/words.h"

namespace wavetank::cli {
namespace {

std::optional<harness::RestartFit> fit_in_baseline(const harness::SuiteResult* baseline,
                                                   const harness::Scenario& scenario) {
  if (baseline == nullptr) return std::nullopt;
  for (const harness::ScenarioResult& earlier : baseline->scenarios) {
    const std::string& job = earlier.usual_failure ? earlier.usual_failure->job : earlier.name;
    if (job != scenario.name || !earlier.restart_fit || earlier.restart_fit->observed != scenario.observed_restart)
      continue;
    harness::RestartFit fit = *earlier.restart_fit;
    fit.from_baseline = true;
    return fit;
  }
  return std::nullopt;
}

Result<harness::RestartFit> new_restart_fit(const ProcessOptions& processes, const harness::Scenario& scenario) {
  const ExitOnInterruption nothing_to_report;
  const std::unique_ptr<harness::RunCache> cache = default_run_cache(processes);
  return harness::fit_to_restart(scenario, {.fork = processes.fork, .cache = cache.get()});
}

void print_refused_fit(const harness::Scenario& scenario, const std::string& reason) {
  harness::Problem problem{.file = scenario.path,
                           .message = "observed_restart: " + reason,
                           .hint = "check the failure and its times, and the job's state, load and settings"};
  const harness::Document file =
      harness::parse_scenario_document(scenario.path, harness::read_scenario_file(scenario.path).value_or(""));
  const auto entry = ranges::find(file.root.entries, "observed_restart", &harness::Node::Entry::key);
  if (entry != file.root.entries.end()) {
    problem.line = entry->line;
    problem.column = entry->column;
  }
  fmt::print(stderr, "{}", harness::render(problem));
}

}  // namespace

bool fit_observed_restart(const ProcessOptions& processes, harness::Scenario& scenario,
                          const harness::SuiteResult* baseline) {
  if (!harness::needs_restart_fit(scenario)) return true;
  const std::optional<harness::RestartFit> earlier = fit_in_baseline(baseline, scenario);
  const Result<harness::RestartFit> fit = earlier ? *earlier : new_restart_fit(processes, scenario);
  Result<harness::Scenario> fitted = fit ? harness::with_restart_fit(scenario, *fit) : std::unexpected(fit.error());
  if (fitted)
    scenario = std::move(*fitted);
  else
    print_refused_fit(scenario, fitted.error().message);
  return fitted.has_value();
}

bool fit_observed_restart(const ProcessOptions& processes, harness::Scenario& scenario,
                          std::vector<std::string>& overrides) {
  const harness::Scenario unfitted = scenario;
  if (!fit_observed_restart(processes, scenario)) return false;
  if (!scenario.restart_fit) return true;
  const std::vector<std::string> fitted = harness::fitted_settings(unfitted, *scenario.restart_fit);
  overrides.insert(overrides.begin(), fitted.begin(), fitted.end());
  print_restart_fit(scenario);
  return true;
}

void print_restart_fit(const harness::Scenario& scenario) {
  if (scenario.restart_fit)
    fmt::print(stderr, "{}: {}\n", reports::printable(scenario.name),
               reports::printable(reports::restart_fit_text(*scenario.restart_fit)));
}

}  // namespace wavetank::cli
