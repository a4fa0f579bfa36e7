// `wavetank compare`: runs one scenario under several systems or settings, with the same seeds.
#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <memory>
#include <numeric>
#include <optional>

#include "base/escape.h"
#include "base/ranges.h"
#include "cli/common/build.h"
#include "cli/common/commands.h"
#include "cli/common/files.h"
#include "cli/common/interruption.h"
#include "cli/common/observed_restarts.h"
#include "cli/common/options.h"
#include "cli/common/output.h"
#include "cli/common/result_cache.h"
#include "cli/common/run_one.h"
#include "cli/common/run_warnings.h"
#include "cli/common/run_watcher.h"
#include "cli/program/commands.h"
#include "cli/program/compared_systems.h"
#include "cli/program/variant_runs.h"
#include "harness/reader/real_section.h"
#include "harness/reader/scale_extension.h"
#include "reports/answers/compare_document.h"
#include "reports/compare/compare.h"
#include "reports/compare/compare_choice.h"
#include "reports/document/render.h"
#include "reports/page/page.h"
#include "reports/text/words.h"
#include "tuning/parameter.h"

namespace wavetank::cli {
namespace {

constexpr uint64_t kDefaultComparedSeeds = 10;
/// Above this estimated CPU time of a run, a variant gets only as many of the default seeds as the answer needs.
constexpr double kCostlyRunSeconds = 2;

struct CompareRequest : ScenarioOptions, SeedOptions, ProcessOptions, ViewOptions {
  std::string systems;
  std::vector<std::string> vary;
  std::string json;
  std::string html;
};

void add_compare_options(CLI::App& compare, CompareRequest& request, OptionTexts& texts) {
  add_required_paths(compare, "PATH", request.paths, "A scenario file, or the name of a catalogue scenario");
  add_text(compare, "--systems", request.systems, "A,B",
           "Stream systems to run the job on: all, or some of " + reports::in_prose(compared_names(), SIZE_MAX));
  add_repeatable(compare, "--vary", request.vary, "KEY=A,B",
                 "A scenario key and its values; repeat it to try every combination");
  add_text(compare, "--seeds", texts.seeds, "N|A..B",
           "Run with seeds 1 to N, or with a range of seeds (default: 10; 3 to 10 for a large job)");
  add_jobs(compare, request.jobs, "Number of parallel runs (default: one per CPU)");
  add_output(compare, "--json", request.json, "Write the comparison as JSON");
  add_output(compare, "--html", request.html, "Write the comparison as an HTML page with charts");
  add_settings(compare, request.settings);
  add_cache_option(compare, request);
  compare.add_flag("-v,--verbose", request.verbose, "Show all figures, and the settings and caveats of each variant");
  compare.footer(
      "Examples:\n"
      "  wavetank compare job.yaml --systems flink,kafka-streams\n"
      "  wavetank compare smoke --vary engine.checkpoint.interval=1s,10s\n"
      "  wavetank compare job.yaml --vary engine.profile=flink-2,wavetank --seeds 30 --html compare.html\n"
      "\n"
      "The exit code is that of `run` over all variants: 0 only if each of them passes.");
}

/// Every combination of the values, as settings.
Result<std::vector<std::vector<std::string>>> varied_settings(const std::vector<std::string>& vary, size_t systems) {
  std::vector<std::vector<std::string>> combinations{{}};
  std::vector<std::string> keys;
  for (const std::string& text : vary) {
    const Result<tuning::ParameterRange> range = tuning::parse_parameter(text);
    if (!range) return make_error(ErrorCode::kInvalid, "--vary: " + range.error().message);
    const std::string& key = range->parameter.key;
    if (ranges::count(keys, key) != 0)
      return make_error(ErrorCode::kInvalid, "--vary: " + key + " is given twice; list all its values at once");
    keys.push_back(key);
    for (const std::vector<std::string>& before : std::exchange(combinations, {}))
      for (const std::string& value : range->values)
        combinations.emplace_back(before).push_back(fmt::format("{}={}", key, value));
    if (combinations.size() * systems > reports::kMostVariants)
      return make_error(ErrorCode::kInvalid, fmt::format("more than {} combinations; `tune` searches larger ranges",
                                                         reports::kMostVariants));
  }
  if (combinations.size() * systems < 2)
    return make_error(ErrorCode::kInvalid, "give at least two values, as in --systems A,B or --vary KEY=A,B");
  return combinations;
}

/// Prints what is wrong. `label` names the variant, if the settings are those of one.
std::optional<harness::Scenario> read_variant(const CompareRequest& request, const std::vector<std::string>& settings,
                                              const std::vector<std::string>& label, bool first) {
  LoadedScenarios loaded = load_scenarios(request.paths, settings);
  if (first) print_notes(loaded);
  if (!first) loaded.warnings.clear();
  if (!label.empty() && (!loaded.problems.empty() || !loaded.warnings.empty()))
    print_error("with {}:", escape::terminal(fmt::format("{}", fmt::join(label, " "))));
  if (complain(loaded)) return std::nullopt;
  if (loaded.scenarios.size() == 1) {
    if (!fit_observed_restart(request, loaded.scenarios.front())) return std::nullopt;
    if (first) print_restart_fit(loaded.scenarios.front());
    return std::move(loaded.scenarios.front());
  }
  print_error("compare takes exactly one scenario, but {} were given", loaded.scenarios.size());
  return std::nullopt;
}

/// Without `--systems`, one entry that changes nothing. Prints what is wrong.
std::optional<std::vector<ComparedSystem>> plan_systems(const CompareRequest& request) {
  if (request.systems.empty()) return std::vector<ComparedSystem>(1);
  const std::optional<harness::Scenario> scenario = read_variant(request, request.settings, {}, true);
  if (!scenario) return std::nullopt;
  const auto systems = compared_systems(request.systems, *scenario, request.settings);
  if (!systems) {
    print_error("--systems: {}", escape::terminal(systems.error().message));
    return std::nullopt;
  }
  if (complain({.problems = unportable_faults(*scenario, *systems)})) return std::nullopt;
  return *systems;
}

/// Reads all variants before any of them runs. Prints what is wrong.
std::optional<std::vector<PlannedVariant>> plan_variants(const CompareRequest& request) {
  const auto systems = plan_systems(request);
  if (!systems) return std::nullopt;
  const auto combinations = varied_settings(request.vary, systems->size());
  if (!combinations) {
    print_error("{}", escape::terminal(combinations.error().message));
    return std::nullopt;
  }
  std::vector<PlannedVariant> planned;
  for (const ComparedSystem& system : *systems)
    for (std::vector<std::string> varied : *combinations) {
      std::vector<std::string> settings = request.settings;
      settings.insert(settings.end(), system.settings.begin(), system.settings.end());
      settings.insert(settings.end(), varied.begin(), varied.end());
      if (!system.name.empty()) varied.insert(varied.begin(), system.name);
      std::optional<harness::Scenario> scenario =
          read_variant(request, settings, varied, planned.empty() && request.systems.empty());
      if (scenario && !scenario->expect.violated.empty()) {
        // A variant that removes the violation is what the comparison looks for, not a failure.
        scenario->expect.violated.clear();
        settings.emplace_back("expect.violated=[]");
      }
      if (!scenario && request.systems == "all") {
        print_error("leaving out {}", system.name);
        continue;
      }
      if (!scenario) return std::nullopt;
      planned.push_back({harness::without_env_values(varied), harness::without_env_values(settings),
                         std::move(*scenario), system.notes});
    }
  if (planned.empty() || !varies_something(planned)) return std::nullopt;
  return planned;
}

std::vector<uint64_t> seeds_up_to(uint64_t last) {
  std::vector<uint64_t> seeds(last);
  std::iota(seeds.begin(), seeds.end(), 1);
  return seeds;
}

/// Whether the latency without faults may have had a say in the choice.
bool rests_on_fault_free_runs(const reports::VariantChoice& choice) {
  using Choice = reports::VariantChoice;
  const auto is_late = [](const Choice::Difference& each) {
    return each.criterion >= Choice::Criterion::kFaultFreeLatencyP99;
  };
  return choice.kind == Choice::Kind::kTie || ranges::any_of(choice.reasons, is_late) ||
         (choice.trade_off && is_late(*choice.trade_off));
}

/// Runs the variants. After an interruption, the last of them is the one that was interrupted.
class VariantRunner {
 public:
  VariantRunner(const std::vector<PlannedVariant>& planned, harness::SuiteOptions options, bool prints_steps)
      : planned_(planned), options_(std::move(options)), prints_steps_(prints_steps) {}

