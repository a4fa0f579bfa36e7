// The life cycle of a thread's tasks.
#include "engine/kafka_streams/model/task_manager.h"

#include <fmt/format.h>

#include "engine/common/model/kafka_config.h"
#include "engine/kafka_streams/model/events.h"

namespace wavetank::kafka_streams {
namespace {

using UpdaterCommand = UpdaterQueues::Command;

/// Kafka's buffered.records.per.partition and batch.size.
constexpr size_t kBufferedRecords = 1000;
constexpr uint32_t kProducerBatchBytes = 16 * 1024;

bool includes(const std::vector<uint32_t>& tasks, TaskId task) { return ranges::count(tasks, task) != 0; }

}  // namespace

TaskManager::TaskManager(Process& process, uint32_t thread, Env& env, kafka::OffsetClient& offsets)
    : process_(process),
      application_(*process.application),
      thread_(thread),
      env_(env),
      offsets_(offsets),
      queues_(process.threads[thread]) {}

Subscription TaskManager::subscription() {
  Subscription own{process_.id, thread_, {}, {standby_.begin(), standby_.end()}, process_.offset_sums, ++joins_};
  for (const auto& [task, active] : active_) own.active.push_back(task);
  return own;
}

bool TaskManager::revokes(const Assignment& assignment) const {
  return ranges::any_of(active_, [&](const auto& entry) { return !includes(assignment.active, entry.first); });
}

bool TaskManager::revokes_uncommitted(const Assignment& assignment) const {
  return any(
      [&](TaskId id, const StreamTask& task) { return !includes(assignment.active, id) && task.commit_needed(); });
}

void TaskManager::assign(const Assignment& assignment, const kafka::Membership& member) {
  for (auto next = active_.begin(); next != active_.end();) {
    const auto& [task, active] = *next++;
    if (includes(assignment.active, task)) continue;
    close_active(task, !active.running || !active.running->commit_needed(), includes(assignment.standby, task));
  }
  for (const TaskId task : std::exchange(standby_, {}))
    if (includes(assignment.standby, task))
      standby_.insert(task);
    else if (!includes(assignment.active, task))
      command({UpdaterCommand::kClose, task});
  for (const TaskId task : assignment.standby)
    if (standby_.insert(task).second) command({UpdaterCommand::kStandBy, task});
  for (const TaskId task : assignment.active) {
    const bool kept = active_.contains(task);
    const EventType& type = kept ? kTaskKept : kTaskAssigned;
    env_.report(in_generation(type(task, member.generation, member.member, thread_ + 1), member.generation));
    if (!kept) add_active(task, member.generation);
  }
}

void TaskManager::add_active(TaskId task, uint32_t generation) {
  if (!producer_) replace_producer();
  const bool stateful = application_.topology.stateful(task);
  active_.emplace(task, Active{generation, ++tickets_, !stateful});
  if (stateful) command({UpdaterCommand::kRestore, task, tickets_});
}

void TaskManager::close_active(TaskId task, bool clean, bool stands_by) {
  const Active& active = active_.at(task);
  const bool dirty = !clean && active.running;
  env_.report(in_phase(in_generation(kTaskClosed(task), active.generation), dirty ? kDirty : kClean));
  if (application_.topology.stateful(task) && (dirty || !stands_by))
    command({dirty ? UpdaterCommand::kCloseDirty : UpdaterCommand::kClose, task});
  std::erase_if(fetched_, [&](const auto& input) { return input.first == task; });
  active_.erase(task);
}

size_t TaskManager::lose_all() {
  const size_t lost = active_.size();
  while (!active_.empty()) close_active(active_.begin()->first, false, false);
  if (producer_ && (application_.config.exactly_once() || producer_->state() == kafka::Producer::State::kFailed))
    replace_producer();
  return lost;
}

void TaskManager::revive_all(const kafka::Membership& member) {
  Assignment same{{}, {standby_.begin(), standby_.end()}};
  for (const auto& [task, active] : active_) same.active.push_back(task);
  lose_all();
  assign(same, member);
}

bool TaskManager::waits_for_brokers() const {
  const bool initializing = producer_ && producer_->state() == kafka::Producer::State::kInitializing;
  return !active_.empty() && (initializing || queues_.awaits_end_offsets || offsets_.fetching());
}

void TaskManager::replace_producer() {
  const StreamsConfig& config = application_.config;
  kafka::ProducerOptions options{.topics = kafka::coordinator_topics(application_.layout),
                                 .transaction_timeout = config.transaction_timeout,
                                 .linger = config.linger,
                                 .batch_bytes = kProducerBatchBytes,
                                 .weight = application_.weight.record_bytes(),
                                 .delivery_timeout = application_.layout.kafka->delivery_timeout};
  if (config.exactly_once()) {
    options.transactional_id = process_.id * 1000 + thread_ + 1;
    options.delivery_timeout = kafka::kNoTimeout;
  }
  producer_ = std::make_unique<kafka::Producer>(options, env_.random());
}

void TaskManager::command(UpdaterCommand command) {
  queues_.commands.push_back(std::move(command));
  env_.send({env_.self().node, queues_.updater}, {.type = kNotify}, Delivery::kStream);
}

void TaskManager::start_restored_tasks() {
  for (; !queues_.restored.empty(); queues_.restored.pop_front()) {
    const UpdaterQueues::Restored& restored = queues_.restored.front();
    const auto active = active_.find(restored.task);
    if (active == active_.end() || active->second.ticket != restored.ticket) continue;
    active->second.restored = true;
    active->second.stores = restored.stores;
  }
  fetch_offsets();
  if (!producer_ || producer_->state() != kafka::Producer::State::kReady) return;
  for (auto& [task, active] : active_)
    if (!active.running && active.offsets)
      active.running = std::make_unique<StreamTask>(
          StreamTask::Context{&application_, &env_, producer_.get(), task, active.generation, active.stores},
          *active.offsets);
}

void TaskManager::fetch_offsets() {
  if (const std::optional<kafka::Offsets> fetched = offsets_.take_fetched())
    for (auto& [task, active] : active_)
      if (std::exchange(active.fetching_offsets, false)) active.offsets = fetched;
  if (offsets_.fetching()) return;
  std::vector<engine::PartitionId> partitions;
  for (auto& [task, active] : active_) {
    if (!active.restored || active.offsets) continue;
    active.fetching_offsets = true;
    for (const engine::PartitionId partition : StreamTask::partitions_of(application_.topology, task))
      partitions.push_back(partition);
  }
  if (!partitions.empty()) offsets_.fetch(std::move(partitions));
}

void TaskManager::receive(const Message& message) {
  if (producer_) producer_->receive(message, env_.now());
  if (message.type != type_of<engine::FetchReply> && message.type != type_of<engine::NotLeading>) return;
  const std::optional<engine::PartitionId> partition = engine::partition_of(message);
  for (auto& [task, active] : active_) {
    if (!active.running) continue;
    for (auto& [input, queue] : active.running->queues())
      if (queue.partition() == partition && active.running->receive(input, message)) fetched_.emplace_back(task, input);
  }
}

Time TaskManager::poll(kafka::Outbox& out) {
  const size_t most_buffered = application_.weight.batch(kBufferedRecords);
  size_t left = std::max<size_t>(application_.config.max_poll_records / application_.weight.record, 1);
  for (auto next = fetched_.begin(); next != fetched_.end() && left > 0;) {
    InputQueue& queue = active_.at(next->first).running->queues().at(next->second);
    if (!queue.holds(env_.now()) && queue.released() <= most_buffered) left -= queue.release(left);
    next = queue.waiting() == 0 ? fetched_.erase(next) : next + 1;
  }
  // A poll that was full may have left records that a waiting join needs.
  Time next = left == 0 ? env_.now() : Time::never();
  for (auto& [task, active] : active_) {
    if (!active.running) continue;
    for (auto& [input, queue] : active.running->queues())
      next = std::min(next, queue.fetch(most_buffered, env_.now(), env_.random(), out));
  }
  return next;
}

bool TaskManager::process() {
  bool worked = false;
  for (auto& [task, active] : active_)
    if (active.running && active.running->process()) worked = true;
  return worked;
}

CpuTime TaskManager::take_spent() {
  CpuTime spent;
  for (auto& [task, active] : active_)
    if (active.running) spent += active.running->take_spent();
  return spent;
}

CpuTime TaskManager::record_cost() const {
  CpuTime cost;
  for (const auto& [task, active] : active_)
    if (active.running) cost = std::max(cost, active.running->record_cost());
  return cost;
}

bool TaskManager::cache_full() const {
  uint64_t bytes = 0;
  for (const auto& [task, active] : active_) bytes += active.running ? active.running->cached_bytes() : 0;
  return bytes > application_.config.cache_size.bytes / application_.config.threads;
}

void TaskManager::flush_caches() {
  for (auto& [task, active] : active_)
    if (active.running) active.running->flush_caches();
}

bool TaskManager::has_uncached_changes() const {
  return any([&](TaskId id, const StreamTask& task) { return task.state_changed() && writes_through(id); });
}

void TaskManager::flush_state(bool also_cached) {
  for (auto& [task, active] : active_)
    if (active.running && (also_cached || writes_through(task))) active.running->flush_state();
}

kafka::Offsets TaskManager::prepare_commit(uint64_t& output_rows) {
  kafka::Offsets offsets;
  for (auto& [task, active] : active_)
    if (active.running && active.running->commit_needed()) output_rows += active.running->prepare_commit(offsets);
  return offsets;
}

void TaskManager::committed() {
  for (auto& [task, active] : active_) {
    if (!active.running || !active.running->commit_needed()) continue;
    active.running->committed();
    if (std::optional<StoreImage> image = active.running->due_checkpoint())
      command({UpdaterCommand::kCheckpoint, task, 0, std::move(*image)});
  }
}

std::string TaskManager::describe() const {
  std::string text;
  for (const auto& [task, active] : active_)
    text += fmt::format("task {}: {}\n", application_.topology.name_of(task),
                        active.running    ? fmt::format("running at offset {}", active.running->position())
                        : active.restored ? "waiting for its committed offsets or the producer"
                                          : "restoring");
  return text;
}

}  // namespace wavetank::kafka_streams
