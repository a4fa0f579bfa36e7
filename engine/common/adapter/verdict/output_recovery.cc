// Choosing the steps that show a backlog, by how the fault-free run writes its results.
#include "engine/common/adapter/verdict/output_recovery.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

#include "base/ranges.h"
#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/scale/weight.h"
#include "engine/common/adapter/verdict/output_stalls.h"
#include "engine/common/model/checkpoint/compaction.h"
#include "engine/common/model/operators/registry.h"
#include "faults/cross_check.h"
#include "faults/recovery_outage.h"
#include "faults/recovery_phases.h"
#include "faults/simulated_recovery.h"

namespace wavetank::adapter {
namespace {

/// Whether most of the time passes in pauses that are longer than a result may be late.
bool comes_in_bursts(std::span<const faults::WrittenResults> buckets) {
  Duration paused;
  for (size_t i = 1; i < buckets.size(); ++i)
    if (const Duration pause = buckets[i].first - buckets[i - 1].last; pause > faults::kWriteSlack) paused += pause;
  return buckets.empty() || paused * 2 + faults::kWriteSlack >= buckets.back().last - buckets.front().first;
}

/// Whether most batches take longer to fill than a result may be late.
bool fills_slowly(std::span<const faults::WrittenResults> buckets) {
  const auto slow = [](const faults::WrittenResults& one) { return one.delay - one.least_delay > faults::kWriteSlack; };
  return ranges::count_if(buckets, slow) * 2 > std::ssize(buckets);
}

/// The sources' total progress hides the backlog of a few restarted regions.
void wait_for_regions(std::span<const Interval> lagging, std::vector<faults::Recovery>& downtime) {
  for (faults::Recovery& down : downtime)
    for (const Interval& lag : lagging)
      if (lag.began <= down.ended) down.ended = std::max(down.ended, lag.ended);
}

/// The most keyed operators on one path from a source to a sink.
int64_t shuffles_in_series(const engine::JobSpec& job) {
  std::vector<int64_t> shuffles(job.vertices.size());
  // The vertices are in any order, and each round follows the paths at least one step further.
  for (size_t round = 0; round < job.vertices.size(); ++round)
    for (size_t i = 0; i < job.vertices.size(); ++i)
      for (const std::string& input : job.vertices[i].inputs)
        shuffles[i] = std::max(shuffles[i],
                               shuffles[job.index_of(input)] + (engine::type_of_vertex(job.vertices[i]).keyed ? 1 : 0));
  return std::ranges::max(shuffles);
}

/// By so much a window may fire later than in the fault-free run, even long after a recovery. A restart shifts the
/// phase of the watermarks. In a scaled run, they also wait behind heavy records, which queue at random, and for the
/// rarer flush of each further shuffle.
Duration spread_of_watermarks(const harness::Scenario& derived) {
  constexpr double kLongestQueue = 10;
  const engine::EngineConfig& config = engine_of(derived);
  if (config.weight.record == 1) return config.watermark_interval;
  const int64_t shuffles = std::max<int64_t>(shuffles_in_series(job_of(derived)), 1);
  return config.watermark_interval + config.channel.buffer_timeout * (shuffles - 1) +
         of_seconds(kLongestQueue * longest_record_seconds(derived) * (config.weight.record - 1));
}

}  // namespace

Duration usual_span(const harness::Scenario& scenario, Duration cycle) {
  const engine::CheckpointConfig& config = engine_of(scenario).checkpoint;
  const bool compacts = config.incremental && config.level_size.bytes != 0;
  if (!compacts || std::ranges::max(tasks_by_vertex(job_of(scenario))) >= 2 * engine::kFlushesPerCompaction)
    return cycle;
  return cycle * int64_t{engine::kFlushesPerCompaction / 2};
}

OutputRecovery::OutputRecovery(const Deployment& deployment, const faults::History& history, const JobCourse& job,
                               Time drained)
    : deployment_(deployment),
      history_(history),
      writes_(job.writes),
      times_(output_times_of(deployment, history, job, drained)) {}

bool OutputRecovery::writes_steadily(const SinkStepTimes& fault_free) {
  return !comes_in_bursts(fault_free.written) && !fills_slowly(fault_free.written);
}

bool OutputRecovery::needs_reads(const OutputTimes& fault_free) {
  return ranges::any_of(fault_free.sinks, [](const auto& sink) { return sink.windowed || !writes_steadily(sink); });
}

/// The first batch of a warm run has records from before time 0.
Time OutputRecovery::start_of_reads(const OutputTimes& fault_free) const {
  return Time{} - std::min(deployment_.scenario->warm_up, fault_free.cycle * 2);
}

faults::TimedStep OutputRecovery::read_step(const ArrivalCurve& arrivals,
                                            std::span<const faults::WrittenResults> usual_reads, Duration cycle) const {
  return {.buckets = arrivals.read_times(faults::progress_of(history_)),
          .allowance = {usual_reads, usual_span(*deployment_.scenario, cycle)},
          .uncommitted_for = cycle};
}

/// Writing is then part of the commit, whose phase a restart shifts.
bool OutputRecovery::holds_results(const SinkStepTimes& fault_free) const {
  return writes_ == SinkWrites::kAtCommit ? !writes_steadily(fault_free)
                                          : writes_ == SinkWrites::kInFullBatches && fault_free.transactional &&
                                                (fault_free.windowed || !writes_steadily(fault_free));
}

std::vector<faults::TimedStep> OutputRecovery::output_steps(const OutputTimes& fault_free) const {
  const Duration cycle = fault_free.cycle;
  std::vector<faults::TimedStep> steps;
  for (size_t i = 0; i < times_.sinks.size(); ++i) {
    const SinkStepTimes& own = times_.sinks[i];
    const SinkStepTimes& usual = fault_free.sinks.at(i);
    if (usual.readable.empty()) continue;
    const bool holds = holds_results(usual);
    steps.push_back(
        faults::TimedStep::of_commits(own.readable, {usual.readable, cycle}, holds || own.transactional ? cycle : 0_s));
    if (holds || usual.written.empty()) continue;
    const Duration watermarks = own.windowed ? spread_of_watermarks(*deployment_.scenario) : 0_s;
    steps.push_back({.buckets = own.written,
                     .allowance = {usual.written, usual_span(*deployment_.scenario, cycle)},
                     .slack = faults::kWriteSlack + watermarks,
                     .uncommitted_for = own.transactional ? cycle : 0_s});
  }
  return steps;
}

/// As RecoveryEvidence::by_progress, but with the usual waits of the fault-free run. The last of `steps` is the read.
std::vector<faults::Recovery> OutputRecovery::progress_episodes(const harness::RecoveryEvidence& evidence,
                                                                std::span<const faults::TimedStep> steps,
                                                                std::span<const faults::LedgerEntry> faults,
                                                                Duration cycle) const {
  const Time fault = faults.front().first_effect;
  const auto usual = [&](const faults::TimedStep& step) {
    return step.allowance.for_results(faults::WrittenResults::one(fault, fault, fault)).peak;
  };
  faults::RecoveryOptions options = evidence.options;
  options.slack = std::max(options.slack, std::min(usual(steps.back()), cycle));
  std::vector<faults::Recovery> episodes = faults::find_episodes(history_, evidence.fault_free_progress, options);
  Duration commit_wait = cycle;
  for (const faults::TimedStep& step : steps) commit_wait = std::max(commit_wait, usual(step));
  extend_until_output(deployment_, faults, commit_wait, episodes);
  return episodes;
}

harness::TimedRecoveries OutputRecovery::recoveries(const harness::RecoveryEvidence& evidence,
                                                    std::span<const faults::LedgerEntry> ledger, bool converged) const {
  if (evidence.fault_free_output.empty()) return {evidence.by_progress};
  const OutputTimes fault_free = decode<OutputTimes>(evidence.fault_free_output).value();
  harness::TimedRecoveries found = measure(evidence, fault_free, faults::disrupting_faults(ledger), converged);
  for (size_t i = 0; i < times_.sinks.size(); ++i) {
    const SinkStepTimes& usual = fault_free.sinks.at(i);
    const Duration shift = usual.transactional || holds_results(usual) ? fault_free.cycle : 0_s;
    std::ranges::move(faults::held_results(times_.sinks[i].readable, usual.readable, shift),
                      std::back_inserter(found.held));
  }
  return found;
}

std::optional<std::vector<faults::Recovery>> OutputRecovery::backlogs(
    const UsualRun& usual, const LoadChanges& changes, std::span<const faults::LedgerEntry> ledger) const {
  std::vector<faults::TimedStep> steps = output_steps(usual.times);
  if (needs_reads(usual.times)) {
    const Time start = start_of_reads(usual.times);
    const auto usual_reads = ArrivalCurve(usual.inputs, usual.progress, start).read_times(usual.progress);
    if (usual_reads.empty()) return {};
    steps.push_back(
        read_step({deployment_.inputs, faults::progress_of(history_), start}, usual_reads, usual.times.cycle));
  }
  // The other faults are needed to tell whose the late results are.
  std::vector<faults::LedgerEntry> all = faults::disrupting_faults(ledger);
  std::ranges::copy(changes.faults, std::back_inserter(all));
  std::vector<faults::Recovery> found = faults::simulated_recoveries(
      steps, faults::effective_faults(all), {changes.downtime, changes.downtime, changes.gave_up_at});
  std::erase_if(found, [&](const faults::Recovery& episode) {
    return ranges::none_of(changes.faults, [&](const faults::LedgerEntry& change) {
      const bool active = change.first_effect <= episode.began && episode.began <= change.end;
      return active || ranges::contains(episode.faults, change.id);
    });
  });
  return found;
}

harness::TimedRecoveries OutputRecovery::measure(const harness::RecoveryEvidence& evidence,
                                                 const OutputTimes& fault_free,
                                                 std::span<const faults::LedgerEntry> faults, bool converged) const {
  if (faults.empty()) return {evidence.by_progress};
  std::vector<faults::TimedStep> steps = output_steps(fault_free);
  std::vector<faults::WrittenResults> usual_reads;
  if (needs_reads(fault_free)) {
    const ArrivalCurve arrivals(deployment_.inputs, evidence.fault_free_progress, start_of_reads(fault_free));
    usual_reads = arrivals.read_times(evidence.fault_free_progress);
    if (usual_reads.empty()) return {evidence.by_progress, {}, fault_free.cycle * 3};
    steps.push_back(read_step(arrivals, usual_reads, fault_free.cycle));
  }
  const bool by_reads = !usual_reads.empty();
  const std::vector<faults::Recovery> by_progress =
      by_reads ? progress_episodes(evidence, steps, faults, fault_free.cycle) : evidence.by_progress;
  faults::KnownOutages known{by_progress, faults::downtimes(history_, by_progress, by_reads)};
  if (by_reads) wait_for_regions(evidence.options.lagging, known.downtime);
  if (!converged) known.gave_up_at = evidence.options.observed_until;

  harness::TimedRecoveries found{faults::simulated_recoveries(steps, faults, std::move(known))};
  // Steady results that are late after a single restart are a backlog.
  for (faults::Recovery& episode : found.episodes)
    if (!by_reads && !episode.disturbance && episode.attempts < 2) episode.without_commit = {};
  found.look_ahead = steps.back().allowance.horizon() + fault_free.cycle;
  found.stays_slower_by = faults::lasting_slowdown(
      steps.back().buckets, by_reads ? usual_reads : fault_free.sinks.back().written, faults, found.episodes);
  return found;
}

}  // namespace wavetank::adapter
