// Plain runs, lengthened as far as needed and reduced to the figures that limits refer to.
#include "tuning/sizing/setup_runs.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "scenarios/run/run.h"
#include "tuning/sizing/setup_settings.h"
#include "tuning/trial.h"

namespace wavetank::tuning {
namespace {

constexpr Duration kJobStart = 5_s;
constexpr Duration kShortestObservation = 30_s;
/// State without a window, or with a very long one, is observed at the size that it has after this.
constexpr Duration kLongestFill = 10_min;
/// A lag that grows by less, as a share of the input, may be noise.
constexpr double kNotableGrowth = 0.02;

void set_input_length(scenarios::Scenario& scenario, Duration length) {
  change_workloads(scenario, [&](pipeline::WorkloadSpec& workload) { workload.duration = length; });
}

/// Why the run did not pass; "" if it did.
std::string run_trouble(const scenarios::RunResult& run) {
  if (run.outcome == scenarios::Outcome::kHeld) return {};
  for (const faults::Finding& finding : run.findings)
    if (finding.verdict == faults::Verdict::kViolated)
      return fmt::format("a run violates {}: {}", finding.invariant, finding.summary);
  return "a run fails: " + run.trouble.substr(0, run.trouble.find('\n'));
}

/// Compares the smallest lag in the two halves of [from, until), which the phase of checkpoints does not affect.
void observe_lag(const scenarios::RunResult& run, Time from, Time until, double rate, FaultFreeObservation& seen) {
  const Duration half = (until - from) / 2;
  int64_t least[2] = {INT64_MAX, INT64_MAX};
  int64_t count = 0;
  for (const scenarios::ProgressSample& sample : run.progress) {
    if (sample.at < from || sample.at >= until) continue;
    const int64_t lag = static_cast<int64_t>(sample.offered) - static_cast<int64_t>(sample.read);
    int64_t& of_half = least[sample.at < from + half ? 0 : 1];
    of_half = std::min(of_half, lag);
    seen.lag_max = std::max(seen.lag_max, lag);
    seen.lag_mean += lag;
    ++count;
  }
  seen.lag_mean /= std::max<int64_t>(count, 1);
  if (least[0] == INT64_MAX || least[1] == INT64_MAX) return;
  const double offered = rate * static_cast<double>(half.ns) / 1e9;
  const auto growth = static_cast<double>(least[1] - least[0]);
  // Sources read in batches, and a sparse input has few records.
  const double noise = kNotableGrowth * offered + 0.25 * rate + 2;
  if (growth > noise) seen.throughput_ppm = std::llround(1e6 * std::max(1 - growth / offered, 0.001));
}

/// False if fewer than two checkpoints completed in [from, until).
bool observe_checkpoints(const scenarios::RunResult& run, Time from, Time until, FaultFreeObservation& seen) {
  std::vector<int64_t> durations;
  for (const scenarios::CheckpointRow& row : run.chronicle.checkpoints) {
    if (row.status != scenarios::CheckpointStatus::kCompleted || row.triggered < from || row.triggered >= until)
      continue;
    durations.push_back(row.duration.ns);
    seen.snapshot_max_ns = std::max(seen.snapshot_max_ns, (row.sync.value_or(0_s) + row.async.value_or(0_s)).ns);
  }
  if (durations.empty()) return false;
  std::ranges::sort(durations);
  seen.checkpoint_p50_ns = durations[durations.size() / 2];
  seen.checkpoint_max_ns = durations.back();
  return durations.size() >= 2;
}

/// The recovery from the first failure; of a scenario's own faults, the longest one.
CycleObservation recovery_in(const scenarios::RunResult& run, bool longest) {
  CycleObservation seen;
  seen.trouble = run_trouble(run);
  if (run.consumer) {
    seen.output_gap_ns = run.consumer->longest_gap.length.ns;
    if (run.consumer->latency.results > 0) seen.latency.add(run.consumer->latency.p99);
  }
  if (run.episodes.empty()) return seen;
  const auto severity = [](const faults::Episode& one) { return std::pair(one.censored, one.total()); };
  const faults::Episode& episode =
      longest ? *std::ranges::max_element(run.episodes, {}, severity) : run.episodes.front();
  const faults::RecoveryPhases& phases = episode.phases;
  seen.failures = episode.faults.size();
  seen.censored = episode.censored;
  seen.recovery_ns = episode.total().ns;
  seen.detect_ns = phases.detect.ns;
  seen.restart_ns = (phases.elect + phases.restart + phases.wait_for_slots).ns;
  seen.restore_ns = phases.restore.ns;
  seen.replay_ns = phases.replay.ns;
  seen.catch_up_ns = phases.catch_up.ns;
  seen.outage_ns = seen.down_ns = seen.detect_ns + seen.restart_ns + seen.restore_ns;
  return seen;
}

/// The failure of a spare worker is no recovery, so such a run is repeated with a few other seeds.
scenarios::RunResult run_on_busy_workers(const scenarios::Scenario& scenario, uint64_t seed) {
  scenarios::RunResult result = scenarios::run(scenario, seed, {});
  for (uint64_t retry = 1; retry < 6 && !result.ledger.empty() && result.ledger.front().idle; ++retry)
    result = scenarios::run(scenario, seed + retry, {});
  return result;
}

/// The question's failures within `horizon` of the first one.
std::vector<faults::Fault> failures_within(CycleQuestion question, Duration horizon, uint32_t copies) {
  std::erase_if(question.failures, [&](const scenarios::PlannedFailure& failure) { return failure.after > horizon; });
  std::vector<faults::Fault> plan = faults_of(question);
  // Every copy triggers checkpoints of its own, and owner-of() selects from the first.
  if (copies > 1) plan.front().trigger.by = "copy-1";
  return plan;
}

}  // namespace

void change_workloads(scenarios::Scenario& scenario, const std::function<void(pipeline::WorkloadSpec&)>& change) {
  change(pipeline::workload_of(scenario));
  for (pipeline::SourceWorkload& own : pipeline::pipeline_of(scenario).source_workloads) change(own.workload);
}

Duration fill_time(const scenarios::Scenario& scenario) {
  uint64_t keys = pipeline::workload_of(scenario).keys.count;
  for (const pipeline::SourceWorkload& own : pipeline::pipeline_of(scenario).source_workloads)
    keys = std::max(keys, own.workload.keys.count);
  // After 3n records, 95 % of n uniform keys have occurred.
  const double seconds = std::min(3 * static_cast<double>(keys) / sustained_rate(scenario), 1e6);
  const Duration all_keys = std::min(Duration{std::llround(seconds * 1e9)}, kLongestFill);
  const Duration window = longest_window(scenario);
  if (window == 0_s) return kJobStart + std::min(all_keys, 1_min);
  return kJobStart + (has_long_window(scenario) ? std::min(all_keys, window) : window);
}

void scale_load(scenarios::Scenario& scenario, double factor) {
  change_workloads(scenario, [&](pipeline::WorkloadSpec& workload) {
    const auto per_hour = static_cast<uint64_t>(std::llround(static_cast<double>(workload.rate.per_hour) * factor));
    workload.rate.per_hour = std::max<uint64_t>(per_hour, 1);
  });
  pipeline::engine_of(scenario).weight.record *= static_cast<uint32_t>(std::max(std::ceil(factor / 4), 1.0));
}

FaultFreeObservation run_fault_free(const scenarios::Scenario& scenario, uint64_t seed, double phase, int64_t stretch) {
  const engine::CheckpointConfig& config = pipeline::engine_of(scenario).checkpoint;
  const Duration cycle = std::max(config.interval, config.min_pause);
  const Duration fill = fill_time(scenario);
  const Duration window = longest_window(scenario);
  const Duration first_end = fill + Duration{std::llround(phase * static_cast<double>(cycle.ns))};
  const double age =
      window == 0_s ? 0 : 1 - static_cast<double>(first_end.ns % window.ns) / static_cast<double>(window.ns);
  scenarios::Scenario calm = endless(scenario, 1, age);
  // The phase is chosen here, so that a few runs cover all phases evenly.
  pipeline::engine_of(calm).checkpoint.random_start = false;
  const Duration shortest = std::max(kShortestObservation, 3 * cycle) * stretch;
  for (Duration length = shortest;; length = length * 3) {
    set_input_length(calm, fill + length);
    const scenarios::RunResult result = scenarios::run(calm, seed, {});
    FaultFreeObservation seen;
    observe_lag(result, Time{} + fill, Time{} + fill + length, sustained_rate(calm), seen);
    const bool enough = observe_checkpoints(result, Time{} + fill, Time{} + fill + length, seen);
    const bool has_results = result.consumer && result.consumer->latency.results > 0;
    if (has_results) {
      seen.latency_p50_ns = result.consumer->latency.p50.ns;
      seen.latency_p99_ns = result.consumer->latency.p99.ns;
      seen.output_gap_ns = result.consumer->longest_gap.length.ns;
    }
    if (seen.throughput_ppm < 1'000'000) return seen;
    seen.trouble = run_trouble(result);
    if (!seen.trouble.empty() || (enough && has_results) || length > shortest * 8) return seen;
  }
}

CycleObservation run_with_failure(const scenarios::Scenario& scenario, uint64_t seed, const CycleQuestion& question,
                                  Duration expected) {
  const bool own_faults = question.failures.empty();
  scenarios::Scenario failing = own_faults ? scenario : endless(scenario, 1, question.window_phase);
  for (Duration horizon = std::min(expected, question.patience);; horizon = std::min(horizon * 2, question.patience)) {
    Duration length;
    if (own_faults) {
      for (const faults::Fault& fault : scenario.faults.faults) length = std::max(length, fault.trigger.at);
      length = std::max(length + horizon, pipeline::workload_of(scenario).duration);
    } else {
      failing.faults.faults = failures_within(question, horizon, setup_of(scenario).size.copies);
      const faults::Trigger& first = failing.faults.faults.front().trigger;
      length = kJobStart + question.cycle * static_cast<int64_t>(first.nth) + first.at + horizon;
    }
    set_input_length(failing, length);
    const scenarios::RunResult result = run_on_busy_workers(failing, seed);
    CycleObservation seen = recovery_in(result, own_faults);
    // A failure close to the end of the input may not even be detected.
    const auto in_time = [&](const faults::LedgerEntry& fault) { return fault.start <= Time{} + length - horizon / 2; };
    const bool injected = std::ranges::any_of(result.ledger, in_time);
    if (injected && std::ranges::all_of(result.ledger, &faults::LedgerEntry::idle))
      seen.trouble = "the faults hit only workers without tasks; select them with owner-of(*)";
    // A recovery that outlasts the horizon would have met further failures.
    const bool spared = seen.recovery_ns > horizon.ns && failing.faults.faults.size() < question.failures.size();
    if (!seen.trouble.empty() || (injected && !seen.censored && !spared)) return seen;
    if (horizon < question.patience) continue;
    if (!injected) seen.trouble = "no fault was injected while there was input";
    if (seen.censored && seen.failures <= 1)
      seen.trouble = fmt::format("the job has not recovered {} after a failure", for_people(question.patience));
    return seen;
  }
}

}  // namespace wavetank::tuning
