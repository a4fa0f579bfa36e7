// Dividing a result's wait among the watermark, the job's downtime, checkpoints and commits.
#include "engine/flink/adapter/report/stall_cause.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/ranges.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/common/model/operators/sink.h"
#include "engine/flink/adapter/evidence/plan_history.h"
#include "engine/flink/adapter/reader/lints.h"
#include "engine/flink/adapter/report/unassigned_sources.h"
#include "engine/flink/adapter/verdict/covered_input.h"
#include "faults/timeline.h"

namespace wavetank::flink {
namespace {

/// Batching, the network and a prompt checkpoint stay below this.
constexpr Duration kRoutineDelay = 1_s;
/// A cause is named if it takes at least this fraction of the wait.
constexpr int64_t kNotableFraction = 5;

struct StallPart {
  Duration length;
  std::string text;
};

/// The intervals in which no coordinator process was running.
std::vector<std::pair<Time, Time>> without_coordinator(const adapter::Deployment& deployment,
                                                       const faults::History& history) {
  const auto is_coordinator = [](const std::string& name) { return name.starts_with("coordinator"); };
  const auto all = std::max<size_t>(deployment.layout.coordinators.size(), 1);
  std::vector<std::pair<Time, Time>> intervals;
  std::set<NodeId> down;
  for (const faults::NodeMark& mark : history.node_marks()) {
    if (!is_coordinator(deployment.node_names.at(mark.node))) continue;
    const bool none_before = down.size() == all;
    if (mark.state == NodeState::kUp)
      down.erase(mark.node);
    else
      down.insert(mark.node);
    if (down.size() == all && !none_before) intervals.emplace_back(mark.at, Time::never());
    if (down.size() < all && none_before) intervals.back().second = mark.at;
  }
  return intervals;
}

/// Sums up, within one interval, the times in which the job was down and those in which a checkpoint was in progress.
class JobStates {
 public:
  JobStates(const adapter::Deployment& deployment, const faults::History& history, Time from, Time until)
      : deployment_(deployment), from_(from), leaderless_(without_coordinator(deployment, history)) {
    for (faults::Timeline timeline(history.outline()); timeline.next().at < until; timeline.advance()) {
      if (timeline.next().event == nullptr) continue;
      pass(timeline.next().at);
      observe(*timeline.next().event);
    }
    pass(until);
    down_.text = failed_ ? "the job had failed permanently"
                         : fmt::format("the job was restarting for {}", for_people(down_.length));
    checkpoints_.text = checkpoints_text();
    no_coordinator_.text = fmt::format("the coordinator was unavailable for {}", for_people(no_coordinator_.length));
  }

  const StallPart& down() const { return down_; }
  const StallPart& no_coordinator() const { return no_coordinator_; }
  const StallPart& checkpoints() const { return checkpoints_; }
  /// One of them timed out or was declined, which explains a wait however short that checkpoint was.
  bool checkpoint_failed() const { return checkpoint_failed_ && checkpoints_.length > 0_s; }
  /// The job ran and no checkpoint was in progress.
  const StallPart& between() const { return between_; }

 private:
  struct Progress {
    Duration length;
    Duration longest_step;   // without any event
    size_t waited_for = 0;   // the first task that had not acknowledged then; 0: all had
    bool uploading = false;  // that task had taken its snapshot, and the store had not confirmed it
  };

  void pass(Time at) {
    const Time from = std::max(std::exchange(now_, at), from_);
    if (at <= from) return;
    Duration leaderless;
    for (const auto& [began, ended] : leaderless_)
      leaderless += std::max(std::min(ended, at) - std::max(began, from), 0_s);
    no_coordinator_.length += leaderless;
    (!running_ ? down_ : pending_ != 0 ? checkpoints_ : between_).length += at - from - leaderless;
    if (!running_ || pending_ == 0) return;
    Progress& progress = by_checkpoint_[pending_];
    progress.length += at - from;
    if (at - from <= progress.longest_step) return;
    progress.longest_step = at - from;
    progress.waited_for = first_missing_ < acknowledged_.size() ? first_missing_ : 0;
    progress.uploading = uploading_.contains(static_cast<int64_t>(progress.waited_for));
  }

