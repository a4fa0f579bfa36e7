// Renewal–reward estimates of what checkpoints and failures cost.
#include "tuning/figures.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numeric>

#include "tuning/probe.h"

namespace wavetank::tuning {
namespace {

constexpr double kYearMinutes = 365.25 * 1440;
constexpr double kUnmeasured = std::numeric_limits<double>::quiet_NaN();

/// The order of Values.
enum Place : size_t {
  kCapacityLost,
  kOverhead,
  kDowntime,
  kRework,
  kRecoveryMean,
  kRecoveryP50,
  kRecoveryP90,
  kRecoveryP99,
  kRecoveryMax,
  kDetect,
  kRestart,
  kRestore,
  kReplay,
  kCatchUp,
  kLagMax,
  kLagSeconds,
  kLagOverLimit,
  kMinutesOverLimit,
  kFailuresPerYear,
  kLatencyP50,
  kLatencyP99,
  kLatencyWithFailures,
  kDurationP50,
  kDurationMax,
  kSerialise,
  kStore,
  kFinish,
  kCheckpointCycle,
  kCheckpointCost,
  kStateBytes,
  kCapacity,
  kUtilisation,
  kOutputGap,
  kOutputGapMean,
  kOutputGapFaultFree,
  kPauseFailovers,
  kRecoveryPerYear,
  kMetrics
};

constexpr std::array<MetricKind, kMetrics> kKinds{{
    {"capacity_lost", Unit::kShare, "Share of the job's capacity lost to checkpoints, downtime and reprocessing."},
    {"overhead", Unit::kShare, "Share of capacity that checkpoints use in fault-free operation."},
    {"downtime", Unit::kSeconds, "Mean time from a failure until the job is running again."},
    {"rework", Unit::kSeconds, "Mean time needed to reprocess the records that a failure rolls back."},
    {"recovery_time.mean", Unit::kSeconds, "Mean time from a failure until the job has caught up."},
    {"recovery_time.p50", Unit::kSeconds, "Median recovery time.", 50},
    {"recovery_time.p90", Unit::kSeconds, "90th percentile of the recovery time.", 90},
    {"recovery_time.p99", Unit::kSeconds, "99th percentile of the recovery time.", 99},
    {"recovery_time.max", Unit::kSeconds, "Longest recovery time observed."},
    {"recovery.detect", Unit::kSeconds, "Mean time to detect a failure."},
    {"recovery.restart", Unit::kSeconds, "Mean time from detection until tasks begin to restore their state."},
    {"recovery.restore", Unit::kSeconds, "Mean time to restore state."},
    {"recovery.replay", Unit::kSeconds, "Mean time to reach the offsets from before the failure again."},
    {"recovery.catch_up", Unit::kSeconds, "Mean time from the end of the replay until the job has caught up."},
    {"lag.max", Unit::kSeconds, "Mean of the peak source lag after a failure."},
    {"lag_seconds", Unit::kSecondsPerHour, "Excess source lag integrated over time, in lag-seconds per hour."},
    {"lag_over_limit", Unit::kShare, "Share of time in which the source lag exceeds failures.lag_limit."},
    {"minutes_over_limit", Unit::kMinutesPerYear,
     "Minutes per year in which the source lag exceeds failures.lag_limit."},
    {"failures_per_year", Unit::kPerYear, "Expected failures per year, including those of idle workers."},
    {"latency.p50", Unit::kSeconds,
     "Median fault-free end-to-end latency, including waits for watermarks and commits."},
    {"latency.p99", Unit::kSeconds, "99th percentile of the fault-free end-to-end latency."},
    {"latency_with_failures.p99", Unit::kSeconds, "99th percentile of the end-to-end latency, including failures."},
    {"checkpoint_duration.p50", Unit::kSeconds, "Median time from a checkpoint's trigger to its completion."},
    {"checkpoint_duration.max", Unit::kSeconds, "Longest checkpoint duration observed."},
    {"checkpoint.serialise", Unit::kSeconds, "Mean time from the trigger until the last task has taken its snapshot."},
    {"checkpoint.store", Unit::kSeconds, "Mean time from the last snapshot until all state is uploaded."},
    {"checkpoint.finish", Unit::kSeconds, "Mean time from the last upload until the checkpoint completes."},
    {"checkpoint_cycle", Unit::kSeconds, "Time between two triggers. Exceeds the interval when checkpoints are slow."},
    {"checkpoint_cost", Unit::kSeconds, "Seconds of the job's full capacity that one checkpoint uses."},
    {"checkpoint_bytes", Unit::kBytes, "Mean size of a checkpoint."},
    {"capacity", Unit::kNumber, "Records per second that the job can process with checkpointing enabled."},
    {"utilisation", Unit::kShare, "Input rate as a share of the capacity."},
    {"output_gap", Unit::kSeconds, "Longest time without newly committed output, including failures."},
    {"output_gap.mean", Unit::kSeconds, "Mean output gap during a recovery."},
    {"output_gap.fault_free", Unit::kSeconds, "Longest time without newly committed output in fault-free operation."},
    {"pause_failovers_per_year", Unit::kPerYear, "Expected failovers per year caused by GC pauses (failures.pauses)."},
    {"recovery_per_year", Unit::kMinutesPerYear, "Total recovery time per year, for failures and pause failovers."},
}};

double seconds(int64_t ns) { return static_cast<double>(ns) / 1e9; }

double largest(const std::vector<int64_t>& durations_ns) {
  return durations_ns.empty() ? 0 : seconds(*std::max_element(durations_ns.begin(), durations_ns.end()));
}

double median(const std::vector<int64_t>& durations_ns) {
  std::vector<double> values;
  for (const int64_t ns : durations_ns) values.push_back(seconds(ns));
  return quantile(std::move(values), 0.5);
}

void add(LatencyCounts& to, const LatencyCounts& from) {
  if (to.cells.size() < from.cells.size()) to.cells.resize(from.cells.size());
  for (size_t i = 0; i < from.cells.size(); ++i) to.cells[i] += from.cells[i];
}

double total(const std::vector<double>& values) { return std::accumulate(values.begin(), values.end(), 0.0); }
double average(const std::vector<double>& values) {
  return values.empty() ? 0 : total(values) / static_cast<double>(values.size());
}

/// Latencies of which each result counts `weight` times.
struct WeightedLatencies {
  const LatencyCounts& counts;
  double weight;
};

double mixed_quantile(std::initializer_list<WeightedLatencies> populations, double share) {
  std::vector<double> cells;
  for (const auto& [counts, weight] : populations) {
    cells.resize(std::max(cells.size(), counts.cells.size()));
    for (size_t i = 0; i < counts.cells.size(); ++i) cells[i] += weight * static_cast<double>(counts.cells[i]);
  }
  double left = share * total(cells);
  for (size_t i = 0; i < cells.size(); ++i) {
    left -= cells[i];
    if (left <= 0 && cells[i] > 0) return LatencyCounts::middle(i);
  }
  return kUnmeasured;
}

/// The time between two triggers when checkpoints take `factor` times as long, which is then `duration`: one that takes
/// longer than the interval holds up the next one.
double cycle_at(double simulated, double duration, double factor, double interval) {
  if (factor == 1) return simulated;
  const double then = duration / factor;
  const bool held_up = interval > 0 && simulated > 1.05 * interval && then > interval;
  return std::max(held_up ? std::max(interval, duration + simulated - then) : simulated, duration);
}

}  // namespace

std::span<const MetricKind> metric_kinds() { return kKinds; }

size_t metric_place(std::string_view name) {
  return static_cast<size_t>(
      std::find_if(kKinds.begin(), kKinds.end(), [name](const MetricKind& kind) { return kind.name == name; }) -
      kKinds.begin());
}

std::string explain_metric(std::string_view name) {
  const size_t place = metric_place(name);
  return place == kKinds.size() ? ""
                                : fmt::format("A metric of `wavetank tune`: {}\n  {}\n", name, kKinds[place].sentence);
}

double Reference::records_a_second() const { return average(capacity) * weight; }

double quantile(const LatencyCounts& counts, double share) { return mixed_quantile({{counts, 1}}, share); }

double quantile(std::vector<double> values, double share) {
  if (values.empty()) return 0;
  const auto rank = static_cast<size_t>(std::ceil(share * static_cast<double>(values.size())));
  const size_t place = std::clamp<size_t>(rank, 1, values.size()) - 1;
  std::nth_element(values.begin(), values.begin() + static_cast<std::ptrdiff_t>(place), values.end());
  return values[place];
}

Figures::Figures(const Sample& sample, const Reference& reference, const scenarios::FailureModel& model,
                 const Load& load, const CostFactors& factors)
    : model_(model), load_(load), several_failures_(sample.several_failures) {
  // In records as this candidate's job knows them.
  const double weight = load.weight / reference.weight;
  const size_t seeds = sample.capacity.empty() ? reference.capacity.size() : sample.capacity.size();
  for (size_t i = 0; i < std::min(seeds, reference.capacity.size()); ++i)
    reference_.push_back(reference.capacity[i] / weight * factors.capacity);
  for (const SteadyObservation& seen : sample.steady) {
    const double duration = median(seen.durations_ns) * factors.checkpoint;
    duration_p50_.push_back(duration);
    duration_max_.push_back(largest(seen.durations_ns) * factors.checkpoint);
    cycle_seconds_.push_back(
        cycle_at(seconds(seen.cycle_ns), duration / load.concurrent, factors.checkpoint, load.interval));
    state_.push_back(static_cast<double>(seen.state_bytes));
    const int64_t parts[3] = {seen.serialise_ns, seen.store_ns, seen.finish_ns};
    for (size_t i = 0; i < 3; ++i) checkpoint_parts_[i].push_back(seconds(parts[i]) * factors.checkpoint);
    if (!seen.latency.cells.empty()) {
      latency_p50_.push_back(quantile(seen.latency, 0.5));
      latency_p99_.push_back(quantile(seen.latency, 0.99));
    }
    add(steady_latency_, seen.latency);
    steady_seconds_ += seconds(seen.latency_span_ns);
    steady_gap_.push_back(seconds(seen.output_gap_ns));
    pause_rate_ = model.never() ? 0 : load.pause_timeouts * static_cast<double>(seen.busy_workers);
  }
  for (size_t i = 0; i < sample.capacity.size(); ++i) {
    const CapacityObservation& seen = sample.capacity[i];
    const double simulated = overhead(reference.worlds[i % reference.worlds.size()], seen, weight);
    const double slower = average(cycle_seconds_) / std::max(seconds(sample.steady.front().cycle_ns), 1e-9);
    overhead_.push_back(factors.checkpoint == 1 ? simulated : std::min(simulated * factors.checkpoint / slower, 1.0));
    capacity_.push_back((1 - overhead_.back()) * reference_[i % reference_.size()]);
  }
  std::vector<double> exposures;
  for (const CycleObservation& seen : sample.cycles) {
    cycles_.push_back(scaled(seen, sample, factors));
    exposures.push_back(static_cast<double>(seen.exposure_ppm) / 1e6);
    add(failing_latency_, seen.latency);
  }
  if (!exposures.empty()) exposure_ = average(exposures);
  for (const CycleObservation& seen : sample.pauses) {
    pauses_.push_back(scaled(seen, sample, factors));
    add(pause_latency_, seen.latency);
  }
}

Figures::Cycle Figures::scaled(const CycleObservation& seen, const Sample& sample, const CostFactors& factors) const {
  const double longer = seconds(seen.detect_ns + seen.restart_ns) * (factors.restart - 1) +
                        seconds(seen.restore_ns) * (factors.restore - 1);
  Cycle cycle{};
  cycle.failures = static_cast<double>(std::max<uint64_t>(seen.failures, 1));
  cycle.down = seconds(seen.down_ns) + (seen.down_ns > 0 ? longer : 0);
  cycle.since_trigger = seconds(seen.since_trigger_ns);
  // A longer checkpoint is complete later: so much more is rolled back.
  double late = seen.rework > 0 ? average(duration_p50_) * (1 - 1 / factors.checkpoint) : 0;
  // And one that held up the next comes as much sooner after the last one as it is shorter.
  const double stretched = average(cycle_seconds_) / std::max(seconds(sample.steady.front().cycle_ns), 1e-9);
  if (seen.rework > 0 && factors.checkpoint != 1) late += cycle.since_trigger * (stretched - 1);
  cycle.since_trigger *= factors.checkpoint == 1 ? 1 : stretched;
  cycle.rework_records = std::max(static_cast<double>(seen.rework) + late * load_.offered, 0.0);
  const double utilisation = std::min(load_.offered / std::max(average(capacity_), 1e-9), 0.99);
  cycle.recovery = seconds(seen.recovery_ns) + (longer + late * utilisation) / (1 - utilisation);
  // What is made up for comes off at the rate that the load leaves over.
  const double simulated = std::min(utilisation * factors.capacity, 0.99);
  const double slower = (1 - simulated) / std::max(factors.capacity - simulated, 0.01);
  cycle.recovery += seconds(seen.replay_ns + seen.catch_up_ns) * (slower - 1);
  const double drawn_out = seen.recovery_ns > 0 ? cycle.recovery / seconds(seen.recovery_ns) : 1;
  cycle.lag_area = static_cast<double>(seen.lag_area_ms) / 1000 * drawn_out;
  cycle.lag_max = std::max(seconds(seen.lag_max_ns) + longer + late, 0.0);
  cycle.over_limit = seconds(seen.over_limit_ns) * drawn_out;
  const int64_t phases[5] = {seen.detect_ns, seen.restart_ns, seen.restore_ns, seen.replay_ns, seen.catch_up_ns};
  for (size_t i = 0; i < 5; ++i) cycle.phases[i] = seconds(phases[i]);
  cycle.gap = std::max(seconds(seen.output_gap_ns) + longer, 0.0);
  cycle.idle = seen.idle;
  return cycle;
}

double Figures::mtbf() const { return model_.mtbf() / exposure_; }

Draw Figures::recovering(const Draw& draw) const {
  Draw recovered = draw;
  const auto idle = [this](size_t i) { return cycles_[i].idle; };
  if (std::ranges::all_of(recovered.cycles, idle)) recovered.cycles = everything(cycles_.size()).cycles;
  std::erase_if(recovered.cycles, idle);
  return recovered;
}

double Figures::of_pause(double Cycle::*member, const Draw& draw) const {
  if (pauses_.empty()) return mean(member, recovering(draw));
  double sum = 0;
  for (const Cycle& pause : pauses_) sum += pause.*member;
  return sum / static_cast<double>(pauses_.size());
}

double Figures::per_second(double Cycle::*member, const Draw& draw) const {
  const double cycle = mtbf() * (several_failures_ ? mean(&Cycle::failures, draw) : 1);
  return mean(member, draw) / cycle + pause_rate_ * of_pause(member, draw);
}

double Figures::mean(double Cycle::*member, const Draw& draw) const {
  double sum = 0;
  for (const size_t i : draw.cycles) sum += cycles_[i].*member;
  return draw.cycles.empty() ? 0 : sum / static_cast<double>(draw.cycles.size());
}

/// One renewal cycle lasts M · E[N]. In it the job is up but for D, does 1 - h of what it could, and does again what is
/// rolled back; the checkpoint clock starts anew after a failure, which saves the share h of the time since it was last
/// triggered.
double Figures::capacity_lost(double overhead, double capacity, const Draw& draw) const {
  if (model_.never() || draw.cycles.empty()) return overhead;
  const double down = mean(&Cycle::down, draw);
  const double again = mean(&Cycle::rework_records, draw) / capacity - overhead * mean(&Cycle::since_trigger, draw);
  const double failures = several_failures_ ? mean(&Cycle::failures, draw) : 1 + model_.further_within(down);
  const double cycle = mtbf() * failures;
  const double pause = (1 - overhead) * of_pause(&Cycle::down, draw) +
                       of_pause(&Cycle::rework_records, draw) / capacity -
                       overhead * of_pause(&Cycle::since_trigger, draw);
  return std::clamp(1 - ((1 - overhead) * (cycle - down) - again) / cycle + pause_rate_ * pause, 0.0, 1.0);
}

void Figures::add_recoveries(const Draw& draw, Values& values) const {
  if (draw.cycles.empty()) return;
  values[kDowntime] = mean(&Cycle::down, draw);
  values[kRework] = mean(&Cycle::rework_records, draw) / std::max(draw.mean(capacity_), 1e-9);
  std::vector<double> recoveries;
  for (const size_t i : draw.cycles) recoveries.push_back(cycles_[i].recovery);
  values[kRecoveryMean] = average(recoveries);
  values[kRecoveryP50] = quantile(recoveries, 0.5);
  values[kRecoveryP90] = quantile(recoveries, 0.9);
  values[kRecoveryP99] = quantile(recoveries, 0.99);
  values[kRecoveryMax] = quantile(recoveries, 1);
  for (size_t phase = 0; phase < 5; ++phase) {
    values[kDetect + phase] = 0;
    for (const size_t i : draw.cycles)
      values[kDetect + phase] += cycles_[i].phases[phase] / static_cast<double>(draw.cycles.size());
  }
  values[kLagMax] = mean(&Cycle::lag_max, draw);
  values[kOutputGapMean] = mean(&Cycle::gap, draw);
}

void Figures::add_failures(const Draw& draw, Values& values) const {
  if (model_.never() || draw.cycles.empty()) return;
  add_recoveries(recovering(draw), values);
  values[kLagSeconds] = per_second(&Cycle::lag_area, draw) * 3600;
  values[kLagOverLimit] = std::min(per_second(&Cycle::over_limit, draw), 1.0);
  values[kMinutesOverLimit] = values[kLagOverLimit] * kYearMinutes;
  values[kRecoveryPerYear] = std::min(per_second(&Cycle::recovery, draw), 1.0) * kYearMinutes;
  values[kOutputGap] = values[kOutputGapFaultFree];
  for (const size_t i : draw.cycles) values[kOutputGap] = std::max(values[kOutputGap], cycles_[i].gap);

  // All cycles together saw so many failures; without failures it would take them this long to come.
  const double cycle = mtbf() * (several_failures_ ? mean(&Cycle::failures, draw) : 1);
  const double weight = steady_seconds_ / (cycle * static_cast<double>(cycles_.size()));
  const double pause_weight = steady_seconds_ * pause_rate_ / static_cast<double>(std::max<size_t>(pauses_.size(), 1));
  values[kLatencyWithFailures] =
      mixed_quantile({{steady_latency_, 1}, {failing_latency_, weight}, {pause_latency_, pause_weight}}, 0.99);
}

void Figures::add_latencies(const Draw& draw, Values& values) const {
  if (latency_p50_.empty()) return;
  values[kLatencyP50] = draw.mean(latency_p50_);
  values[kLatencyP99] = draw.mean(latency_p99_);
  if (model_.never()) values[kLatencyWithFailures] = quantile(steady_latency_, 0.99);
}

Values Figures::values(const Draw& draw) const {
  Values values(kMetrics, kUnmeasured);
  values[kFailuresPerYear] = model_.never() ? 0 : model_.failures_per_year();
  if (overhead_.empty()) return values;
  // Sampling noise can put a small overhead below zero.
  const double overhead = std::max(draw.mean(overhead_), 0.0);
  const double capacity = draw.mean(capacity_);
  values[kOverhead] = overhead;
  if (model_.never() || !draw.cycles.empty())
    values[kCapacityLost] = capacity_lost(overhead, draw.mean(reference_), draw);
  values[kPauseFailovers] = pause_rate_ * kYearMinutes * 60;
  values[kOutputGapFaultFree] = quantile(steady_gap_, 1);
  if (model_.never()) values[kOutputGap] = values[kOutputGapFaultFree];
  add_latencies(draw, values);
  add_failures(draw, values);
  values[kDurationP50] = draw.mean(duration_p50_);
  values[kDurationMax] = *std::max_element(duration_max_.begin(), duration_max_.end());
  for (size_t i = 0; i < 3; ++i) values[kSerialise + i] = draw.mean(checkpoint_parts_[i]);
  values[kCheckpointCycle] = draw.mean(cycle_seconds_);
  values[kCheckpointCost] = overhead * values[kCheckpointCycle];
  values[kStateBytes] = draw.mean(state_);
  values[kCapacity] = capacity * load_.weight;
  values[kUtilisation] = capacity > 0 ? load_.offered / capacity : 0;
  return values;
}

std::vector<double> Figures::recoveries() const {
  std::vector<double> all;
  for (const Cycle& cycle : cycles_)
    if (!cycle.idle) all.push_back(cycle.recovery);
  return all;
}

double Figures::checkpoint_cost() const { return average(overhead_) * checkpoint_cycle(); }
double Figures::checkpoint_duration() const { return average(duration_p50_); }
double Figures::checkpoint_cycle() const { return average(cycle_seconds_); }
double Figures::downtime() const { return mean(&Cycle::down, recovering({})); }
double Figures::state_bytes() const { return average(state_); }

}  // namespace wavetank::tuning
