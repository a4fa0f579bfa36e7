// Trial: one world of a tuning: endless input, watched while it runs, stopped when enough has been seen.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "faults/recovery.h"
#include "systems/barrier/world/run_context.h"
#include "systems/pipeline/spec.h"
#include "tuning/observation.h"

namespace wavetank::tuning {

/// A timeout or an interval that no trial reaches.
constexpr Duration kNever = 86'400_s * 399;

/// The scenario as a trial runs it: generated input without end, at `load` times its rate. The longest window is
/// `window_phase` of its length old when the run begins: where the checkpoint interval divides that length, checkpoints
/// would else meet its state always as small, or always as large. Partitions that fall silent do so at the start.
scenarios::Scenario endless(scenarios::Scenario scenario, double load, double window_phase = 0);
/// Simulated records per second in the long run: partitions that fall silent contribute none.
double sustained_rate(const scenarios::Scenario& scenario);
/// 0 if it has none.
Duration longest_window(const scenarios::Scenario& scenario);
/// Measurements whose results matter begin after this: the longest window has ended once, and the job has started.
Duration warm_up(const scenarios::Scenario& scenario);

/// Whether the window is so long that a trial does not wait for two of its ends.
bool has_long_window(const scenarios::Scenario& scenario);

/// Measurements of work alone begin here: as warm_up(), but nobody waits for the end of a long window.
Time busy_from(const scenarios::Scenario& scenario);

/// When a trial triggers its first checkpoint, so that it need not wait a whole interval for one. Time{}, which means
/// the usual time, if that would save little.
Time early_checkpoint(const scenarios::Scenario& scenario);

/// A checkpoint as a trial saw it.
struct CheckpointSeen {
  Time triggered;
  int64_t bytes = 0;  ///< 0 unless it was completed
  Time taken{};       ///< when the last task had taken its snapshot: what came later is in the next one
  Time completed = Time::never();
};

/// The place of the first checkpoint that was triggered at `from` or later and found the state filled: with at least
/// 95 % of the median size of those after it. None while that cannot be said. A state that grows for ever counts as
/// filled after `most` checkpoints.
std::optional<size_t> first_filled(const std::vector<CheckpointSeen>& checkpoints, Time from, size_t most);

class Trial final : public Observer {
 public:
  /// `scenario` has endless input and must outlive the trial; its faults are those of the world.
  Trial(const scenarios::Scenario& scenario, uint64_t seed);

  /// Goes on until `enough`, which is asked several times a second, or until `limit`; false if it came to the limit.
  bool run(const std::function<bool()>& enough, Time limit);

  /// The event time of what comes at the beginning.
  int64_t epoch_ns() const {
    return pipeline::kEventEpochNs + pipeline::workload_of(*context_.deployment.scenario).ahead.ns;
  }
  /// When the longest window first ends.
  Time first_window_end() const {
    const scenarios::Scenario& scenario = *context_.deployment.scenario;
    return Time{} + longest_window(scenario) - pipeline::workload_of(scenario).ahead;
  }
  Time now() const { return context_.world->cluster().now(); }
  const faults::History& history() const { return context_.history; }
  const faults::ProgressCurve& progress() const { return progress_; }
  /// Records that have come to clients by `at`.
  int64_t arrived(Time at) const;
  /// How far the job is behind at `at`.
  int64_t lag(Time at) const { return arrived(at) - progress_.at(at); }
  bool running() const { return running_; }
  std::optional<Time> first_running() const { return first_running_; }
  /// The job has failed permanently.
  bool failed() const { return failed_; }
  const pipeline::Deployment& deployment() const { return context_.deployment; }
  /// The names of the workers on which no task has been deployed so far.
  std::vector<std::string> idle_workers() const;
  uint64_t completed() const { return completed_; }
  /// In the order of their triggers.
  const std::vector<CheckpointSeen>& checkpoints() const { return checkpoints_; }
  /// The times of one result.
  struct ResultTimes {
    Time readable;  ///< for a reader of committed output
    Time due;       ///< where its latency starts, as in a run
    Time own;       ///< its event time, which for a window is the end
    friend auto operator<=>(const ResultTimes&, const ResultTimes&) = default;
  };
  /// Tells of each result that the reader of committed output had in [from, until).
  void each_result(Time from, Time until, const std::function<void(const ResultTimes&)>& tell) const;

  void observe(const Event& event) override;
  void due(uint64_t token) override;

 private:
  CheckpointSeen* checkpoint(int64_t number);

  barrier::RunContext context_;
  faults::ProgressCurve progress_;
  bool running_ = false;
  bool failed_ = false;
  std::set<NodeId> busy_workers_;
  std::optional<Time> first_running_;
  uint64_t completed_ = 0;
  std::vector<CheckpointSeen> checkpoints_;
  std::map<int64_t, size_t> places_;  // of checkpoints, by number
  std::function<bool()> enough_;
  bool stopped_ = false;
};

}  // namespace wavetank::tuning