  void observe(const Event& event) {
    plan_ = planned_by(event).value_or(plan_);
    switch (engine::kind_of(event)) {
      case engine::EventKind::kJobRunning:
        running_ = true;
        break;
      case engine::EventKind::kJobFailed:
        failed_ = true;
        [[fallthrough]];
      case engine::EventKind::kJobFailing:
      case engine::EventKind::kJobDeploying:
        running_ = false;
        pending_ = 0;
        break;
      case engine::EventKind::kCheckpointTriggered:
        pending_ = engine::checkpoint_of(event);
        first_missing_ = static_cast<size_t>(plan_.first_task);
        acknowledged_.assign(first_missing_ + plan_.tasks, false);
        uploading_.clear();
        break;
      case engine::EventKind::kSnapshotTaken:
        if (engine::checkpoint_of(event) == pending_) uploading_.insert(engine::task_of(event));
        break;
      case engine::EventKind::kSnapshotStored:
        uploading_.erase(engine::task_of(event));
        break;
      case engine::EventKind::kCheckpointAcknowledged:
        if (engine::checkpoint_of(event) != pending_) break;
        acknowledged_.at(static_cast<size_t>(engine::task_of(event))) = true;
        while (first_missing_ < acknowledged_.size() && acknowledged_[first_missing_]) ++first_missing_;
        break;
      case engine::EventKind::kCheckpointAborted:
        if (const auto reason =
                static_cast<engine::AbortReason>(engine::read<engine::events::CheckpointAborted>(event).reason);
            reason != engine::AbortReason::kJobRestarted && reason != engine::AbortReason::kSubsumed)
          checkpoint_failed_ |= now_ > from_;
        [[fallthrough]];
      case engine::EventKind::kCheckpointCompleted:
        if (engine::checkpoint_of(event) == pending_) pending_ = 0;
        break;
      default:
        break;
    }
  }

  std::string checkpoints_text() const {
    if (by_checkpoint_.empty()) return {};
    const auto slowest =
        std::ranges::max_element(by_checkpoint_, {}, [](const auto& one) { return one.second.length; });
    std::vector<int64_t> slow;
    for (const auto& [checkpoint, progress] : by_checkpoint_)
      if (progress.length * 10 >= slowest->second.length) slow.push_back(checkpoint);
    const size_t task = slowest->second.waited_for;
    return fmt::format(
        "{} did not complete for {}{}",
        slow.size() == 1 ? fmt::format("checkpoint {}", slow.front())
                         : fmt::format("checkpoints {} to {}", slow.front(), slow.back()),
        for_people(checkpoints_.length),
        task == 0 ? ""
                  : fmt::format(" (waiting for {}task {})", slowest->second.uploading ? "the snapshot upload of " : "",
                                deployment_.task_names()[task]));
  }

