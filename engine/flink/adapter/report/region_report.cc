// Folding the events of region restarts into a table, caveats and intervals of lag.
#include "engine/flink/adapter/report/region_report.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/job/variants.h"
#include "engine/flink/adapter/evidence/plan_history.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/model/control/region_events.h"
#include "engine/flink/model/control/restart.h"
#include "engine/flink/model/roles/vocabulary.h"
#include "faults/timeline.h"

namespace wavetank::flink {
namespace {

/// "orders/0, orders/1 and 12 more"; "none".
std::string listed_tasks(const std::set<int64_t>& tasks, const std::vector<std::string>& names) {
  constexpr size_t kMostNamed = 6;
  std::vector<std::string> named;
  for (const int64_t task : tasks)
    if (named.size() < kMostNamed) named.push_back(names.at(static_cast<size_t>(task)));
  if (named.empty()) return "none";
  const std::string more = tasks.size() > kMostNamed ? fmt::format(" and {} more", tasks.size() - kMostNamed) : "";
  return fmt::format("{}{}", fmt::join(named, ", "), more);
}

class RegionRestartTable {
 public:
  explicit RegionRestartTable(std::vector<std::string> task_names) : names_(std::move(task_names)) {}

  void observe(const Event& event) {
    using engine::EventKind;
    if (engine::flink::kTaskRestarting.matches(event)) {
      restarting_.insert(event.values[0]);
      running_.erase(event.values[0]);
    }
    const EventKind kind = engine::kind_of(event);
    if (kind == EventKind::kTaskRunning) running_.insert(engine::task_of(event));
    if (kind != EventKind::kJobFailing) return;
    const auto failing = engine::read<engine::events::JobFailing>(event);
    if (!engine::flink::is_regional(event)) {
      running_.clear();
      // A rescale and a change of leader restart all tasks in Flink too.
      widened_ |= failing.task != 0 || failing.reason == static_cast<int64_t>(engine::FailureReason::kNoSlots) ||
                  failing.reason == static_cast<int64_t>(engine::FailureReason::kRestore);
    }
    if (restarting_.empty()) return;
    table_.rows.push_back({for_people(event.at - Time{}), std::string(engine::flink::reason_name(kind, failing.reason)),
                           listed_tasks(std::exchange(restarting_, {}), names_), listed_tasks(running_, names_)});
  }

  const Details::Table& table() const { return table_; }
  /// The whole job restarted for a failure that Flink would confine to a region.
  bool widened() const { return widened_; }

 private:
  std::vector<std::string> names_;
  std::set<int64_t> running_;
  std::set<int64_t> restarting_;  ///< for the job.failing that comes next
  Details::Table table_{
      "Region restarts", {"Time", "Reason", "Restarted tasks", "Tasks that kept running"}, {}, "region-restarts"};
  bool widened_ = false;
};

class RegionLag {
 public:
  explicit RegionLag(Duration slack) : slack_(slack) {}

  void observe(const Event& event, Time at) {
    if (engine::flink::kTaskRestarting.matches(event)) {
      for (auto& [id, partition] : partitions_)
        if (partition.reader == event.values[0]) restart(partition, event.attempt, at);
    } else if (engine::kind_of(event) == engine::EventKind::kIngestAcknowledged) {
      const auto [topic, partition, records] = engine::read<engine::events::IngestAcknowledged>(event);
      partitions_[{topic, partition}].logged.emplace_back(at, records);
    } else if (engine::kind_of(event) == engine::EventKind::kSourceProgress) {
      const auto progress = engine::read<engine::events::SourceProgress>(event);
      Partition& partition = partitions_[{progress.topic, progress.partition}];
      if (event.attempt > partition.failed_attempt) read(partition, progress, at);
    }
  }

  std::vector<Interval> take() { return std::move(lags_); }

 private:
  struct Partition {
    std::vector<std::pair<Time, int64_t>> logged;  ///< how many records the log had
    int64_t reader = 0;
    uint32_t failed_attempt = 0;
    int64_t backlog = 0;        ///< at the last read without lag
    std::optional<size_t> lag;  ///< an index into lags_
  };

  static int64_t logged_at(const Partition& partition, Time at) {
    const auto after = std::ranges::upper_bound(partition.logged, at, {}, &std::pair<Time, int64_t>::first);
    return after == partition.logged.begin() ? 0 : std::prev(after)->second;
  }

  void restart(Partition& partition, uint32_t attempt, Time at) {
    partition.failed_attempt = attempt;
    if (partition.lag) return;
    partition.lag = lags_.size();
    lags_.push_back({at, at});
  }

  void read(Partition& partition, const engine::events::SourceProgress& progress, Time at) {
    partition.reader = progress.task;
    if (!partition.lag) {
      partition.backlog = std::max<int64_t>(logged_at(partition, at) - progress.offset, 0);
      return;
    }
    lags_[*partition.lag].ended = at;
    if (progress.offset + partition.backlog >= logged_at(partition, at - slack_)) partition.lag.reset();
  }

  Duration slack_;
  std::map<std::pair<int64_t, int64_t>, Partition> partitions_;  ///< by topic and number
  std::vector<Interval> lags_;
};

}  // namespace

void describe_region_restarts(const faults::History& history, const adapter::Deployment& deployment, Details& details) {
  const engine::EngineConfig& config = adapter::engine_of(*deployment.scenario);
  if (!engine::flink::restarts_by_region(config) || deployment.plan.regions < 2) return;
  RegionRestartTable restarts(deployment.task_names());
  const faults::History& outline = history.outline();
  bool has_regions = true;  // in the current plan
  for (size_t i = 0; i < outline.size(); ++i) {
    if (const std::optional<PlanSpan> plan = planned_by(outline[i]))
      has_regions =
          engine::make_plan(deployment.job, deployment.variants.at(static_cast<size_t>(plan->plan))).regions > 1;
    if (has_regions) restarts.observe(outline[i]);
  }
  if (!restarts.table().rows.empty()) details.tables.push_back(restarts.table());
  if (restarts.widened() && config.models_flink())
    adapter::add_timing_caveat(
        kFlinkRegionDeployment,
        "All regions restarted because the job failed while it was being deployed, or because the checkpoint metadata "
        "could not be read. Flink deploys each region separately, and would have restarted only the failed ones.",
        {.faster = adapter::kUnbounded}, details);
}

std::vector<Interval> lag_of_restarted_regions(const faults::History& history, Duration slack) {
  const faults::History& outline = history.outline();
  bool restarted = false;
  for (size_t i = 0; i < outline.size() && !restarted; ++i)
    restarted = engine::flink::kTaskRestarting.matches(outline[i]);
  if (!restarted) return {};
  RegionLag lag(slack);
  for (faults::Timeline timeline(history); !timeline.done(); timeline.advance())
    if (const Event* event = timeline.next().event) lag.observe(*event, timeline.next().at);
  return lag.take();
}

}  // namespace wavetank::flink
