// Ending the input of a pipeline early, and extrapolating its fault-free run by repeating the latest period.
// The delays of results repeat as they are. The sources' progress follows the real arrivals, and repeats only its lag.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "engine/common/adapter/run/pipeline_run.h"
#include "engine/common/adapter/verdict/output_recovery.h"
#include "engine/common/adapter/verdict/step_times.h"
#include "harness/run/phased_faults.h"
#include "harness/run/steady_run.h"

namespace wavetank::adapter {
namespace {

/// Heavy records queue at random, and a shorter period would miss their usual peaks.
constexpr Duration kShortestPeriod = 60_s;
/// Between two samples.
constexpr Duration kShortestStep = 10_s;
/// The arrivals are counted once for each repeated point, in every partition.
constexpr int64_t kMostRepeatedPoints = 8000;

/// The times after which the parts of a job repeat themselves.
struct JobCycles {
  Duration commits;
  Duration windows;      ///< as SteadyJob::window_period
  Duration maintenance;  ///< as StreamEngine::maintenance_cycle()
};

/// `buckets` are ascending. A result is known only once it is committed, so each series has its own last period.
std::vector<faults::WrittenResults> repeated_results(const std::vector<faults::WrittenResults>& buckets,
                                                     Duration period, Time input_end) {
  if (buckets.empty()) return {};
  faults::OutputSeries series;
  const Time from = buckets.back().first - period;
  for (faults::WrittenResults bucket : buckets) {
    const bool repeats = bucket.first > from;
    do {
      series.add(bucket);
      bucket.first += period;
      bucket.last += period;
    } while (repeats && bucket.oldest_due() <= input_end);
  }
  return series.buckets();
}

faults::ProgressCurve repeated_progress(const faults::ProgressCurve& progress, const Inputs& inputs, Duration period) {
  using Point = faults::ProgressCurve::Point;
  std::vector<Point> points = progress.points();
  const Time end = inputs.end();
  const Duration step = (end - Time{}) / kMostRepeatedPoints + 1_ns;
  std::vector<Point> leads;  // the progress less the arrivals, at the last point of each step
  int64_t markers = 0;       // progress counts offsets, some of which hold no record
  for (size_t i = 0; i < points.size(); ++i) {
    const auto [at, total] = points[i];
    if (at <= points.back().at - period) continue;
    if (i + 1 < points.size() && (points[i + 1].at - Time{}) / step == (at - Time{}) / step) continue;
    leads.push_back({at, total - inputs.arrived_by(at)});
    markers = std::max(markers, leads.back().total);
  }
  for (Duration shift = period; points.back().at < end; shift += period)
    for (const auto& [at, lead] : leads)
      if (points.back().at < end)
        points.push_back({at + shift, std::max(points.back().total, inputs.arrived_by(at + shift) + lead)});
  points.push_back({points.back().at + step, static_cast<int64_t>(inputs.records()) + markers});
  return faults::ProgressCurve(std::move(points));
}

/// A multiple of the windows' period that shows every usual delay.
Duration sample_period(const harness::Scenario& derived, const JobCycles& cycles) {
  const Duration wanted = std::max({usual_span(derived, cycles.commits) * 2, cycles.maintenance, kShortestPeriod});
  // The cycle of commits has a margin, which must not cost another window.
  return cycles.windows == 0_s ? wanted : cycles.windows * ((wanted - wanted / 10) / cycles.windows + 1);
}

/// When a whole period may have been committed: the first time if all goes well, and a few later ones.
std::vector<Time> sample_times(const harness::Scenario& derived, const JobCycles& cycles) {
  const Time first = Time{} + sample_period(derived, cycles) + std::max(cycles.commits, kShortestStep);
  const Duration step = std::max({cycles.commits, cycles.windows / 2, kShortestStep});
  std::vector<Time> times;
  for (const int64_t steps : {0, 1, 2, 4, 8})
    if (const Time at = first + step * steps; at < Time{} + workload_of(derived).duration) times.push_back(at);
  return times;
}

/// `output` and `progress` are those of a fault-free run so far, which has all of `inputs`. Nothing unless every sink
/// has committed results over a whole `period`.
std::optional<harness::Extrapolation> repeat_period(OutputTimes output, const faults::ProgressCurve& progress,
                                                    const Inputs& inputs, Duration period) {
  if (progress.points().empty() || progress.points().back().at < Time{} + period) return std::nullopt;
  for (SinkStepTimes& sink : output.sinks) {
    const std::vector<faults::WrittenResults>& commits = sink.readable;
    if (commits.empty() || commits.back().first < std::max(Time{} + period, commits.front().first + period / 4))
      return std::nullopt;
    sink.readable = repeated_results(sink.readable, period, inputs.end());
    sink.written = repeated_results(sink.written, period, inputs.end());
  }
  return harness::Extrapolation{repeated_progress(progress, inputs, period), encode(output)};
}

bool has_failed_since_start(const faults::History& history) {
  const faults::History& milestones = history.milestones().outline();
  for (size_t i = 0; i < milestones.size(); ++i) {
    const Event& entry = milestones[i];
    const bool failure = entry.kind == Milestone::kSuspected || entry.kind == Milestone::kDetected ||
                         entry.kind == Milestone::kRestarting || entry.kind == Milestone::kRestoring ||
                         entry.kind == Milestone::kGaveUp;
    if (failure && entry.at > Time{}) return true;
  }
  return false;
}

}  // namespace

bool PipelineRun::end_load_if_recovered(Duration tail) {
  const Time now = context_.simulation.cluster().now();
  if (!early_end_ || !early_end_->has_recovered(now, tail)) return false;
  early_end_->end_input(now);
  return true;
}

bool PipelineRun::end_load_if_settled() {
  const Time now = context_.simulation.cluster().now();
  if (!early_end_.value().has_settled(now, engine_->reaction_time()) || engine_->plans_rebalance()) return false;
  // A limit on the output gap or the latency needs the job's usual cycle too.
  if (const std::vector<Time> samples = sample_times(); samples.empty() || now < samples.front()) return false;
  early_end_.value().end_input(now);
  return true;
}

std::vector<Time> PipelineRun::sample_times() const {
  if (!steady_) return {};
  const harness::Scenario& scenario = *deployment().scenario;
  const Duration commits = harness::cycle_of(scenario).value_or(faults::Cycle()).length;
  return adapter::sample_times(scenario, {commits, steady_->window_period, engine_->maintenance_cycle()});
}

std::optional<harness::Extrapolation> PipelineRun::extrapolate() {
  if (has_failed_since_start(history()) || engine_->plans_rebalance() || engine_->drops_records()) return std::nullopt;
  const Time now = context_.simulation.cluster().now();
  OutputTimes output = output_times_of(deployment(), history(), course_so_far(), Time::never());
  const Duration period = sample_period(*deployment().scenario,
                                        {output.cycle, steady_.value().window_period, engine_->maintenance_cycle()});
  if (early_end_.value().lag().grows_within({now - period, now})) return std::nullopt;
  return repeat_period(std::move(output), faults::progress_of(history()), deployment().inputs, period);
}

}  // namespace wavetank::adapter
