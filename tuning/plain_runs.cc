// The metrics of plain runs, and the choice among candidates.
#include "tuning/plain_runs.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

#include "scenarios/text/roster.h"
#include "systems/pipeline/tunable.h"
#include "tuning/pauses.h"
#include "wavetank/system.h"

namespace wavetank::tuning {
namespace {

constexpr double kSecondsInYear = 365.25 * 86'400;
constexpr double kNeverEnded = std::numeric_limits<double>::infinity();
constexpr double kNotMeasured = std::numeric_limits<double>::quiet_NaN();
/// Objectives that differ by no more than this share are equally good.
constexpr double kEqualShare = 0.05;

constexpr std::string_view kPlainMetrics[] = {
    "recovery_time.mean", "recovery_time.p50",     "recovery_time.p90",         "recovery_time.max",
    "latency.p50",        "latency.p99",           "latency_with_failures.p99", "output_gap",
    "output_gap.mean",    "output_gap.fault_free", "pause_failovers_per_year"};

double plain_seconds(Duration length, bool censored) {
  return censored ? kNeverEnded : static_cast<double>(length.ns) / 1e9;
}

double plain_mean(const std::vector<double>& values) {
  return values.empty() ? kNotMeasured
                        : std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

double plain_quantile(const std::vector<double>& values, double share) {
  return values.empty() ? kNotMeasured : quantile(values, share);
}

/// One entry per run.
struct RunSamples {
  std::vector<double> recoveries, gaps, median_latencies, high_latencies;

  explicit RunSamples(const scenarios::SuiteResult& suite) {
    for (const scenarios::RunResult& run : suite.runs) {
      if (!run.consumer) continue;
      double longest = 0;
      for (const faults::Episode& episode : run.episodes)
        longest = std::max(longest, plain_seconds(episode.total(), episode.censored));
      recoveries.push_back(longest);
      const scenarios::OutputLatency& latency = run.consumer->latency;
      if (latency.results == 0) continue;
      gaps.push_back(plain_seconds(run.consumer->longest_gap.length, run.consumer->longest_gap.censored));
      median_latencies.push_back(plain_seconds(latency.p50, latency.p50_censored));
      high_latencies.push_back(plain_seconds(latency.p99, latency.p99_censored));
    }
  }
};

}  // namespace

std::span<const std::string_view> plain_metric_names() { return kPlainMetrics; }

Values plain_metrics(const scenarios::Scenario& scenario, const scenarios::SuiteResult& with_faults,
                     const scenarios::SuiteResult& fault_free) {
  const RunSamples failing(with_faults);
  const RunSamples calm(fault_free);
  Values values(metric_kinds().size(), kNotMeasured);
  const auto set = [&](std::string_view name, double value) { values.at(metric_place(name)) = value; };
  set("recovery_time.mean", plain_mean(failing.recoveries));
  set("recovery_time.p50", plain_quantile(failing.recoveries, 0.5));
  set("recovery_time.p90", plain_quantile(failing.recoveries, 0.9));
  set("recovery_time.max", plain_quantile(failing.recoveries, 1));
  set("latency.p50", plain_mean(calm.median_latencies));
  set("latency.p99", plain_mean(calm.high_latencies));
  set("latency_with_failures.p99", plain_mean(failing.high_latencies));
  set("output_gap", plain_quantile(failing.gaps, 1));
  set("output_gap.mean", plain_mean(failing.gaps));
  set("output_gap.fault_free", plain_quantile(calm.gaps, 1));
  if (const auto* const tunable = dynamic_cast<const pipeline::TunableSystem*>(scenario.system.get())) {
    const auto workers = static_cast<double>(scenarios::roster_of(scenario).nodes_of("worker").size());
    set("pause_failovers_per_year",
        pause_timeout_rate(scenario.failures.pauses, tunable->failure_detection()) * workers * kSecondsInYear);
  }
  return values;
}

bool is_plain(const Expression& formula) {
  Values values(metric_kinds().size(), kNotMeasured);
  for (const std::string_view name : kPlainMetrics) values.at(metric_place(name)) = 1;
  return !std::isnan(formula.evaluate(values));
}

std::optional<size_t> choose_candidate(const std::vector<PlainCandidate>& candidates) {
  double best = kNeverEnded;
  for (const PlainCandidate& candidate : candidates)
    if (candidate.eligible && std::isfinite(candidate.objective)) best = std::min(best, candidate.objective);
  std::optional<size_t> chosen;
  for (size_t i = 0; i < candidates.size(); ++i) {
    const PlainCandidate& candidate = candidates[i];
    const bool good = candidate.eligible && std::isfinite(candidate.objective) &&
                      candidate.objective <= best + std::abs(best) * kEqualShare;
    if (good && (!chosen || candidate.traffic < candidates[*chosen].traffic)) chosen = i;
  }
  return chosen;
}

}  // namespace wavetank::tuning
