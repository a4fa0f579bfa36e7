// Planning the candidates, running them, and stating the recommendation.
#include "program/tune_by_runs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <numeric>

#include "cli/commands.h"
#include "cli/output.h"
#include "env/escape.h"
#include "program/variant_runs.h"
#include "scenarios/suite/doubts.h"
#include "systems/pipeline/stream_system.h"
#include "systems/pipeline/tunable.h"
#include "tuning/parameter.h"
#include "tuning/plain_runs.h"

namespace wavetank::cli {
namespace {

constexpr uint64_t kCandidateSeeds = 5;
/// With 29 runs, their maximum bounds the 90th percentile with 95 % confidence.
constexpr uint64_t kConfirmationSeeds = 29;

struct TuningGoal {
  tuning::Expression objective;
  std::vector<tuning::Limit> limits;

  /// The first limit that `values` do not meet; "" if there is none.
  std::string missed_limit(const tuning::Values& values) const {
    for (const tuning::Limit& limit : limits)
      if (const double margin = limit.margin(values); std::isnan(margin) || margin <= 0) return limit.text();
    return {};
  }
};

Result<TuningGoal> read_goal(const tuning::TuneOptions& options, bool has_pause_model) {
  const auto unmeasured = [](const std::string& text) {
    return make_error(ErrorCode::kInvalid, fmt::format("'{}' has a metric that is not measured for this system; use {}",
                                                       text, fmt::join(tuning::plain_metric_names(), ", ")));
  };
  const auto objective =
      tuning::Expression::parse(options.objective.empty() ? std::string(tuning::kPlainObjective) : options.objective);
  if (!objective) return tl::unexpected(objective.error());
  if (!tuning::is_plain(*objective)) return unmeasured(objective->text());
  TuningGoal goal{*objective, {}};
  std::vector<std::string> texts = options.limits;
  const auto on_pauses = [](const std::string& text) {
    return text.find("pause_failovers_per_year") != std::string::npos;
  };
  if (has_pause_model && std::ranges::none_of(texts, on_pauses)) texts.emplace_back(tuning::kPauseLimit);
  for (const std::string& text : texts) {
    const auto limit = tuning::Limit::parse(text);
    if (!limit) return tl::unexpected(limit.error());
    if (!tuning::is_plain(limit->smaller()) || !tuning::is_plain(limit->larger())) return unmeasured(text);
    goal.limits.push_back(*limit);
  }
  return goal;
}

/// Reads each combination of values. One that is invalid is printed and left out.
std::vector<PlannedVariant> read_candidates(const Request& request, const std::vector<tuning::ParameterRange>& ranges,
                                            const std::vector<std::string>& added) {
  std::vector<PlannedVariant> candidates;
  for (const std::vector<size_t>& choice : tuning::combinations(ranges, reports::kMostVariants)) {
    PlannedVariant candidate{{}, request.settings, {}};
    for (size_t i = 0; i < choice.size(); ++i)
      candidate.varied.push_back(fmt::format("{}={}", ranges[i].parameter.key, ranges[i].values[choice[i]]));
    candidate.settings.insert(candidate.settings.end(), added.begin(), added.end());
    candidate.settings.insert(candidate.settings.end(), candidate.varied.begin(), candidate.varied.end());
    LoadedScenarios loaded = load_scenarios(request.paths, candidate.settings);
    if (loaded.scenarios.empty()) {
      if (added.empty())
        print_error("leaving out {}: {}", escape::terminal(fmt::format("{}", fmt::join(candidate.varied, " "))),
                    escape::terminal(loaded.problems.front().message));
      continue;
    }
    candidate.scenario = std::move(loaded.scenarios.front());
    candidates.push_back(std::move(candidate));
  }
  return candidates;
}

/// The settings that make all candidates comparable: no limits from `expect`, a failure if the scenario has none, and
/// enough input for the slowest candidate to recover.
std::vector<std::string> experiment_settings(const scenarios::Scenario& scenario,
                                             const std::vector<PlannedVariant>& candidates) {
  Duration slowest;
  for (const PlannedVariant& candidate : candidates) {
    const auto& system = dynamic_cast<const pipeline::StreamSystem&>(*candidate.scenario.system.get());
    const auto* const tunable = dynamic_cast<const pipeline::TunableSystem*>(&system);
    slowest = std::max(slowest, system.commit_interval() + (tunable != nullptr ? tunable->failure_detection().timeout
                                                                               : system.hints().timeout));
  }
  std::vector<std::string> settings{"expect={}"};
  const pipeline::WorkloadSpec& workload = pipeline::workload_of(scenario);
  Time last = Time{} + 20_s;
  for (const faults::Fault& fault : scenario.faults.faults)
    last = std::max(last, Time{} + fault.trigger.at + fault.lasting.value_or(0_s));
  if (scenario.faults.faults.empty())
    settings.push_back(fmt::format("faults=[{{id: failure, at: 20s, kill: any 1 of workers, restart_after: {}}}]",
                                   format_option(scenario.failures.restart_after)));
  const Duration needed = (last - Time{}) + slowest * 2 + 30_s;
  if (workload.file.empty() && workload.duration < needed)
    settings.push_back("workload.duration=" + format_option(needed));
  return settings;
}

std::vector<uint64_t> seeds_from(uint64_t first, uint64_t count) {
  std::vector<uint64_t> seeds(count);
  std::iota(seeds.begin(), seeds.end(), first);
  return seeds;
}

class RunTuner {
 public:
  RunTuner(const Request& request, const tuning::TuneOptions& options, TuningGoal goal,
           std::vector<PlannedVariant> candidates)
      : request_(request), options_(options), goal_(std::move(goal)), candidates_(std::move(candidates)) {}

