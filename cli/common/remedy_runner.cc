// A trial is the run that the remedy's `--set` options give, so a user can repeat it.
#include "cli/common/remedy_runner.h"

#include <algorithm>
#include <numeric>
#include <tuple>
#include <utility>

#include "base/ranges.h"
#include "harness/fold_extension.h"
#include "harness/reader/read_again.h"
#include "harness/reader/scale_extension.h"
#include "harness/remedies.h"
#include "harness/run/aimed_crash.h"
#include "harness/run/caveats.h"
#include "harness/run/phased_faults.h"
#include "harness/suite/limited_times.h"
#include "harness/suite/seed_plan.h"
#include "harness/suite/standard.h"
#include "harness/suite/subject.h"
#include "harness/suite/what_if.h"
#include "harness/time_limits.h"
#include "reports/text/drops.h"
#include "reports/text/run_text.h"
#include "reports/text/words.h"

namespace wavetank::cli {
namespace {

using harness::LimitedTime;
using harness::Remedy;
using harness::RemedyFigures;
using harness::RunResult;
using harness::Scenario;

/// A folded job whose times differ by a larger factor waits for something else than the whole one.
constexpr double kAlikeFactor = 1.4;
constexpr double kCheapTrialSeconds = 2;

RemedyFigures remedy_figures(const RunResult& run) {
  const Accounting accounting = reports::accounting_of(run);
  RemedyFigures figures{.lost = accounting.lost,
                        .duplicated = std::max(accounting.started_twice, reports::duplicates_of(run)),
                        .late = accounting.late,
                        .machines = run.counts.machines,
                        .violated = harness::violated_by(run)};
  // No trial is excused, so the run that it is compared with is not either.
  for (const Finding& finding : run.findings)
    if (harness::is_excused(finding)) figures.violated.push_back(finding.invariant);
  for (const faults::Recovery& episode : run.episodes) {
    figures.recovery_time = std::max(figures.recovery_time.value_or(0_s), episode.total());
    figures.recovered &= !episode.censored;
  }
  if (run.consumer && run.consumer->latency.results > 0) {
    figures.output_gap = run.consumer->longest_gap.length;
    figures.latency_p99 = run.consumer->latency.p99;
  }
  return figures;
}

size_t idle_faults(const RunResult& run) {
  return static_cast<size_t>(ranges::count(run.ledger, true, &faults::LedgerEntry::idle));
}

double ratio_of_times(Duration one, Duration other) {
  return static_cast<double>(one.ns) / static_cast<double>(std::max<int64_t>(other.ns, 1));
}

/// `time` of a folded run, as the whole job would have it.
Duration unfolded(Duration time, Duration whole, Duration folded) {
  if (whole == 0_s || folded == 0_s) return time;
  return Duration{static_cast<int64_t>(static_cast<double>(time.ns) * ratio_of_times(whole, folded))};
}

std::vector<LimitedTime> unfolded_times(const RemedySubject& subject, const RunResult& folded, const RunResult& run) {
  const std::vector<LimitedTime> of_whole = harness::limited_times(subject.result, subject.run);
  const std::vector<LimitedTime> of_folded = harness::limited_times(subject.result, folded);
  std::vector<LimitedTime> times = harness::limited_times(subject.result, run);
  for (size_t i = 0; i < std::min({times.size(), of_whole.size(), of_folded.size()}); ++i)
    times[i].measured = unfolded(times[i].measured, of_whole[i].measured, of_folded[i].measured);
  return times;
}

void add_violation(std::string_view check, RemedyFigures& figures) {
  if (ranges::count(figures.violated, check) == 0) figures.violated.emplace_back(check);
}

std::string_view check_of_limit(const LimitedTime& time) {
  return time.limits_recovery() ? "recovery-time" : time.key == "output_gap" ? "output-gap" : "latency";
}

bool breaks_quantile_limit(const harness::ScenarioResult& result) {
  return ranges::count(result.limits, harness::LimitVerdict::Kind::kViolated, &harness::LimitVerdict::verdict) != 0;
}

/// A hazard fails a scenario whose runs pass, so a trial counts it as a violated check.
void add_hazards(const harness::Subject& subject, RemedyFigures& figures) {
  for (const harness::Hazard& hazard : subject.named_hazards)
    if (hazard.triggered && !hazard.accepted && !hazard.assumed) add_violation(hazard.name, figures);
}

bool is_phase_run_of(const harness::ScenarioResult& result, const RunResult& run) {
  return ranges::any_of(result.phase_runs, [&](const RunResult& each) { return &each == &run; });
}

harness::ReadResult read_own_text(const Scenario& scenario, const std::vector<std::string>& settings) {
  std::vector<std::string> all = scenario.overrides;
  all.insert(all.end(), settings.begin(), settings.end());
  return harness::read_again(scenario, scenario.text, all);
}

/// A usual failure is derived anew, because a setting such as a timeout can decide how long its fault lasts.
harness::ReadResult read_with(const Scenario& scenario, const std::vector<std::string>& settings) {
  const auto changes_fault = [](const std::string& setting) { return setting.starts_with("faults."); };
  if (scenario.usual_failure && (scenario.usual_failure->is_own() || ranges::none_of(settings, changes_fault))) {
    harness::ReadResult job = read_own_text(scenario, settings);
    if (!job.scenario) return job;
    for (Scenario& failure : harness::standard_of(*job.scenario))
      if (failure.name == scenario.name) return {std::move(failure), {}};
  }
  const std::string written = harness::write_scenario(scenario);
  if (const harness::ReadResult own = read_own_text(scenario, {});
      own.scenario && harness::write_scenario(*own.scenario) == written)
    return read_own_text(scenario, settings);
  // The command has changed the scenario since it was read.
  return harness::read_again(scenario, written, settings);
}

}  // namespace

RemedyRunner::RemedyRunner(RemedySubject subject, const harness::SuiteOptions& command, harness::RunOptions options)
    : subject_(std::move(subject)), command_(command), options_(std::move(options)), seed_(subject_.run.seed) {
  if (is_phase_run_of(subject_.result, subject_.run)) moved_ = subject_.run.phase;
  options_.all_remedies = true;
  // A trial must show that the violation is gone, and not that it is excused.
  options_.excuse_failures = false;
}

bool RemedyRunner::subject_fails() const {
  RemedyFigures figures{.violated = harness::violated_by(subject_.run, subject_.result.expected_violations)};
  add_hazards(subject_.result.subject, figures);
  return !figures.violated.empty() || breaks_quantile_limit(subject_.result);
}

bool RemedyRunner::has_cheap_trials() const {
  return harness::run_cost_of(for_trial(subject_.scenario)).cpu_seconds <= kCheapTrialSeconds;
}

Result<Scenario> RemedyRunner::changed_scenario(const std::vector<std::string>& settings) const {
  harness::ReadResult read = read_with(subject_.scenario, settings);
  if (!read.scenario)
    return make_error(ErrorCode::kInvalid, "the scenario is then invalid: " + read.problems.front().message);
  // A gain must not come from leaving out the crash that was added to the run.
  if (subject_.run.aimed) harness::add_aimed_crash(*subject_.run.aimed, *read.scenario);
  if (!read.scenario->usual_failure || read.scenario->usual_failure->is_own())
    read.scenario->load_after_recovery = subject_.scenario.load_after_recovery;
  return std::move(*read.scenario);
}

Scenario RemedyRunner::for_trial(Scenario scenario) const {
  if (moved_) harness::move_to_any_phase(*moved_, scenario);
  if (folded_)
    if (std::optional<Scenario> folded = harness::folded_job(scenario)) return std::move(*folded);
  return scenario;
}

void RemedyRunner::fold_if_alike() {
  const Shortfall whole = own_shortfall();
  if (whole.wrong_checks != 0 || whole.share <= 1 || subject_.run.aimed) return;
  std::optional<Scenario> folded = harness::folded_job(for_trial(subject_.scenario));
  if (!folded) return;
  harness::SuiteResult suite = harness::simulate(
      {.title = "the folded job", .variants = {std::move(*folded)}, .seeds = {{{seed_}}}, .run = options_}, command_);
  interrupted_ = suite.interrupted;
  if (interrupted_ || harness::has_no_result(suite.runs.front().outcome)) return;
  const Shortfall own = shortfall_of(suite.runs.front(), false);
  if (own.wrong_checks == 0 && std::max(own.share, whole.share) < kAlikeFactor * std::min(own.share, whole.share))
    folded_ = std::move(suite.runs.front());
}

Shortfall RemedyRunner::shortfall_of(const RunResult& run, bool folded) const {
  Shortfall shortfall;
  for (const std::string& check : harness::violated_by(run, subject_.result.expected_violations))
    if (!harness::is_time_limit(check)) ++shortfall.wrong_checks;
  for (const LimitedTime& time : folded ? unfolded_times(subject_, folded_.value(), run)
                                        : harness::all_limited_times(subject_.scenario, subject_.result, run)) {
    if (ratio_of_times(time.measured, time.limit) <= shortfall.share) continue;
    shortfall.share = ratio_of_times(time.measured, time.limit);
    shortfall.excess = time.measured - time.limit;
  }
  return shortfall;
}

RemedyFigures RemedyRunner::figures_of(const RunResult& run, bool folded) const {
  RemedyFigures figures = remedy_figures(run);
  if (!folded) return figures;
  const RemedyFigures of_whole = remedy_figures(subject_.run);
  const RemedyFigures of_folded = remedy_figures(folded_.value());
  for (const auto member : {&RemedyFigures::recovery_time, &RemedyFigures::output_gap, &RemedyFigures::latency_p99})
    if (std::optional<Duration>& time = figures.*member)
      time = unfolded(*time, (of_whole.*member).value_or(0_s), (of_folded.*member).value_or(0_s));
  figures.machines = 0;
  if (figures.recovered) std::erase_if(figures.violated, harness::is_time_limit);
  for (const LimitedTime& time : unfolded_times(subject_, folded_.value(), run))
    if (time.measured > time.limit) add_violation(check_of_limit(time), figures);
  return figures;
}

void RemedyRunner::record(const RunResult& after, bool folded, TriedChange& change) const {
  Remedy& remedy = change.remedy;
  harness::RemedyTrial& trial =
      remedy.trial.emplace(harness::RemedyTrial{.before = remedy_figures(subject_.run), .folded = folded});
  if (harness::has_no_result(after.outcome)) {
    trial.error = "the run ended without a result: " + reports::first_line(after.trouble);
    return;
  }
  if (idle_faults(after) > idle_faults(subject_.run)) {
    trial.error = "the fault then hits a worker without tasks; select its victim with owner-of(*)";
    return;
  }
  trial.after = figures_of(after, folded);
  // A violation that is expected or excused did not fail the scenario, so the remedy need not remove it.
  const std::vector<std::string> failed = harness::violated_by(subject_.run, subject_.result.expected_violations);
  for (const std::string& check : std::vector(trial.after.violated))
    if (ranges::count(failed, check) == 0 && std::erase(trial.before.violated, check) != 0)
      std::erase(trial.after.violated, check);
  if (breaks_quantile_limit(subject_.result)) add_violation("recovery-time", trial.before);
  change.shortfall = shortfall_of(after, folded);
  if (breaks_quantile_limit(subject_.result) && change.shortfall.share >= own_shortfall().share * 0.95)
    add_violation("recovery-time", trial.after);
  change.candidates = after.remedies;
  // Only a remedy for wrong behaviour answers for a hazard. The others are judged by their times, if there is a limit.
  if (remedy.shortens == Remedy::Figure::kNone || trial.before.violated.empty()) {
    add_hazards(subject_.result.subject, trial.before);
    if (const Result<Scenario> changed = changed_scenario(remedy.settings))
      add_hazards(harness::subject_of(*changed), trial.after);
  }
  // The simulation, and not the estimate, says which figure the remedy shortens.
  const Remedy::Figure deciding = harness::deciding_figure(subject_.run);
  for (const Remedy::Figure figure : {harness::other_figure(deciding), deciding})
    if (remedy.shortens != Remedy::Figure::kNone && harness::bears_on_failure(subject_.run, figure) &&
        harness::shortens_notably(trial, figure))
      remedy.shortens = figure;
  trial.gain = harness::saved_time(trial, remedy.shortens);
}

std::vector<TriedChange> RemedyRunner::try_changes(const std::vector<std::vector<Remedy>>& changes) {
  std::vector<TriedChange> tried;
  std::vector<size_t> simulated;
  harness::WhatIf what_if{.title = "remedies", .variants = {}, .seeds = {{{seed_}}}, .run = options_};
  for (const std::vector<Remedy>& parts : changes) {
    Remedy& remedy = tried.emplace_back(TriedChange{parts, harness::combination_of(parts)}).remedy;
    if (Result<Scenario> changed = changed_scenario(remedy.settings)) {
      simulated.push_back(tried.size() - 1);
      what_if.variants.push_back(for_trial(std::move(*changed)));
    } else {
      remedy.trial = {.before = remedy_figures(subject_.run), .error = changed.error().message};
    }
  }
  if (simulated.empty() || interrupted_) return interrupted_ ? std::vector<TriedChange>() : tried;
  const harness::SuiteResult suite = harness::simulate(what_if, command_);
  interrupted_ = suite.interrupted;
  if (interrupted_) return {};
  for (size_t i = 0; i < simulated.size(); ++i)
    record(suite.runs[i], what_if.variants[i].folded_weight != 0, tried[simulated[i]]);
  return tried;
}

void RemedyRunner::confirm(TriedChange& change) {
  change.confirmed = true;
  const harness::ScenarioResult& result = subject_.result;
  const bool has_other_runs = subject_.seeds.size() > 1 || (subject_.run.phase && own_shortfall().share > 0);
  Result<Scenario> changed = changed_scenario(change.remedy.settings);
  if ((!has_other_runs && !folded_) || !changed || interrupted_) return;
  harness::SeedPlan seeds =
      result.automatic_seeds ? harness::default_seeds(*changed) : harness::SeedPlan{subject_.seeds};
  const harness::WhatIf what_if{.title = "the best remedy",
                                .variants = {std::move(*changed)},
                                .seeds = {std::move(seeds)},
                                .run = options_,
                                .other_phases = true};
  record_worst(harness::simulate(what_if, command_), false, change);
}

void RemedyRunner::screen(TriedChange& change) {
  if (!folded_ && has_cheap_trials()) return confirm(change);
  change.confirmed = true;
  const Result<Scenario> changed = changed_scenario(change.remedy.settings);
  std::optional<Scenario> folded = folded_ && changed ? harness::folded_job(*changed) : std::nullopt;
  if (!folded || interrupted_) return;
  // The folded job's own distance from the limits does not say how many seeds the whole job will need.
  std::vector<uint64_t> seeds = subject_.seeds;
  if (subject_.result.automatic_seeds) {
    seeds.resize(harness::kMostUsualSeeds);
    std::iota(seeds.begin(), seeds.end(), 1);
  }
  const harness::WhatIf what_if{
      .title = "the best remedy", .variants = {std::move(*folded)}, .seeds = {{std::move(seeds)}}, .run = options_};
  record_worst(harness::simulate(what_if, command_), true, change);
}

void RemedyRunner::record_worst(const harness::SuiteResult& suite, bool folded, TriedChange& change) {
  interrupted_ = suite.interrupted;
  if (interrupted_) return;
  const harness::ScenarioResult& judged = suite.scenarios.front();
  std::vector<const RunResult*> runs;
  for (const RunResult& run : suite.runs) runs.push_back(&run);
  // At another phase, the scenario answers only for its guarantee and its limits.
  for (const RunResult& run : judged.phase_runs)
    if (judged.failed_over_suite || shortfall_of(run, false).wrong_checks == 0) runs.push_back(&run);
  const RunResult& worst = *std::ranges::max(runs, {}, [&](const RunResult* run) {
    const Shortfall shortfall = shortfall_of(*run, folded);
    return std::tuple(harness::has_no_result(run->outcome), shortfall.wrong_checks,
                      harness::is_failure(*run, subject_.result.expected_violations), shortfall.share,
                      run->seed == seed_);
  });
  record(worst, folded, change);
  harness::RemedyTrial& trial = change.remedy.trial.value();
  trial.runs = static_cast<uint32_t>(runs.size());
  if (breaks_quantile_limit(judged)) add_violation("recovery-time", trial.after);
  if (harness::fixes_failure(change.remedy) || !trial.error.empty()) return;
  seed_ = worst.seed;
  moved_ = is_phase_run_of(judged, worst) ? worst.phase : std::nullopt;
}

}  // namespace wavetank::cli
