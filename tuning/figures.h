// Figures: from what was observed of a candidate to the named metrics by which candidates are compared.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/suite/failure_model.h"
#include "tuning/result/result.h"
#include "tuning/sample.h"

namespace wavetank::tuning {

struct MetricKind {
  std::string_view name;
  Unit unit;
  std::string_view sentence;
  uint32_t percent = 0;  ///< a quantile over recoveries, whose bounds are order statistics; else 0
};
/// All metrics, in the order of Values.
std::span<const MetricKind> metric_kinds();
/// The place of the metric called `name`; metric_kinds().size() if there is none.
size_t metric_place(std::string_view name);

/// What `wavetank explain` says of the metric called `name`; "" if there is none.
std::string explain_metric(std::string_view name);

/// One number for each metric; NaN for what was not measured.
using Values = std::vector<double>;

/// The capacity without checkpoints. Candidates share it unless their parameters change it.
struct Reference {
  std::vector<BaselineObservation> worlds;        ///< without checkpoints, by number of the seed
  std::vector<double> capacity;                   ///< simulated records a second in them
  double weight = 1;                              ///< records that each simulated one stands for
  const scenarios::Scenario* scenario = nullptr;  ///< the one that is measured; not owned
  double overload = 0;                            ///< records per second that saturate the job; 0: not known yet
  Time ends{};                                    ///< of each of `worlds`

  /// What the job can process, in records as the scenario's author counts them.
  double records_a_second() const;
};

/// What comes to one candidate's job, which a parameter may be about.
struct Load {
  double offered = 0;         ///< simulated records a second
  double weight = 1;          ///< records that each simulated one stands for
  double interval = 0;        ///< seconds between the triggers of checkpoints, as the settings ask for
  double pause_timeouts = 0;  ///< per second and worker
  uint32_t concurrent = 1;    ///< checkpoints that may be in progress at once
};

/// Costs, and a capacity, other than those that were simulated: what a figure would be if they were so many times as
/// large.
struct CostFactors {
  double checkpoint = 1;  ///< capacity taken by, and duration of, a checkpoint
  double restore = 1;     ///< time from the first task that fetches its state until the job runs
  double restart = 1;     ///< time from a failure until tasks fetch their state
  double capacity = 1;    ///< records a second that the job can process; half of it is twice the load
};

/// One candidate's observations in the units of metrics. See docs/tuning.md for the derivations.
class Figures {
 public:
  Figures(const Sample& sample, const Reference& reference, const scenarios::FailureModel& model, const Load& load,
          const CostFactors& factors = {});

  Values values(const Draw& draw) const;
  Values values() const { return values(everything(cycles_.size())); }
  /// Recovery times, in seconds. Failures of idle workers have none.
  std::vector<double> recoveries() const;
  size_t cycles() const { return cycles_.size(); }

  // What closed forms ask for.
  double mtbf() const;             ///< seconds between two failures that do not hit an idle worker
  double checkpoint_cost() const;  ///< seconds of capacity for one checkpoint
  double checkpoint_duration() const;
  double checkpoint_cycle() const;
  double downtime() const;

  double state_bytes() const;

  /// Failovers per second that pauses cause.
  double pause_rate() const { return pause_rate_; }

 private:
  /// One cycle, in seconds.
  struct Cycle {
    double failures, down, since_trigger, recovery, lag_area, lag_max, over_limit, rework_records, gap;
    double phases[5];
    bool idle;
  };
  Cycle scaled(const CycleObservation& seen, const Sample& sample, const CostFactors& factors) const;
  /// The draw without failures of idle workers. If that leaves none, all recoveries of the sample.
  Draw recovering(const Draw& draw) const;
  /// A cost per second, of failures and pause failovers together.
  double per_second(double Cycle::*member, const Draw& draw) const;
  /// The mean cost of a pause failover: as simulated, or else that of an ordinary failure.
  double of_pause(double Cycle::*member, const Draw& draw) const;
  void add_recoveries(const Draw& recovered, Values& values) const;
  double capacity_lost(double overhead, double capacity, const Draw& draw) const;
  /// What failures do, as far as some were simulated.
  void add_failures(const Draw& draw, Values& values) const;
  void add_latencies(const Draw& draw, Values& values) const;
  double mean(double Cycle::*member, const Draw& draw) const;

  const scenarios::FailureModel& model_;
  Load load_;
  std::vector<double> reference_;
  std::vector<double> overhead_;  // by seed
  std::vector<double> capacity_;
  std::vector<double> latency_p50_, latency_p99_, duration_p50_, duration_max_, cycle_seconds_, state_;
  std::vector<double> checkpoint_parts_[3];
  LatencyCounts steady_latency_;
  double steady_seconds_ = 0;
  LatencyCounts failing_latency_;
  std::vector<Cycle> cycles_;
  std::vector<Cycle> pauses_;
  LatencyCounts pause_latency_;
  double pause_rate_ = 0;
  double exposure_ = 1;             // the share of failures that the cycles represent
  std::vector<double> steady_gap_;  // by seed
  bool several_failures_ = false;
};

/// The middle of the cell in which the quantile lies, in seconds; NaN of nothing.
double quantile(const LatencyCounts& counts, double share);
/// The nearest rank.
double quantile(std::vector<double> values, double share);

}  // namespace wavetank::tuning