  void run_candidates() {
    const auto began = std::chrono::steady_clock::now();
    const uint64_t seeds = options_.most_runs == 0
                               ? kCandidateSeeds
                               : std::max<uint64_t>(options_.most_runs / (2 * candidates_.size()), 1);
    const scenarios::SuiteOptions suite = variant_options(request_, seeds_from(options_.seed, seeds));
    for (const PlannedVariant& candidate : candidates_) {
      if (!runs_.empty() && options_.most_runs == 0 &&
          std::chrono::steady_clock::now() - began > std::chrono::nanoseconds(options_.budget.ns))
        break;
      fmt::print(stderr, "running candidate {} of {}\n", runs_.size() + 1, candidates_.size());
      runs_.push_back(run_variant(candidate, suite, scenarios::FaultFreeExtent::kUntilRecovered));
      if (runs_.back().interrupted()) break;
    }
  }

  /// Fills in the table's recommendation, and returns the exit code.
  int recommend(reports::VariantTable& table) const {
    reports::VariantRecommendation& advice = table.recommendation.emplace();
    advice.objective = goal_.objective.text();
    for (const tuning::Limit& limit : goal_.limits) advice.limits.push_back(limit.text());
    std::vector<tuning::PlainCandidate> measured;
    for (size_t i = 0; i < runs_.size(); ++i) {
      if (runs_[i].interrupted()) {
        advice.candidates.push_back({std::nan(""), "interrupted"});
        break;
      }
      const tuning::Values values =
          tuning::plain_metrics(candidates_[i].scenario, runs_[i].with_faults, runs_[i].fault_free);
      const std::string obstacle = obstacle_of(runs_[i], values);
      measured.push_back({goal_.objective.evaluate(values), traffic_of(runs_[i]), obstacle.empty()});
      advice.candidates.push_back({measured.back().objective, obstacle});
    }
    const bool complete = runs_.size() == candidates_.size();
    if (!complete && !table.interrupted)
      advice.sentences.push_back(
          fmt::format("The budget ended after {} of {} candidates; raise --budget.", runs_.size(), candidates_.size()));
    advice.chosen = tuning::choose_candidate(measured);
    if (!advice.chosen) {
      advice.sentences.emplace_back("No candidate can be recommended.");
      return kDifferent;
    }
    const int code = table.interrupted ? kInterrupted : confirm(candidates_[*advice.chosen], advice);
    table.interrupted = code == kInterrupted;
    if (table.interrupted)
      advice.sentences.emplace_back("This is the best candidate so far. It was not confirmed with other seeds.");
    return code == kHeld && !complete ? kInconclusive : code;
  }

  const std::vector<reports::VariantRuns>& runs() const { return runs_; }

 private:
  static double traffic_of(const reports::VariantRuns& runs) {
    double bytes = 0;
    for (const scenarios::RunResult& run : runs.fault_free.runs) bytes += static_cast<double>(run.counts.message_bytes);
    return bytes;
  }

