// `wavetank run`: scenarios in, a verdict on standard output, documents beside it, an exit code for the shell.
#include <fmt/format.h>

#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "base/ranges.h"
#include "cli/common/build.h"
#include "cli/common/commands.h"
#include "cli/common/date.h"
#include "cli/common/default_seeds.h"
#include "cli/common/documents.h"
#include "cli/common/failure_folder.h"
#include "cli/common/gate_review.h"
#include "cli/common/gate_trials.h"
#include "cli/common/interruption.h"
#include "cli/common/output.h"
#include "cli/common/plan.h"
#include "cli/common/remedy_trials.h"
#include "cli/common/result_cache.h"
#include "cli/common/results_file.h"
#include "cli/common/run_files.h"
#include "cli/common/run_one.h"
#include "cli/common/run_warnings.h"
#include "cli/common/run_watcher.h"
#include "cli/common/shrinking.h"
#include "cli/common/usual_change_trial.h"
#include "cli/common/usual_failures_plan.h"
#include "harness/run/run.h"
#include "harness/suite/margin_search.h"
#include "harness/suite/retrial.h"
#include "harness/suite/standard.h"
#include "harness/suite/suite.h"
#include "harness/suite/worst_phase.h"
#include "reports/answers/terminal.h"
#include "reports/figures/baseline_comparison.h"
#include "reports/figures/usual_failures.h"
#include "reports/gate/gate_remedy.h"
#include "reports/text/words.h"
#include "reports/verdict/verdict.h"

namespace wavetank::cli {
namespace {

void print_seeds(const std::vector<uint64_t>& seeds) {
  say(seeds.size() == 1 ? fmt::format("seed {}\n", seeds.front())
                        : fmt::format("seeds {}..{}\n", seeds.front(), seeds.back()));
}

harness::SuiteOptions suite_options(const RunRequest& request, const harness::RunOptions& run_options) {
  harness::SuiteOptions options;
  options.seeds = request.seeds;
  options.jobs = request.jobs == 0 ? processors() : request.jobs;
  options.shard = request.shard.index;
  options.shards = request.shard.count;
  options.fork = request.fork;
  options.check_determinism = request.check_determinism;
  options.max_fail = request.max_fail;
  if (!request.probe.given.empty()) options.run_options = "--probe " + request.probe.given;
  options.anchored = request.anchored;
  if (request.anchored) options.run_options += options.run_options.empty() ? "--anchored" : " --anchored";
  options.run_group = run_group_with(run_options);
  options.explain_divergence = [run_options](const harness::Scenario& scenario, uint64_t seed) {
    return harness::explain_divergence(scenario, seed, run_options);
  };
  return options;
}

harness::RunOptions run_options_of(const RunRequest& request) {
  harness::RunOptions options =
      request.usual_failures ? harness::standard_run_options() : harness::RunOptions{.excuse_failures = true};
  options.digest_payloads = request.digest_payloads || request.check_determinism > Probability::never();
  options.probe_restore = request.probe.restore;
  options.probe_every = request.probe.every;
  options.probe_share = request.probe.share;
  options.keep_steps = wants_document(request, "perfetto");
  options.from_start = request.from_start;
  options.all_remedies = request.remedies || request.failure_remedies;
  return options;
}

/// What shows one run from near makes no sense of several, which is said on standard error.
bool takes_one_run(const RunRequest& request, const Plan& plan) {
  const char* const option = single_run_option(request);
  if (!option) return true;
  if (!plan.kept_failures.empty()) {
    print_error("{} needs a single run; for this reproducer, add --seed {}", option,
                plan.kept_failures.front().reproduces.seed);
    return false;
  }
  if (plan.runs > 1) print_error("{} needs one scenario and one seed, but {} runs are planned", option, plan.runs);
  return plan.runs <= 1;
}

/// Of the runs of other scenarios the suite chooses.
void keep_own_part(const Shard& shard, std::vector<harness::Scenario>& kept_failures) {
  uint32_t number = 0;
  std::erase_if(kept_failures, [&](const harness::Scenario&) { return number++ % shard.count != shard.index - 1; });
}

/// The search for a remedy can take as long again as the usual failures themselves.
void print_early_verdicts(const harness::SuiteResult& suite) {
  constexpr Duration kNoticeableWait = 2_s;
  if (suite.wall_time < kNoticeableWait) return;
  for (const reports::FailureTable& table : reports::failure_tables(suite))
    if (table.decision.obstacle == reports::UsualDecision::Obstacle::kRemediesNotTried)
      fmt::print(stderr, "{}\nsearching for a remedy; Ctrl-C gives the report without one\n",
                 reports::printable(reports::joined(reports::failure_sentences(suite, table), " ")));
}

/// Runs a plan, and then adds to its result pass by pass.
struct RunPasses {
  const RunRequest& request;
  const Plan& plan;
  const harness::SuiteResult* baseline;  ///< may be null
  const harness::RunOptions& run_options;
  harness::SuiteOptions options;
  RunWatcher& watcher;
  FailureFolder& failures;
  FailureShrinker& shrinker;
  RunFiles& files;
  harness::RunOne run_one = files.run_one(run_options);