  void run_all(const std::vector<uint64_t>& seeds) { start(seeds, seeds); }

  void run_until_decided() {
    start({1}, seeds_up_to(reports::kSeedsForInterval));
    for (const uint64_t last : {uint64_t{6}, kDefaultComparedSeeds}) {
      const bool is_open = reports::more_seeds_could_separate(table());
      for (size_t i = 0; i < variants_.size() && !variants_.back().interrupted(); ++i)
        if (is_open || needs_further_seeds(planned_[i], variants_[i])) step(i, seeds_up_to(last), add_runs_with_faults);
    }
    if (!rests_on_fault_free_runs(reports::choice_of(table()))) return;
    for (size_t i = 0; i < variants_.size(); ++i) step(i, seeds_up_to(reports::kSeedsForInterval), add_fault_free_runs);
  }

  std::vector<reports::VariantRuns> finish() {
    for (size_t i = 0; i < variants_.size(); ++i) step(i, {}, check_other_phases);
    return std::move(variants_);
  }

 private:
  reports::VariantTable table() const { return reports::tabulate(variants_, planned_.size()); }
  std::string title_of(size_t i) const { return fmt::format("variant {} of {}", i + 1, planned_.size()); }

  void start(const std::vector<uint64_t>& fault_free_seeds, const std::vector<uint64_t>& seeds) {
    for (size_t i = 0; i < planned_.size() && (i == 0 || !variants_.back().interrupted()); ++i) {
      if (prints_steps_) fmt::print(stderr, "running {}\n", title_of(i));
      variants_.push_back(variant_without_runs(planned_[i]));
      step(i, fault_free_seeds, add_fault_free_runs);
      step(i, seeds, add_runs_with_faults);
    }
  }

