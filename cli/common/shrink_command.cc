// `wavetank shrink`: of a failure, what is needed to see it.
#include <fmt/format.h>

#include "base/escape.h"
#include "base/io/inputs.h"
#include "base/ranges.h"
#include "cli/common/build.h"
#include "cli/common/commands.h"
#include "cli/common/date.h"
#include "cli/common/documents.h"
#include "cli/common/files.h"
#include "cli/common/interruption.h"
#include "cli/common/output.h"
#include "cli/common/plan.h"
#include "cli/common/run_one.h"
#include "cli/common/shrinking.h"
#include "harness/suite/retrial.h"
#include "reports/answers/shrunk_text.h"
#include "reports/text/reservations.h"
#include "reports/text/words.h"

namespace wavetank::cli {
namespace {

using harness::Scenario;
using harness::SuiteResult;

/// In a folder of reproducers, the shrunk ones are earlier outputs and not inputs.
void leave_out_shrunk(const SuiteRequest& request, Plan& plan) {
  if (plan.runs < 2) return;
  for (const Scenario& kept : plan.kept_failures)
    if (is_shrunk_file(kept.path) && ranges::count(request.paths, kept.path) == 0) io::release_input(kept.path);
  plan.runs -= std::erase_if(plan.kept_failures, [](const Scenario& kept) { return is_shrunk_file(kept.path); });
}

/// The failures as they are now; nothing is kept of them.
SuiteResult run_plan(const Plan& plan, const SuiteRequest& request, const harness::RunOne& run_one,
                     const volatile std::sig_atomic_t* stop) {
  harness::SuiteOptions options;
  options.seeds = request.seeds;
  options.jobs = request.jobs == 0 ? processors() : request.jobs;
  options.settings = plan.settings;
  options.stop = stop;
  harness::SuiteObserver nobody;
  SuiteResult suite;
  suite.settings = plan.settings;
  if (!plan.scenarios.empty()) suite = harness::run_suite(plan.scenarios, options, run_one, nobody);
  if (!plan.kept_failures.empty() && !suite.interrupted)
    suite = harness::joined(std::move(suite), harness::retry_failures(plan.kept_failures, options,
                                                                      {.build = build_identity()}, run_one, nobody));
  suite.build = this_build();
  suite.date = date_of_run();
  return suite;
}

/// Whether some run of each scenario was shrunk; what was not is said on standard error.
bool all_shrunk(const SuiteResult& suite) {
  bool all = true;
  for (const harness::ScenarioResult& scenario : suite.scenarios) {
    const auto is_of = [&](const harness::RunResult& run) {
      return run.scenario == scenario.name && run.path == scenario.path;
    };
    const bool shrunk =
        ranges::any_of(suite.runs, [&](const auto& run) { return is_of(run) && run.shrunk.has_value(); });
    if (shrunk) continue;
    all = false;
    const auto run = ranges::find_if(suite.runs, is_of);
    if (run == suite.runs.end()) continue;
    if (run->outcome == harness::Outcome::kNondeterministic)
      print_error("cannot shrink {}: the run with seed {} is not deterministic", escape::terminal(scenario.path),
                  run->seed);
    else
      print_error("nothing to shrink: {} does not fail with seed {}", escape::terminal(scenario.path), run->seed);
  }
  return all;
}

}  // namespace

int shrink_failures(const ShrinkRequest& request) {
  const volatile std::sig_atomic_t* const stop = watch_for_interruption();
  harness::RunOptions run_options;
  run_options.probe_restore = request.probe.restore;
  run_options.probe_every = request.probe.every;
  run_options.probe_share = request.probe.share;
  run_options.from_start = request.from_start;
  FailureShrinker shrinker(request, run_options, stop);
  if (const std::string complaint = shrinker.understand(); !complaint.empty())
    return usage_failure("--budget: {}", escape::terminal(complaint));
  Plan plan = make_plan(request);
  leave_out_shrunk(request, plan);
  if (plan.exit_code != kHeld) return plan.exit_code;
  if (!spares_other_scenario(request.shrink.output, fmt::format("# {}", kShrunkRemark))) return kUsageError;
  if (plan.runs > 1 && !request.shrink.output.empty())
    return usage_failure("-o takes one failure, but there are {}; omit -o to save each result next to its input",
                         plan.runs);
  SuiteResult suite = run_plan(plan, request, run_one_with(run_options), stop);
  std::vector<Scenario> scenarios = plan.scenarios;
  scenarios.insert(scenarios.end(), plan.kept_failures.begin(), plan.kept_failures.end());
  const bool seen_again = shrinker.shrink_all(scenarios, suite);
  for (const harness::RunResult& run : suite.runs)
    if (run.shrunk) say(reports::render_shrunk(run, {.color = colors(request)}), columns(request));
  for (const std::string& sentence : reports::ignored_sentences(suite))
    say(escape::terminal(sentence) + "\n", columns(request));
  const bool written = write_documents(request, {suite});
  if (suite.interrupted) {
    const bool saved = ranges::any_of(suite.runs, [](const auto& run) { return run.shrunk.has_value(); });
    print_error("interrupted{}", saved ? "; the result above is the smallest so far" : " before anything was shrunk");
  }
  // The runs are meant to fail, so their violations do not count.
  return harness::exit_code(harness::ExitFacts{.interrupted = suite.interrupted,
                                               .own_failure = !written || !seen_again,
                                               .not_deterministic = harness::exit_facts(suite).not_deterministic,
                                               .unchecked = !all_shrunk(suite)});
}

}  // namespace wavetank::cli