  harness::SuiteResult suite = {};
  std::optional<reports::BaselineComparison> comparison = {};
  std::string reproducer_remark = {};
  bool all_written = true;
  bool search_interrupted = false;

  void run() {
    // Each pass decides whether it applies, and may rely on those before it.
    for (const auto pass : {
             &RunPasses::simulate,
             &RunPasses::check_worst_phases,
             &RunPasses::record_assumptions,
             &RunPasses::find_margins,
             &RunPasses::name_failures,
             &RunPasses::retry_reproducers,
             &RunPasses::finish_runs,
             &RunPasses::try_all_remedies,
             &RunPasses::shrink,
             &RunPasses::end_progress,
             &RunPasses::compare_with_baseline,
             &RunPasses::search_for_remedies,
         })
      (this->*pass)();
  }

  void simulate() {
    suite.settings = plan.settings;
    if (plan.scenarios.empty()) return;
    harness::SuiteOptions seeded = options;
    choose_default_seeds(request, plan.scenarios, baseline, seeded);
    options.seeds = seeded.seeds;
    suite = files.empty() ? harness::simulate_suite(plan.scenarios, seeded, run_options, watcher)
                          : harness::run_suite(plan.scenarios, seeded, run_one, watcher);
  }

  void check_worst_phases() { harness::check_worst_phases(plan.scenarios, options, suite); }

  void record_assumptions() { harness::record_assumptions(plan.scenarios, suite); }

  /// A suite, a shard or a gate runs often and unattended, so it gets margins only on request.
  void find_margins() {
    const bool single = plan.scenarios.size() == 1 && plan.kept_failures.empty() && !request.usual_failures &&
                        request.shard.count == 1 && request.baseline.empty();
    if (request.margins == Margins::kNone || (request.margins == Margins::kAuto && !single)) return;
    harness::MarginOptions margins{.confirm_large = request.margins == Margins::kConfirmed};
    if (margins.confirm_large)
      margins.announce = [](const harness::Scenario& scenario, uint32_t percent) {
        fmt::print(stderr, "simulating {} at {} % busy\n", reports::printable(scenario.name), percent);
      };
    harness::find_margins(plan.scenarios, options, margins, suite);
  }

  void name_failures() { name_usual_failures(suite); }

  void retry_reproducers() {
    if (plan.kept_failures.empty() || suite.interrupted) return;
    suite = harness::joined(std::move(suite), harness::retry_failures(plan.kept_failures, options,
                                                                      {.build = build_identity()}, run_one, watcher));
  }

  void finish_runs() {
    suite.build = this_build();
    suite.date = date_of_run();
    all_written &= files.commit(suite.interrupted);
  }

  void try_all_remedies() {
    if (request.remedies) try_remedies(plan.scenarios, options, run_options, suite);
  }

  void shrink() {
    if (!request.shrink.wanted() || suite.interrupted) return;
    std::vector<harness::Scenario> scenarios = plan.scenarios;
    scenarios.insert(scenarios.end(), plan.kept_failures.begin(), plan.kept_failures.end());
    all_written &= shrinker.shrink_all(scenarios, suite);
  }

  void end_progress() {
    watcher.end();
    reproducer_remark = failures.told();
  }