  void step(size_t i, std::vector<uint64_t> seeds, decltype(add_runs_with_faults)* add) {
    options_.title = title_of(i);
    options_.seeds = std::move(seeds);
    options_.settings = planned_[i].settings;
    add(planned_[i], options_, variants_[i]);
    if (variants_[i].interrupted()) variants_.resize(i + 1);
  }

  const std::vector<PlannedVariant>& planned_;
  harness::SuiteOptions options_;
  bool prints_steps_;
  std::vector<reports::VariantRuns> variants_;
};

std::vector<reports::VariantRuns> run_variants(const std::vector<PlannedVariant>& planned,
                                               harness::SuiteOptions options, const CompareRequest& request) {
  const std::unique_ptr<harness::RunCache> cache = default_run_cache(request);
  const reports::TerminalOptions view = terminal_options_of(request);
  RunWatcher watcher(request, view);
  options.cache = cache.get();
  options.progress = [&](const harness::RunnerProgress& progress) { watcher.tick(progress); };
  const auto is_costly = [](const PlannedVariant& variant) {
    return harness::run_cost_of(variant.scenario).cpu_seconds > kCostlyRunSeconds;
  };
  VariantRunner runner(planned, std::move(options), !terminal(STDERR_FILENO, request));
  if (!request.seeds_given && ranges::any_of(planned, is_costly))
    runner.run_until_decided();
  else
    runner.run_all(request.seeds_given ? request.seeds : seeds_up_to(kDefaultComparedSeeds));
  std::vector<reports::VariantRuns> variants = runner.finish();
  print_cache_hits(request, cache.get());
  return variants;
}

int compare_variants(const CompareRequest& request) {
  const harness::SuiteOptions options{.jobs = request.jobs == 0 ? processors() : request.jobs,
                                      .stop = watch_for_interruption()};
  if (request.seeds_given && request.seeds.empty()) {
    print_error("nothing to run; no seeds were selected");
    return kNothingRan;
  }
  std::optional<std::vector<PlannedVariant>> planned = plan_variants(request);
  if (!planned) return kUsageError;
  if (!ranges::all_of(*planned, fits_in_memory, &PlannedVariant::scenario)) return kUsageError;

  const std::vector<reports::VariantRuns> variants = run_variants(*planned, options, request);
  const reports::VariantTable table = reports::tabulate(variants, planned->size());
  // The files come first, because a closed pipe ends the program.
  const bool json = request.json.empty() || write_or_complain(request.json, to_text(reports::json_document(table)));
  const bool html = request.html.empty() || write_or_complain(request.html, reports::html_page(table, version_line()));
  const reports::TerminalOptions view = terminal_options_of(request);
  say(reports::doc::to_terminal(reports::variants_document(table).blocks, {view.color, view.verbose, view.width()}));
  return harness::exit_code(reports::exit_facts(variants) | harness::ExitFacts{.own_failure = !json || !html});
}

void describe_compare(CLI::App& compare, Parser& parser) {
  const auto understand = [](const OptionTexts& texts, CompareRequest& request) {
    return understand_seeds(texts, request);
  };
  add_compare_options(compare, bind_request<CompareRequest>(compare, parser, compare_variants, understand),
                      parser.texts);
}

}  // namespace

ExtraCommand compare_command() {
  return {.name = "compare",
          .summary = "Run one scenario under several systems or settings and compare the results",
          .after = "tune",
          .describe = describe_compare};
}

}  // namespace wavetank::cli