  const adapter::Deployment& deployment_;
  PlanSpan plan_{.tasks = static_cast<uint32_t>(deployment_.plan.tasks.size())};
  Time from_;
  std::vector<std::pair<Time, Time>> leaderless_;
  std::set<int64_t> uploading_;  // tasks
  StallPart no_coordinator_;
  Time now_;
  bool running_ = false;
  bool failed_ = false;
  bool checkpoint_failed_ = false;
  int64_t pending_ = 0;             // the checkpoint in progress
  std::vector<bool> acknowledged_;  // by task, from 1
  size_t first_missing_ = 1;
  std::map<int64_t, Progress> by_checkpoint_;
  StallPart down_;
  StallPart checkpoints_;
  StallPart between_;
};

/// The job ran and no checkpoint was slow, and yet the result did not come: the source, the coordinator or the commit.
std::string other_stall(const faults::History& history, const adapter::ResultWait& wait, Duration length,
                        bool unaligned) {
  const adapter::InputPlace& input = wait.input.place;
  bool passed_over = false;
  uint32_t in_flight = 0;  // checkpoints that completed after the input was read
  for (const CoveredInput& covered : covered_inputs(history)) {
    if (covered.completed < wait.input.arrival) continue;
    if (covered.completed > wait.until) break;
    const auto end = covered.ends.find({input.source->topic, input.partition});
    // The log starts with its producer's epoch, so a record's offset is above its index.
    if (end == covered.ends.end() || end->second <= input.index + 1) {
      passed_over |= covered.completed > wait.input.arrival + kRoutineDelay;
      continue;
    }
    if (covered.emitted) {  // the record may have been in a lookup or a channel
      ++in_flight;
      continue;
    }
    const Duration late = wait.until - std::max(covered.completed, wait.from);
    if (late * 2 <= length || late <= kRoutineDelay) break;
    return fmt::format("the output of completed checkpoint {} did not reach the consumer for {}", covered.checkpoint,
                       for_people(late));
  }
  if (unaligned && in_flight > 1 && !passed_over)
    return fmt::format("the input waited for {} behind other records in flight", for_people(length));
  return passed_over ? fmt::format("the job fell behind in reading partition {}", input.partition_name())
                     : fmt::format("the wait for the next checkpoint took {}", for_people(length));
}

/// The retries of lookups and functions in an interval, if they span a notable part of it; else "".
std::string retries_text(const adapter::Deployment& deployment, const faults::History& outline, Time from, Time until) {
  uint64_t retries = 0;
  Time last = from;
  std::string task;
  for (size_t i = 0; i < outline.size(); ++i) {
    const Event& event = outline[i];
    if (engine::kind_of(event) != engine::EventKind::kRecordsRetried || event.at < from || event.at > until) continue;
    retries += static_cast<uint64_t>(engine::read<engine::events::RecordsRetried>(event).records);
    last = std::max(last, event.at);
    if (task.empty()) task = deployment.task_names().at(static_cast<size_t>(engine::task_of(event)));
  }
  if (last - from <= std::max((until - from) / kNotableFraction, kRoutineDelay)) return {};
  return fmt::format("failed calls were retried {} time{}, first in task {}", retries, retries == 1 ? "" : "s", task);
}

}  // namespace

Duration normal_commit_wait(const harness::Scenario& scenario) {
  return std::max(adapter::engine_of(scenario).checkpoint.interval, adapter::engine_of(scenario).checkpoint.min_pause) +
         kRoutineDelay;
}

std::string stall_cause(const adapter::Deployment& deployment, const faults::History& history,
                        const adapter::ResultWait& wait) {
  if (wait.input.place.source == nullptr) return {};
  if (const auto unassigned = find_unassigned_source(deployment, history, wait.from, wait.until))
    return unassigned->text();
  const Duration notable = (wait.until - wait.from) / kNotableFraction;
  const Time released = std::clamp(wait.input.arrival, wait.from, std::max(wait.until, wait.from));
  const JobStates job(deployment, history, released, wait.until);
  std::vector<std::string> causes;
  const std::string partition = wait.input.place.partition_name();
  if (wait.input.arrival == Time::never())
    causes.push_back(fmt::format("idle partition {} held back the watermark", partition));
  else if (released - wait.from > std::max(notable, wait.out_of_order + kRoutineDelay))
    causes.push_back(
        fmt::format("partition {} held back the watermark for {}", partition, for_people(released - wait.from)));
  if (job.no_coordinator().length > std::min(notable, kRoutineDelay)) causes.push_back(job.no_coordinator().text);
  if (ranges::any_of(deployment.job.vertices, engine::is_lookup))
    if (std::string retries = retries_text(deployment, history.outline(), released, wait.until); !retries.empty())
      causes.push_back(std::move(retries));
  // Without transactions, no result waits for a checkpoint.
  const bool commits = has_transactional_sink(deployment.job);
  if (job.checkpoint_failed() || (commits && job.checkpoints().length > std::max(notable, kRoutineDelay)))
    causes.push_back(job.checkpoints().text);
  if (job.down().length > 0_s) causes.push_back(job.down().text);
  // Beside another cause even a wait of less than an interval is named, so that the parts account for the whole.
  const Duration normal = causes.empty() ? normal_commit_wait(*deployment.scenario) : kRoutineDelay;
  if (const Duration running = job.between().length + job.checkpoints().length;
      !commits && running > std::max(notable, kRoutineDelay))
    causes.push_back(
        fmt::format("the job ran for {} before it had read the input and written the result", for_people(running)));
  if (commits && job.between().length > std::max(notable, normal))
    causes.push_back(
        other_stall(history, wait, job.between().length, adapter::engine_of(*deployment.scenario).unaligned()));
  return fmt::format("{}", fmt::join(causes, "; "));
}

adapter::JobCourse course_of(const adapter::Deployment& deployment, const faults::History& history) {
  // A sink that does not renew its transactions, as in Flink, sends its results like a Kafka producer.
  const bool holds = engine::expiry_policy(adapter::engine_of(*deployment.scenario)).renews;
  adapter::JobCourse job{
      .commit_wait = normal_commit_wait(*deployment.scenario),
      .cause = [&](const adapter::ResultWait& wait) { return stall_cause(deployment, history, wait); },
      .writes = holds ? adapter::SinkWrites::kInFullBatches : adapter::SinkWrites::kAtOnce};
  const faults::History& outline = history.outline();
  for (size_t i = 0; i < outline.size(); ++i) {
    job.finished |= engine::kind_of(outline[i]) == engine::EventKind::kJobFinished;
    if (engine::kind_of(outline[i]) == engine::EventKind::kJobRunning)
      job.running = std::min(job.running, outline[i].at);
  }
  return job;
}

}  // namespace wavetank::flink
