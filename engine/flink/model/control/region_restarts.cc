// Cancelling, placing and redeploying failed regions.
#include "engine/flink/model/control/region_restarts.h"

#include <algorithm>
#include <iterator>

#include "engine/common/model/operators/sink.h"

namespace wavetank::engine::flink {

RegionRestarts::RegionRestarts(Execution& execution)
    : execution_(execution), config_(execution.config_), tasks_of_(execution.plan_.regions) {
  if (execution_.task_attempts_.empty()) {
    execution_.job_attempt_ = execution_.attempt_;
    execution_.task_attempts_.assign(execution_.tasks_.size(), execution_.attempt_);
  }
  execution_.held_.resize(execution_.plan_.slots);
  for (const TaskPlan& task : execution_.plan_.tasks) {
    tasks_of_[task.region].push_back(task.task);
    execution_.held_[task.subtask] = {status(task.task).node, status(task.task).worker};
  }
}

// Failures.

RegionRestarts::Actions RegionRestarts::failed(uint32_t task, FailureReason reason, Time now) {
  Actions actions;
  if (reason == FailureReason::kWorkerLost)
    watch_workers(now, actions);
  else
    fail({execution_.plan_.task(task).region}, task, reason, now, actions);
  return actions;
}

/// nullptr if that incarnation of the worker is no longer registered.
const LiveWorker* RegionRestarts::worker_of(const HeldSlot& slot) const {
  const LiveWorker* const worker = execution_.roster_.find(slot.node);
  return worker != nullptr && worker->incarnation == slot.worker ? worker : nullptr;
}

bool RegionRestarts::reachable(uint32_t task) const {
  const LiveWorker* const worker = worker_of({status(task).node, status(task).worker});
  return worker != nullptr && !worker->unreachable;
}

/// 0 if there is none. Until a dead worker's heartbeats fail, only a deployment or a peer on another worker notices.
uint32_t RegionRestarts::task_of_lost_worker(uint32_t region) const {
  const std::vector<uint32_t>& tasks = tasks_of_[region];
  for (const uint32_t task : tasks) {
    if (reachable(task)) continue;
    const auto is_remote = [&](uint32_t peer) { return status(peer).node != status(task).node; };
    if (worker_of({status(task).node, status(task).worker}) == nullptr || !status(task).deployed ||
        ranges::any_of(tasks, is_remote))
      return task;
  }
  return 0;
}

void RegionRestarts::watch_workers(Time now, Actions& actions) {
  std::vector<uint32_t> regions;
  uint32_t first = 0;
  for (uint32_t region = 0; region < tasks_of_.size(); ++region) {
    const uint32_t task = execution_.attempt_of(tasks_of_[region].front()) == 0 ? 0 : task_of_lost_worker(region);
    if (task != 0) regions.push_back(region);
    if (first == 0) first = task;
  }
  if (!regions.empty()) fail(regions, first, FailureReason::kWorkerLost, now, actions);
}

void RegionRestarts::fail(const std::vector<uint32_t>& regions, uint32_t task, FailureReason reason, Time now,
                          Actions& actions) {
  Failing failing{{}, task, reason};
  for (const uint32_t number : regions) {
    Region& region = down_.try_emplace(number, Region{execution_.slot_request_}).first->second;
    region.phase = Phase::kCancelling;
    region.reason = reason;
    region.since = now;
    for (const uint32_t member : tasks_of_[number]) {
      if (execution_.attempt_of(member) == 0) continue;
      region.attempt = std::exchange(execution_.task_attempts_[member - 1], 0);
      status(member).running = false;
      if (reachable(member)) region.cancelling.insert(status(member).node);
    }
    failing.regions.push_back({number, region.attempt});
  }
  actions.emplace_back(std::move(failing));
  for (const uint32_t number : regions) {
    Region& region = down_.at(number);
    add_orders(number, region, actions);
    if (region.cancelling.empty()) back_off(region, now, actions);
  }
}

RegionRestarts::Actions RegionRestarts::cancelled(const AttemptCancelled& reply, NodeId node, Time now) {
  Actions actions;
  const uint32_t task = reply.tasks.value && !reply.tasks.value->empty() ? reply.tasks.value->front() : 0;
  if (task == 0 || task > execution_.tasks_.size()) return actions;
  const auto found = down_.find(execution_.plan_.task(task).region);
  if (found == down_.end() || found->second.attempt != reply.attempt) return actions;
  Region& region = found->second;
  if (region.cancelling.erase(node) != 0 && region.cancelling.empty()) back_off(region, now, actions);
  return actions;
}

void RegionRestarts::watch_cancellation(uint32_t number, Region& region, Time now, Actions& actions) {
  for (const uint32_t task : tasks_of_[number])
    if (!reachable(task)) region.cancelling.erase(status(task).node);
  if (region.cancelling.empty()) return back_off(region, now, actions);
  if (now < region.since + config_.request.delivery_timeout) return;
  for (const NodeId node : region.cancelling) actions.emplace_back(Execution::GiveUp{node});
}

/// Each failed region counts as a restart. Only Flink's exponential-delay strategy merges the failures that occur
/// during a restart delay into one.
void RegionRestarts::back_off(Region& region, Time now, Actions& actions) {
  if (execution_.phase_ != Execution::Phase::kRunning) return;
  region.phase = Phase::kBackingOff;
  region.resume_at = next_restart_;
  if (config_.restart.strategy == "exponential" && now <= next_restart_) return;
  const std::optional<Duration> delay = execution_.backoff_.failed(now, execution_.random_);
  if (!delay && config_.kubernetes.restart_failed) {
    for (const Execution::Action& action : execution_.fail(FailureReason::kNoRestart, now))
      actions.emplace_back(action);
    return;
  }
  if (!delay) {
    actions.emplace_back(Execution::GivenUp{});
    for (const Execution::Action& action : execution_.end()) actions.emplace_back(action);
    return;
  }
  region.resume_at = next_restart_ = now + *delay;
  if (config_.models_flink()) execution_.backoff_.count_reset_from(next_restart_);
  actions.emplace_back(Execution::Restarting{*delay, region.reason});
}

// Slots and deployment.

RegionRestarts::Actions RegionRestarts::tick(Time now) {
  Actions actions;
  watch_workers(now, actions);
  bool due = false;
  std::vector<uint32_t> refused;
  for (auto& [number, region] : down_) {
    if (region.phase == Phase::kCancelling) watch_cancellation(number, region, now, actions);
    if (region.phase == Phase::kBackingOff && now >= region.resume_at) region.phase = Phase::kWaitingForSlots;
    if (region.phase >= Phase::kDeploying) watch_deployment(number, region, now, actions);
    const bool has_slots = region.phase == Phase::kWaitingForSlots && acquire_slots(number);
    due |= has_slots;
    if (region.slot_request.fails(region.phase == Phase::kWaitingForSlots && !has_slots, false, now))
      refused.push_back(number);
  }
  if (!refused.empty()) fail(refused, 0, FailureReason::kNoSlots, now, actions);
  if (due && !std::exchange(preparing_, true)) actions.emplace_back(Begin{execution_.attempt_ + 1});
  return actions;
}

/// Replaces the region's slots on lost workers, all or none. Its other slots stay, since regions may share them.
bool RegionRestarts::acquire_slots(uint32_t region) {
  std::vector<HeldSlot>& held = execution_.held_;
  std::set<uint32_t> lost;  // subtask indexes
  for (const uint32_t task : tasks_of_[region])
    if (const uint32_t index = execution_.plan_.task(task).subtask; worker_of(held[index]) == nullptr)
      lost.insert(index);
  if (lost.empty()) return true;
  std::vector<HeldSlot> kept;
  std::ranges::copy_if(held, std::back_inserter(kept), [&](const HeldSlot& slot) { return worker_of(slot); });
  Plan wanted;  // the kept slots, then one with a task for each lost slot
  for (wanted.slots = static_cast<uint32_t>(kept.size()); wanted.tasks.size() < lost.size(); ++wanted.slots)
    wanted.tasks.emplace_back().subtask = wanted.slots;
  const auto used = [&](const LiveWorker& worker) { return ranges::count(kept, worker.node, &HeldSlot::node); };
  const bool spread = config_.load_balance == "slots";
  for (const bool use_blocked : {false, true}) {
    std::vector<LiveWorker> workers = execution_.roster_.workers();
    for (LiveWorker& worker : workers)
      if (worker.unreachable || (!use_blocked && execution_.blocklist_.blocks(worker.node)))
        worker.slots = static_cast<uint32_t>(used(worker));
    if (spread) ranges::stable_sort(workers, {}, used);
    const std::vector<NodeId> nodes = config_.standby_workers != 0
                                          ? execution_.standbys_.place(wanted, workers, kept, spread)
                                          : place_in_held_slots(wanted, workers, kept, spread);
    if (nodes.empty()) continue;
    for (auto node = nodes.begin(); const uint32_t index : lost) {
      held[index] = {*node, execution_.roster_.find(*node)->incarnation};
      ++node;
    }
    return true;
  }
  return false;
}

RegionRestarts::Actions RegionRestarts::deploy(Time now) {
  preparing_ = false;
  knows_checkpoint_ = true;
  std::vector<uint32_t> regions;
  for (const auto& [number, region] : down_)
    if (region.phase == Phase::kWaitingForSlots && acquire_slots(number)) regions.push_back(number);
  if (regions.empty()) return {};
  const uint32_t attempt = ++execution_.attempt_;
  for (const uint32_t number : regions) {
    Region& region = down_.at(number);
    region.phase = Phase::kDeploying;
    region.attempt = attempt;
    region.since = now;
    for (const uint32_t task : tasks_of_[number]) {
      const HeldSlot& slot = execution_.held_[execution_.plan_.task(task).subtask];
      status(task) = {
          .node = slot.node, .worker = slot.worker, .address = {slot.node, kRoleActor}, .heard = status(task).heard};
      execution_.task_attempts_[task - 1] = attempt;
    }
  }
  Actions actions{Deploying{regions}};
  watch_workers(now, actions);
  for (const uint32_t number : regions)
    if (down_.at(number).phase == Phase::kDeploying) add_orders(number, down_.at(number), actions);
  return actions;
}

void RegionRestarts::adapt(DeployTask& deployment) const {
  deployment.attempt = execution_.attempt_of(deployment.task);
  if (!deployment.second_input.value) deployment.second_input.value = UINT32_MAX;
  if (!deployment.rescaled.value) deployment.rescaled.value = Rescaled{};
  deployment.job_attempt.value = execution_.job_attempt_;
}

/// As in a job restart, the worker of a task that is not up in time is declared dead.
void RegionRestarts::watch_deployment(uint32_t number, Region& region, Time now, Actions& actions) {
  const bool overdue = now >= region.since + longer(config_.deployment.timeout, execution_.late_deployments_);
  const bool order_overdue = now >= region.since + config_.request.delivery_timeout;
  const auto late = ranges::find_if(tasks_of_[number], [&](uint32_t task) {
    const bool up = region.phase == Phase::kStarting ? status(task).running : status(task).ready;
    return (overdue && !up) || (order_overdue && !status(task).deployed);
  });
  if (late == tasks_of_[number].end()) return;
  const NodeId node = status(*late).node;
  if (overdue && config_.growing_timeouts) ++execution_.late_deployments_;
  if (config_.restart.blocklist) execution_.blocklist_.block(node, region.attempt);
  actions.emplace_back(Execution::Expired{*late, node});
  fail({number}, *late, FailureReason::kDeployment, now, actions);
  actions.emplace_back(Execution::GiveUp{node});
}

RegionRestarts::Actions RegionRestarts::ready(const TaskReady& report, Address from, Time now) {
  if (!execution_.counts(report.attempt, report.task) || from.node != status(report.task).node) return {};
  const auto found = down_.find(execution_.plan_.task(report.task).region);
  if (found == down_.end()) return {};
  Execution::TaskStatus& task = status(report.task);
  task.heard = now;
  if (found->second.phase != Phase::kDeploying) return {};
  task.deployed = task.ready = true;
  task.address = from;
  task.lost = report.lost;
  task.newer = report.newer;
  const bool all_ready = ranges::all_of(tasks_of_[found->first], [&](uint32_t member) {
    return status(member).ready && now <= status(member).heard + oldest_ready_promise(config_);
  });
  return all_ready ? start(found->first, found->second, now) : Actions{};
}

/// Only a job restart can go back to an older checkpoint, because all regions have to go back together.
RegionRestarts::Actions RegionRestarts::start(uint32_t number, Region& region, Time now) {
  Actions actions;
  for (const uint32_t task : tasks_of_[number]) {
    if (status(task).newer || (status(task).lost && config_.checkpoint.rollback)) {
      execution_.restart_whole_job();
      for (const Execution::Action& action : execution_.fail(task, FailureReason::kSink, now))
        actions.emplace_back(action);
      return actions;
    }
    if (status(task).lost && !expiry_policy(config_).skips_on_restore) {
      fail({number}, task, FailureReason::kOutputLost, now, actions);
      return actions;
    }
  }
  region.phase = Phase::kStarting;
  add_orders(number, region, actions);
  return actions;
}

RegionRestarts::Actions RegionRestarts::running(uint32_t task, Time now) {
  if (task == 0 || task > execution_.tasks_.size()) return {};
  const uint32_t region = execution_.plan_.task(task).region;
  if (!down_.contains(region) ||
      !ranges::all_of(tasks_of_[region], [&](uint32_t member) { return status(member).running; }))
    return {};
  down_.erase(region);
  execution_.running_since_ = now;
  return {Running{region}};
}

RegionRestarts::Actions RegionRestarts::repeat() const {
  Actions actions;
  for (const auto& [number, region] : down_) add_orders(number, region, actions);
  return actions;
}

void RegionRestarts::add_orders(uint32_t number, const Region& region, Actions& actions) const {
  for (const NodeId node : region.cancelling) {
    Cancel cancel{node, region.attempt, {}};
    std::ranges::copy_if(tasks_of_[number], std::back_inserter(cancel.tasks),
                         [&](uint32_t task) { return status(task).node == node; });
    actions.emplace_back(std::move(cancel));
  }
  if (region.phase < Phase::kDeploying) return;
  for (const uint32_t task : tasks_of_[number]) {
    if (!status(task).deployed) actions.emplace_back(Execution::Deploy{task, status(task).node, status(task).worker});
    if (region.phase == Phase::kStarting && !status(task).running) actions.emplace_back(Start{task});
  }
}

}  // namespace wavetank::engine::flink
