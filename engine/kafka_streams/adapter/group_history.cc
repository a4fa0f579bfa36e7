// Milestones, counters and lanes from the events of threads and coordinators.
#include "engine/kafka_streams/adapter/group_history.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/kafka/model/protocol/events.h"
#include "engine/kafka/model/protocol/request.h"
#include "engine/kafka_streams/model/group_client.h"

namespace wavetank::kafka_streams {
namespace {

constexpr size_t kMostLanes = 32;

}  // namespace

GroupHistory::GroupHistory(const Application& application, uint32_t (*unit_of)(engine::PartitionId),
                           const Cluster& cluster)
    : application_(application),
      unit_of_(unit_of),
      tasks_(application.topology.tasks + 1),
      counters_{{"commits", 0},
                {"rebalances", 0},
                {"restored changelog records", 0},
                {"timed-out transactions", 0},
                {"wiped stores", 0}},
      cluster_(cluster),
      preloaded_(application.config.preload.entries == 0) {}

void GroupHistory::follow(const Event& event, std::vector<Milestone>& out) {
  zombie_writes_.observe(event);
  if (unclean_stores_.discards(event) && application_.config.exactly_once()) ++counters_["wiped stores"];
  last_event_ = std::max(last_event_, event.at);
  const auto [first, second, third, fourth, fifth] = event.values;
  if (kTaskRead.matches(event)) {
    const engine::PartitionId partition{static_cast<uint32_t>(second), static_cast<uint32_t>(third)};
    out.push_back({Milestone::kRead, unit_of_(partition), event.attempt, fourth});
  } else if (kCommit.matches(event)) {
    if (event.phase == kBegun) out.push_back({Milestone::kSaving});
    if (event.phase != kDone) return;
    out.push_back({Milestone::kCommitted});
    ++counters_["commits"];
  } else if (kTaskCommitted.matches(event)) {
    tasks_[static_cast<size_t>(first)].finished |= third != 0;
    follow_task(event, out);
  } else if (kTaskAssigned.matches(event) || kTaskKept.matches(event) || kTaskRunning.matches(event) ||
             kTaskClosed.matches(event)) {
    follow_task(event, out);
  } else if (kTaskRestored.matches(event)) {
    counters_["restored changelog records"] += second;
  } else if (kStoreWiped.matches(event)) {
    ++counters_["wiped stores"];
  } else if (kClientFailed.matches(event)) {
    fatal_errors_.try_emplace({event.node, cluster_.incarnation(event.node)}, static_cast<FatalError>(event.phase));
  } else {
    preloaded_ |= kPreloaded.matches(event);
    if (kDirectoryFailed.matches(event)) failed_directories_.insert(event.node);
    follow_brokers(event, out);
  }
}

void GroupHistory::follow_task(const Event& event, std::vector<Milestone>& out) {
  const auto id = static_cast<TaskId>(event.values[0]);
  Task& task = tasks_[id];
  const Address thread{event.node, event.actor};
  if (kTaskRunning.matches(event)) {
    restarts_ += started_.insert(id).second ? 0 : 1;
    task.threads.insert(thread);
  }
  if (kTaskAssigned.matches(event) || kTaskClosed.matches(event)) task.threads.erase(thread);
  if (kTaskAssigned.matches(event) && event.attempt >= task.generation) {
    if (task.running) interrupt(id, event.at, out);
    task.generation = event.attempt;
    task.owner = thread;
    task.incarnation = cluster_.incarnation(event.node);
    task.member = event.values[2];
    begin_span(task, "restoring", event.at);
    out.push_back({Milestone::kAssigned, id, event.attempt});
    out.push_back({Milestone::kRestoring, id, event.attempt});
  }
  if (task.owner != thread) return;
  if (kTaskKept.matches(event)) task.member = event.values[2];
  if (kTaskClosed.matches(event)) {
    // A clean hand-over is no failure.
    if (event.phase == kDirty) interrupt(id, event.at, out);
    task.running = false;
    begin_span(task, nullptr, event.at);
  }
  // An owner that was declared dead can also go on, if the coordinator fails before it has stored that.
  resume(id, event.at, out);
}

void GroupHistory::resume(TaskId id, Time at, std::vector<Milestone>& out) {
  Task& task = tasks_[id];
  if (task.running || !task.threads.contains(task.owner)) return;
  task.running = true;
  task.down = false;
  begin_span(task, "running", at);
  out.push_back({Milestone::kServing, id, task.generation});
}

void GroupHistory::follow_brokers(const Event& event, std::vector<Milestone>& out) {
  const auto [first, second, third, fourth, fifth] = event.values;
  open_.observe(event);
  if (kafka::kTransactionTimedOut.matches(event)) ++counters_["timed-out transactions"];
  if (kafka::kGroupStable.matches(event)) ++counters_["rebalances"];
  if (kafka::kCoordinatorLoaded.matches(event) &&
      engine::PartitionId{static_cast<uint32_t>(first), static_cast<uint32_t>(second)} ==
          kafka::coordinator_topics(application_.layout).of_group(kGroup)) {
    coordinator_ = event.node;
    // The new coordinator knows no expiry that its predecessor had not stored.
    for (TaskId id = 1; id < tasks_.size(); ++id)
      if (const Task& task = tasks_[id]; task.down && cluster_.state(task.owner.node) == NodeState::kUp &&
                                         cluster_.incarnation(task.owner.node) == task.incarnation)
        resume(id, event.at, out);
  }
  if (event.node != coordinator_) return;
  if (!kafka::kMemberExpired.matches(event) && !kafka::kMemberLeft.matches(event)) return;
  for (TaskId id = 1; id < tasks_.size(); ++id)
    if (tasks_[id].member == second) interrupt(id, event.at, out);
}

void GroupHistory::interrupt(TaskId id, Time at, std::vector<Milestone>& out) {
  Task& task = tasks_[id];
  task.running = false;
  begin_span(task, nullptr, at);
  if (started_.contains(id) && !std::exchange(task.down, true))
    out.push_back({Milestone::kDetected, id, task.generation});
}

/// Ends the open span, and begins another unless `label` is null.
void GroupHistory::begin_span(Task& task, const char* label, Time at) {
  if (!task.spans.empty()) {
    Details::Span& last = task.spans.back();
    if (last.to == Time::never()) last.to = std::max(at, last.from);
    at = std::max(at, last.to);
  }
  if (label != nullptr) task.spans.push_back({label, at, Time::never()});
}

std::optional<FatalError> GroupHistory::fatal_error(NodeId node) const {
  const auto error = fatal_errors_.find({node, cluster_.incarnation(node)});
  return error == fatal_errors_.end() ? std::nullopt : std::optional(error->second);
}

std::string GroupHistory::not_running() const {
  if (!preloaded_) return "the changelogs of streams.preload are not written yet";
  for (TaskId id = 1; id < tasks_.size(); ++id)
    if (tasks_[id].threads.empty()) return fmt::format("task {} is not running", application_.topology.name_of(id));
  return {};
}

std::string GroupHistory::not_finished() const {
  for (TaskId id = 1; id < tasks_.size(); ++id)
    if (!tasks_[id].finished)
      return fmt::format("task {} has not committed the end of its input", application_.topology.name_of(id));
  const auto first_internal = static_cast<int64_t>(application_.layout.internal_topics.front().topic);
  if (const std::optional<int64_t> producer = open_.producer_below(first_internal))
    return fmt::format("a transaction of producer {} is still open in a sink", *producer);
  return {};
}

Duration GroupHistory::longest_restore() const {
  Duration longest;
  for (const Task& task : tasks_)
    for (const Details::Span& span : task.spans)
      if (span.label == "restoring") longest = std::max(longest, std::min(span.to, last_event_) - span.from);
  return longest;
}

void GroupHistory::describe(Details& details) const {
  for (const auto& [name, value] : counters_) details.counters.push_back({name, value});
  for (TaskId id = 1; id < tasks_.size() && id <= kMostLanes; ++id) {
    Task task = tasks_[id];
    begin_span(task, nullptr, last_event_);
    details.lanes.push_back({"task " + application_.topology.name_of(id), std::move(task.spans)});
  }
}

}  // namespace wavetank::kafka_streams
