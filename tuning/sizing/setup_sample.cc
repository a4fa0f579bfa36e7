// From the runs of a setup to metrics, and from metrics to a score.
#include "tuning/sizing/setup_sample.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

#include "scenarios/text/roster.h"
#include "tuning/sizing/setup_settings.h"

namespace wavetank::tuning {
namespace {

constexpr std::string_view kSizingMetrics[] = {"latency.p50",
                                               "latency.p99",
                                               "output_gap.fault_free",
                                               "checkpoint_duration.p50",
                                               "checkpoint_duration.max",
                                               "pause_failovers_per_year",
                                               "recovery_time.mean",
                                               "recovery_time.p50",
                                               "recovery_time.p90",
                                               "recovery_time.p99",
                                               "recovery_time.max",
                                               "recovery.detect",
                                               "recovery.restart",
                                               "recovery.restore",
                                               "recovery.replay",
                                               "recovery.catch_up",
                                               "downtime",
                                               "output_gap",
                                               "output_gap.mean",
                                               "latency_with_failures.p99"};
/// The first so many of them need no failure.
constexpr size_t kFaultFreeMetrics = 6;

bool uses_only(const Limit& limit, std::span<const std::string_view> names) {
  Values values(metric_kinds().size(), std::nan(""));
  for (const std::string_view name : names) values.at(metric_place(name)) = 1;
  return !std::isnan(limit.margin(values));
}

/// One figure of several runs, in seconds. Negative ones were not measured.
class RunFigure {
 public:
  template <class Run>
  RunFigure(const std::vector<Run>& runs, int64_t Run::*nanoseconds) {
    for (const Run& run : runs) add(static_cast<double>(run.*nanoseconds) / 1e9);
  }
  RunFigure() = default;
  void add(double seconds) {
    if (seconds >= 0) seconds_.push_back(seconds);
  }
  double mean() const {
    const double sum = std::accumulate(seconds_.begin(), seconds_.end(), 0.0);
    return seconds_.empty() ? std::nan("") : sum / static_cast<double>(seconds_.size());
  }
  double at(double share) const { return seconds_.empty() ? std::nan("") : quantile(seconds_, share); }

