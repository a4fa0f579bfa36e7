// A longer outage adds its length to the output gap. It adds more to the recovery, because a job that is busy for the
// share u of its time needs u / (1 - u) seconds to work off each second of backlog.
#include "engine/common/adapter/advice/turning_points.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <optional>

#include "base/ranges.h"
#include "engine/common/adapter/advice/settings.h"
#include "engine/common/adapter/scale/busy.h"
#include "engine/common/adapter/scale/job_shape.h"
#include "harness/suite/limited_times.h"
#include "harness/suite/margin_estimate.h"
#include "harness/time_limits.h"

namespace wavetank::adapter {
namespace {

constexpr std::string_view kPodStartKey = "engine.kubernetes.pod_start";
constexpr std::string_view kStoreKey = "cluster.object_store.per_client";
constexpr std::string_view kStateKey = "job.state";

constexpr double kShortestPodStart = 2;
constexpr double kLongestPodStart = 600;
constexpr double kSlowestStore = 10e6;
constexpr double kFastestStore = 1000e6;
constexpr double kLargestStatePerWorker = 200e9;
constexpr double kLeastPlausibleLoad = 0.05;
constexpr double kHighestPlausibleLoad = 0.9;

constexpr double kNoBound = std::numeric_limits<double>::max();

/// To two significant digits. `value` is at least 1.
int64_t rounded_down_value(double value) {
  int64_t step = 1;
  while (value >= static_cast<double>(100 * step)) step *= 10;
  return static_cast<int64_t>(value) / step * step;
}

class TurningPoints {
 public:
  TurningPoints(const harness::Scenario& scenario, const harness::ScenarioResult& result,
                std::span<const harness::RunResult* const> runs)
      : settings_(scenario),
        result_(result),
        runs_(runs),
        passed_(result.conclusion != harness::ScenarioResult::Conclusion::kFailed),
        load_(adapter::cpu_load_of(scenario).value_or(1)) {
    for (const harness::RunResult* run : runs)
      for (const faults::Recovery& episode : run->episodes)
        if (!episode.disturbance) add(*run, episode);
  }

  void describe(harness::Assumption& assumption) const {
    if (load_ >= 1 || ranges::any_of(runs_, has_unexplained_result)) return;
    if (assumption.key == harness::kLoadKey) describe_load(assumption);
    if (assumption.key == kPodStartKey) describe_pod_start(assumption);
    if (assumption.key == kStoreKey) describe_store(assumption);
    if (assumption.key == kStateKey) describe_state(assumption);
  }

 private:
  static bool has_unexplained_result(const harness::RunResult* run) {
    return harness::has_no_result(run->outcome) || ranges::any_of(run->episodes, &faults::Recovery::censored) ||
           !ranges::all_of(harness::violated_by(*run), harness::is_time_limit);
  }

  void add(const harness::RunResult& run, const faults::Recovery& episode) {
    const auto faults = static_cast<double>(std::max<size_t>(episode.faults.size(), 1));
    // A new JobManager must run before it can request the pods of its TaskManagers.
    const bool starts_in_turn = ranges::any_of(run.ledger, [&](const faults::LedgerEntry& fault) {
      return ranges::contains(fault.roles, "coordinator") && ranges::contains(fault.roles, "worker");
    });
    for (const harness::LimitedTime& time : harness::limited_times(result_, run)) {
      const double slack = adapter::seconds_in(time.limit - (time.limits_recovery() ? episode.total() : time.measured));
      const double outage = (time.limits_recovery() ? slack * (1 - load_) : slack) / faults;
      restore_slack_ = std::min(restore_slack_.value_or(outage), outage);
      const double of_pod = starts_in_turn ? outage / 2 : outage;
      pod_slack_ = std::min(pod_slack_.value_or(of_pod), of_pod);
    }
  }

  const char* comparison(bool more_is_worse) const { return passed_ == more_is_worse ? "over" : "under"; }

  void describe_load(harness::Assumption& assumption) const {
    const std::optional<double> load = harness::estimate_highest_load(settings_.scenario(), result_, runs_, load_);
    if (!load || *load < kLeastPlausibleLoad || *load > kHighestPlausibleLoad || (*load > load_) != passed_) return;
    const int percent = static_cast<int>(20 * *load) * 5;
    assumption.turning_value = fmt::format("{}%", percent);
    assumption.turning_point = fmt::format("the job is {} {} % busy", comparison(true), percent);
  }

  void describe_pod_start(harness::Assumption& assumption) const {
    const double assumed = adapter::seconds_in(settings_.get<Duration>(assumption.key));
    const double seconds = assumed + pod_slack_.value_or(kNoBound);
    if (seconds < kShortestPodStart || seconds > kLongestPodStart || (seconds > assumed) != passed_) return;
    const Duration time = 1_s * rounded_down_value(seconds);
    assumption.turning_value = format_option(time);
    assumption.turning_point = fmt::format("a new pod takes {} {} to start", comparison(true), for_people(time));
  }

  double store_bytes_per_second() const {
    return static_cast<double>(settings_.get<Bandwidth>(kStoreKey).bits_per_second) / 8;
  }

  double workers() const { return std::max(settings_.get<uint32_t>("cluster.workers.count"), 1U); }
  double state_bytes() const { return static_cast<double>(adapter::job_of(settings_.scenario()).state.bytes); }

  /// How long a worker may take to download its state; none if that has no bound or cannot be short enough.
  std::optional<double> longest_download() const {
    if (!restore_slack_ || store_bytes_per_second() <= 0 || (*restore_slack_ > 0) != passed_) return std::nullopt;
    const double seconds = state_bytes() / workers() / store_bytes_per_second() + *restore_slack_;
    return seconds > 0 ? std::optional(seconds) : std::nullopt;
  }

  void describe_store(harness::Assumption& assumption) const {
    const double rate = state_bytes() / workers() / longest_download().value_or(kNoBound);
    if (rate < kSlowestStore || rate > kFastestStore) return;
    const int64_t megabytes = rounded_down_value(rate / 1e6);
    assumption.turning_value = fmt::format("{}MB/s", megabytes);
    assumption.turning_point =
        fmt::format("the checkpoint storage gives each machine {} {} MB/s", comparison(false), megabytes);
  }

  void describe_state(harness::Assumption& assumption) const {
    const double bytes = longest_download().value_or(0) * store_bytes_per_second();
    if (bytes < 1e6 || bytes > kLargestStatePerWorker) return;
    const double gigabytes = static_cast<double>(rounded_down_value(bytes * workers())) / 1e9;
    assumption.turning_value = fmt::format("{:g}GB", gigabytes);
    assumption.turning_point = fmt::format("the job has {} {:g} GB of state", comparison(true), gigabytes);
  }

  ScenarioSettings settings_;
  const harness::ScenarioResult& result_;
  std::span<const harness::RunResult* const> runs_;
  bool passed_;
  double load_;
  // By how many seconds each restore, or each start of a pod, may grow. None: no restart has a limit.
  std::optional<double> restore_slack_;
  std::optional<double> pod_slack_;
};

}  // namespace

bool has_plausible_range(std::string_view key) {
  return key == harness::kLoadKey || key == kPodStartKey || key == kStoreKey || key == kStateKey;
}

void add_turning_points(const harness::Scenario& scenario, const harness::ScenarioResult& result,
                        std::span<const harness::RunResult* const> runs,
                        std::vector<harness::Assumption>& assumptions) {
  const TurningPoints points(scenario, result, runs);
  for (harness::Assumption& assumption : assumptions) points.describe(assumption);
}

}  // namespace wavetank::adapter