  std::string obstacle_of(const reports::VariantRuns& runs, const tuning::Values& values) const {
    // The recommendation lists the differences from the real system that its runs reached.
    if (!scenarios::passes_except_for_differences(runs.with_faults.scenarios.front())) return "its runs did not pass";
    if (const std::string missed = goal_.missed_limit(values); !missed.empty()) return "misses " + missed;
    return std::isfinite(goal_.objective.evaluate(values)) ? "" : "did not recover before the input ended";
  }

  int confirm(const PlannedVariant& chosen, reports::VariantRecommendation& advice) const {
    fmt::print(stderr, "confirming the recommendation\n");
    const uint64_t first = options_.seed + runs_.front().with_faults.runs.size();
    const scenarios::SuiteOptions suite = variant_options(request_, seeds_from(first, kConfirmationSeeds));
    const reports::VariantRuns runs = run_variant(chosen, suite, scenarios::FaultFreeExtent::kUntilRecovered);
    if (runs.interrupted()) return kInterrupted;
    const std::string obstacle =
        obstacle_of(runs, tuning::plain_metrics(chosen.scenario, runs.with_faults, runs.fault_free));
    advice.sentences.push_back(
        obstacle.empty() ? fmt::format("It passes and meets the limits with {} other seeds.", kConfirmationSeeds)
                         : fmt::format("Not confirmed with {} other seeds: {}.", kConfirmationSeeds, obstacle));
    if (const auto* const tunable = dynamic_cast<const pipeline::TunableSystem*>(chosen.scenario.system.get()))
      advice.configuration = tunable->real_configuration();
    return obstacle.empty() ? kHeld : kInconclusive;
  }

  const Request& request_;
  const tuning::TuneOptions& options_;
  TuningGoal goal_;
  std::vector<PlannedVariant> candidates_;
  std::vector<reports::VariantRuns> runs_;
};

Result<std::vector<tuning::ParameterRange>> read_ranges(const scenarios::Scenario& scenario,
                                                        std::vector<std::string> texts) {
  const auto* const tunable = dynamic_cast<const pipeline::TunableSystem*>(scenario.system.get());
  if (texts.empty() && tunable != nullptr) texts = tunable->tuning_parameters();
  if (texts.empty())
    return make_error(ErrorCode::kInvalid,
                      fmt::format("the system {} has no default parameters; name one with --param KEY=A,B",
                                  scenario.system.kind().name));
  std::vector<tuning::ParameterRange> ranges;
  for (const std::string& text : texts) {
    const auto range = tuning::parse_parameter(text);
    if (!range) return tl::unexpected(range.error());
    ranges.push_back(*range);
  }
  return ranges;
}

}  // namespace

int tune_by_runs(const Request& request, const scenarios::Scenario& scenario, const tuning::TuneOptions& options,
                 const std::string& json, const std::string& html) {
  if (dynamic_cast<const pipeline::StreamSystem*>(scenario.system.get()) == nullptr) {
    print_error("tune needs a stream job; compare the settings of {} with `wavetank compare --vary`",
                scenario.system.kind().name);
    return kUsageError;
  }
  const auto goal = read_goal(options, dynamic_cast<const pipeline::TunableSystem*>(scenario.system.get()) != nullptr);
  const auto ranges = read_ranges(scenario, options.parameters);
  if (!goal || !ranges) {
    print_error("{}", escape::terminal((goal ? ranges.error() : goal.error()).message));
    return kUsageError;
  }
  const std::vector<std::string> added = experiment_settings(scenario, read_candidates(request, *ranges, {}));
  std::vector<PlannedVariant> candidates = read_candidates(request, *ranges, added);
  if (candidates.empty() || !varies_something(candidates)) return kUsageError;

  const size_t planned = candidates.size();
  RunTuner tuner(request, options, *goal, std::move(candidates));
  tuner.run_candidates();
  reports::VariantTable table = reports::tabulate(tuner.runs(), planned);
  const int code = tuner.recommend(table);
  if (added.size() > 1)
    table.recommendation->sentences.push_back(
        fmt::format("All runs had {}.", fmt::join(added.begin() + 1, added.end(), " and ")));
  say(reports::render_recommendation(table, colors(request), columns(request)), 0);
  const bool written = write_variant_files(table, json, html);
  if (table.interrupted) return kInterrupted;
  return written ? code : kOwnFailure;
}

}  // namespace wavetank::cli