 private:
  std::vector<double> seconds_;
};

void add_failure_metrics(const std::vector<CycleObservation>& failures, Values& values) {
  const auto set = [&](std::string_view name, double value) { values.at(metric_place(name)) = value; };
  const auto mean = [&](int64_t CycleObservation::*member) { return RunFigure(failures, member).mean(); };
  const RunFigure recovery(failures, &CycleObservation::recovery_ns);
  set("recovery_time.mean", recovery.mean());
  set("recovery_time.p50", recovery.at(0.5));
  set("recovery_time.p90", recovery.at(0.9));
  set("recovery_time.p99", recovery.at(0.99));
  set("recovery_time.max", recovery.at(1));
  set("recovery.detect", mean(&CycleObservation::detect_ns));
  set("recovery.restart", mean(&CycleObservation::restart_ns));
  set("recovery.restore", mean(&CycleObservation::restore_ns));
  set("recovery.replay", mean(&CycleObservation::replay_ns));
  set("recovery.catch_up", mean(&CycleObservation::catch_up_ns));
  set("downtime", mean(&CycleObservation::down_ns));
  set("output_gap.mean", mean(&CycleObservation::output_gap_ns));
  set("output_gap", RunFigure(failures, &CycleObservation::output_gap_ns).at(1));
  RunFigure latency;
  for (const CycleObservation& seen : failures) latency.add(quantile(seen.latency, 0.99));
  set("latency_with_failures.p99", latency.mean());
}

template <class Run>
std::string trouble_among(const std::vector<Run>& runs) {
  for (const Run& run : runs)
    if (!run.trouble.empty()) return run.trouble;
  return {};
}

/// Like Limit::excess(), but negative where the limit holds, and infinite where its metric was not measured.
double signed_excess(const Limit& limit, const Values& values) {
  const Expression& allowed = limit.smaller().constant() ? limit.smaller() : limit.larger();
  const double excess = -limit.margin(values) / std::max(std::abs(allowed.evaluate(values)), 1e-12);
  return std::isnan(excess) ? std::numeric_limits<double>::infinity() : excess;
}

}  // namespace

std::span<const std::string_view> sizing_metric_names() { return kSizingMetrics; }
bool is_sizing_limit(const Limit& limit) { return uses_only(limit, kSizingMetrics); }

Values SetupSample::values() const {
  Values values(metric_kinds().size(), std::nan(""));
  if (!scenario) return values;
  const auto set = [&](std::string_view name, double value) { values.at(metric_place(name)) = value; };
  set("latency.p50", RunFigure(fault_free, &FaultFreeObservation::latency_p50_ns).mean());
  set("latency.p99", RunFigure(fault_free, &FaultFreeObservation::latency_p99_ns).at(1));
  set("output_gap.fault_free", RunFigure(fault_free, &FaultFreeObservation::output_gap_ns).at(1));
  set("checkpoint_duration.p50", RunFigure(fault_free, &FaultFreeObservation::checkpoint_p50_ns).mean());
  set("checkpoint_duration.max", RunFigure(fault_free, &FaultFreeObservation::checkpoint_max_ns).at(1));
  const auto workers = static_cast<uint32_t>(scenarios::roster_of(*scenario).nodes_of("worker").size());
  set("pause_failovers_per_year",
      yearly_pause_failovers(scenario->failures.pauses, pipeline::engine_of(*scenario).heartbeat, workers));
  add_failure_metrics(failures, values);
  return values;
}

double SetupSample::throughput() const {
  int64_t lowest = 1'000'000;
  for (const FaultFreeObservation& seen : fault_free) lowest = std::min(lowest, seen.throughput_ppm);
  return static_cast<double>(lowest) / 1e6;
}

std::string SetupSample::obstacle() const {
  if (!trouble.empty()) return trouble;
  if (throughput() < 1) return fmt::format("cannot keep up: it processes {:.0f} % of the input", 100 * throughput());
  if (falls_behind) return "cannot keep up: its latency keeps growing";
  const std::string without_failures = trouble_among(fault_free);
  return without_failures.empty() ? trouble_among(failures) : "without failures, " + without_failures;
}

SetupScore SetupSample::score(std::span<const Limit> limits) const {
  if (!scenario) return {};
  if (throughput() < 1 || falls_behind) return {SetupScore::kOverloaded, 1 / throughput() - 1};
  if (!trouble_among(fault_free).empty()) return {SetupScore::kBroken};
  const Values measured = values();
  const std::span<const std::string_view> names = kSizingMetrics;
  SetupScore score{SetupScore::kMet, -1};
  score.slow_checkpoints = 2e9 * measured[metric_place("checkpoint_duration.max")] >
                           static_cast<double>(pipeline::engine_of(*scenario).checkpoint.interval.ns);
  double fault_free_excess = -1;
  for (const Limit& limit : limits) {
    const bool needs_failures = !uses_only(limit, names.first(kFaultFreeMetrics));
    const double excess = signed_excess(limit, measured);
    // The limit on pause failovers is computed, so it needs no margin for noise.
    const bool certain = excess < 0 && uses_only(limit, names.subspan(kFaultFreeMetrics - 1, 1));
    if (certain || (needs_failures && failures.empty())) continue;
    score.excess = std::max(score.excess, excess);
    if (!needs_failures) fault_free_excess = std::max(fault_free_excess, excess);
  }
  if (fault_free_excess >= 0) return {SetupScore::kMissedFaultFree, fault_free_excess, score.slow_checkpoints};
  if (!obstacle().empty()) score.excess = std::numeric_limits<double>::infinity();
  if (score.excess >= 0 || confirmation == Confirmation::kFailed) score.tier = SetupScore::kMissed;
  return score;
}

}  // namespace wavetank::tuning