  void compare_with_baseline() {
    if (baseline != nullptr || wants_document(request, "json")) record_gated_settings(plan.scenarios, suite);
    if (baseline != nullptr) comparison = compare_and_try(*baseline, suite, options, request.noise_floor);
  }

  void search_for_remedies() {
    const bool was_complete = !suite.interrupted;
    const bool wanted = !request.remedies && request.failure_remedies;
    if (was_complete && !comparison && request.failure_remedies) print_early_verdicts(suite);
    if (wanted && !comparison) try_remedies_for_headroom(plan.scenarios, options, run_options, suite);
    // The remedy for a regression is to undo it.
    if (wanted && (!comparison || comparison->regressed == 0))
      try_remedies_of_failures(plan.scenarios, options, run_options, suite);
    if (!comparison) try_usual_changes(request, plan.scenarios, options, run_options, suite);
    // An interrupted search for a remedy leaves the verdict as it was.
    search_interrupted = was_complete && !comparison && std::exchange(suite.interrupted, false);
  }
};

}  // namespace

int run_scenarios(const RunRequest& request) {
  const volatile std::sig_atomic_t* const stop = watch_for_interruption();
  std::optional<Duration> timeout;
  if (!request.timeout.empty())
    if (const auto read = parse_option(request.timeout, timeout.emplace()); !read)
      return usage_failure("--timeout: {}", read.error().message);
  const Result<std::optional<harness::SuiteResult>> baseline = read_baseline(request);
  if (!baseline) return usage_failure("{}", baseline.error().message);
  const harness::SuiteResult* const earlier = *baseline ? &**baseline : nullptr;
  Plan plan = make_plan(request, request, earlier);
  if (plan.exit_code != kHeld) return plan.exit_code;
  keep_own_part(request.shard, plan.kept_failures);
  if (!takes_one_run(request, plan)) return kUsageError;
  if (!ranges::all_of(plan.scenarios, fits_in_memory)) return kUsageError;
  print_warnings(request, plan);
  if (earlier != nullptr)
    if (const std::optional<int> code = review_edits(request, *earlier, plan)) return *code;
  const bool alone = plan.runs == 1 && plan.kept_failures.empty();
  if (plan.chosen_seeds.empty() && !plan.scenarios.empty() && request.seeds_given) print_seeds(request.seeds);

  reports::TerminalOptions terminal_options = terminal_options_of(request);
  terminal_options.place_of = [&](const harness::RunResult& run, const faults::Finding& finding) {
    return place_of_finding(run.path, finding, plan.settings);
  };
  const harness::RunOptions run_options = run_options_of(request);
  FailureShrinker shrinker(request, run_options, stop);
  if (const std::string complaint = shrinker.understand(); !complaint.empty())
    return usage_failure("--shrink: {}", complaint);
  RunWatcher watcher(request, terminal_options);
  if (alone) watcher.name_no_failures();
  FailureFolder failures(request.failures, plan.settings);
  harness::SuiteOptions options = suite_options(request, run_options);
  options.settings = plan.settings;
  options.watchdog = timeout;
  options.chosen_seeds = plan.chosen_seeds;
  options.stop = stop;
  const std::unique_ptr<harness::RunCache> cache = default_run_cache(request);
  options.cache = cache.get();
  options.progress = [&](const harness::RunnerProgress& progress) { watcher.tick(progress); };
  options.keep_failure = [&](const harness::Scenario& scenario, const harness::RunResult& result) {
    watcher.clear();
    return failures.keep(scenario, result);
  };
  RunFiles run_files(request);
  RunPasses passes{request, plan, earlier, run_options, std::move(options), watcher, failures, shrinker, run_files};
  passes.run();

  terminal_options.remark = alone ? "" : passes.reproducer_remark;
  print_cache_hits(request, cache.get());
  const reports::Contents contents{passes.suite, passes.comparison ? &*passes.comparison : nullptr};
  const reports::ShownContents shown(contents);
  say(reports::render_suite(shown.get(), terminal_options), columns(request));
  const bool told = request.format != OutputFormat::kGithub || tell_github(contents);
  const bool written = write_documents(request, contents) && told && passes.all_written && failures.all_written();
  return harness::exit_code(reports::exit_facts(contents) |
                            harness::ExitFacts{.interrupted = passes.search_interrupted, .own_failure = !written});
}

}  // namespace wavetank::cli
