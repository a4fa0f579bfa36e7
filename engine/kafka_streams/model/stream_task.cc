// Choosing the next records, and a task's part of a commit.
#include "engine/kafka_streams/model/stream_task.h"

#include "base/ranges.h"
#include "engine/kafka_streams/model/events.h"
#include "engine/kafka_streams/model/weights.h"

namespace wavetank::kafka_streams {
namespace {

/// The work of one task before the next has its turn and a commit may be due.
constexpr CpuTime kTurn = CpuTime::of(10_ms);
constexpr Duration kProgressInterval = 50_ms;

}  // namespace

std::vector<engine::PartitionId> StreamTask::partitions_of(const Topology& topology, TaskId task) {
  std::vector<engine::PartitionId> partitions;
  for (const TopicInput& input : topology.subtopology_of(task).inputs)
    if (topology.partition_of(task) < input.partitions)
      partitions.push_back({input.topic, topology.partition_of(task)});
  return partitions;
}

StreamTask::StreamTask(Context context, const kafka::Offsets& committed)
    : context_(std::move(context)),
      subtopology_(context_.application->topology.subtopology_of(context_.task)),
      changelogs_(context_.application->topology.changelogs_of(context_.task)),
      processor_(*context_.application, context_.task,
                 subtopology_.has_operator_state ? &context_.stores->front() : nullptr,
                 [this](engine::PartitionId partition, engine::Lane lane, Batch rows, uint64_t real_bytes) {
                   context_.producer->send(partition, lane, rows, context_.env->now(), real_bytes);
                   commit_needed_ = true;
                 }),
      quantum_(
          static_cast<size_t>(std::max<int64_t>(1, kTurn.ps / std::max<int64_t>(1, processor_.record_cost().ps)))) {
  const Application& application = *context_.application;
  for (uint32_t input = 0; input < subtopology_.inputs.size(); ++input) {
    const engine::PartitionId partition{subtopology_.inputs[input].topic, subtopology_.partition_of(context_.task)};
    if (partition.partition >= subtopology_.inputs[input].partitions) continue;
    const auto offset = committed.find(partition);
    const engine::ReaderOptions options{
        .partition = partition,
        .committed_only = application.config.exactly_once(),
        .max_bytes = std::max(1u, engine::kMaxBatchBytes / application.weight.record_bytes()),
        .max_wait = application.fetch_wait()};
    const TopicInput& spec = subtopology_.inputs[input];
    std::optional<uint64_t> start;
    if (partition.partition < spec.counts.initial && !application.started_tasks->contains(context_.task)) start = 0;
    if (offset != committed.end()) start = offset->second.offset;
    InputQueue& queue = queues_.try_emplace(input, options, spec.reset, start).first->second;
    if (context_.env->now() < spec.held_until) queue.hold(spec.held_until);
  }
  if (context_.stores) checkpointed_ = offset_sum(*context_.stores);
  if (subtopology_.has_preloaded_store) overwritten_.reset(context_.stores->back().width());
  for (size_t store = 0; store < changelogs_.size(); ++store) meter_store(store);
  report(kTaskRunning(context_.task, position(), digest(), processor_.restored_whole()));
  report_progress();
  processor_.start();
  // Its predecessor may have finished without learning that its last commit succeeded.
  commit_needed_ = commit_needed_ || finished();
  state_changed_ = commit_needed_ && subtopology_.has_operator_state;
}

void StreamTask::report(Event event) const { context_.env->report(in_generation(event, context_.generation)); }

uint64_t StreamTask::position() const {
  uint64_t sum = 0;
  for (const auto& [input, queue] : queues_) sum += queue.position();
  return sum;
}

/// Under at_least_once the preloaded store is ahead of any commit, so it cannot be compared.
uint64_t StreamTask::digest() const {
  uint64_t sum = subtopology_.has_operator_state ? context_.stores->front().digest() : 0;
  if (subtopology_.has_preloaded_store && context_.application->config.exactly_once())
    sum += context_.stores->back().digest();
  return sum;
}

std::optional<std::pair<uint32_t, size_t>> StreamTask::next_run(size_t most) const {
  const std::pair<const uint32_t, InputQueue>* oldest = nullptr;
  int64_t oldest_ns = INT64_MAX;
  int64_t second_ns = INT64_MAX;
  for (const auto& entry : queues_) {
    if (entry.second.released() == 0) {
      if (entry.second.lags()) return {};
      continue;
    }
    const int64_t time_ns = entry.second.front().rows.front().time_ns;
    second_ns = std::min(second_ns, std::max(time_ns, oldest_ns));
    if (oldest != nullptr && time_ns >= oldest_ns) continue;
    oldest = &entry;
    oldest_ns = time_ns;
  }
  if (oldest == nullptr) return {};
  const Batch rows = oldest->second.front().rows;
  most = std::min(most, rows.size());
  size_t count = second_ns == INT64_MAX ? most : 1;
  while (count < most && rows[count].time_ns <= second_ns) ++count;
  return std::pair(oldest->first, count);
}

bool StreamTask::receive(uint32_t input, const Message& message) {
  InputQueue& queue = queues_.at(input);
  const bool fetched = queue.receive(message);
  if (const std::optional<Event> event = queue.take_event(); event && subtopology_.inputs[input].is_source()) {
    report(*event);
    report_progress();
  }
  return fetched;
}

bool StreamTask::lacks_valid_offset() const {
  return ranges::any_of(queues_, [](const auto& entry) { return entry.second.failed(); });
}

bool StreamTask::process() {
  size_t left = quantum_;
  while (left > 0) {
    const auto next = next_run(left);
    if (!next) break;
    const auto [input, count] = *next;
    InputQueue& queue = queues_.at(input);
    InputQueue::Run run = queue.front();
    run.rows = run.rows.first(count);
    if (subtopology_.has_preloaded_store && subtopology_.inputs[input].is_source()) overwrite_preloaded(run);
    processor_.process(input, run.lane, run.rows);
    queue.pop(count);
    left -= count;
    unflushed_records_ += count;
  }
  const bool sealed = seal_drained_sources();
  if (left == quantum_ && !sealed) return false;
  commit_needed_ = true;
  state_changed_ = subtopology_.has_operator_state;
  report_results();
  if (left > 0 || context_.env->now() >= next_report_ || !next_run(1)) report_progress();
  return true;
}

void StreamTask::report_results() {
  for (const Dropped& dropped : processor_.take_dropped())
    report(kRecordsDropped(context_.task, dropped.vertex, dropped.records, dropped.watermark_ns, dropped.newest_ns));
  if (const uint64_t results = processor_.take_final_results();
      results != 0 && !context_.application->config.exactly_once())
    report(kResultsReleased(context_.task, results));
}

void StreamTask::flush_caches() {
  if (!subtopology_.has_cache || !commit_needed_) return;
  processor_.flush_caches();
  state_changed_ = true;
  report_results();
}

bool StreamTask::seal_drained_sources() {
  bool sealed = false;
  for (const auto& [input, queue] : queues_) {
    if (!queue.drained() || processor_.ended(input)) continue;
    processor_.seal(input);
    sealed = true;
  }
  return sealed;
}

void StreamTask::overwrite_preloaded(const InputQueue::Run& run) {
  const uint32_t entries = context_.application->config.preload.entries;
  overwritten_.clear();
  for (size_t i = 0; i < run.rows.size(); ++i)
    *append_row(overwritten_, changelog_head((run.offset + i) % entries)) =
        static_cast<int64_t>(run.rows[i].fingerprint);
  context_.stores->back().apply(overwritten_);
  write_changelog(changelogs_.size() - 1, overwritten_, overwritten_.size() * context_.application->weight.record);
}

uint64_t StreamTask::write_changelog(size_t store, Batch rows, uint64_t records) {
  const Application& application = *context_.application;
  const uint64_t bytes = records * subtopology_.changelogs[store].record_bytes;
  context_.producer->send(changelogs_[store], engine::Lane::kResults, rows, context_.env->now(), bytes);
  application.meter->written_records += records;
  application.meter->written_bytes += bytes;
  return bytes;
}

void StreamTask::meter_store(size_t store) const {
  const Application& application = *context_.application;
  uint64_t entries = (*context_.stores)[store].size();
  if (store == 0 && subtopology_.has_operator_state && entries != 0) --entries;  // the row that identifies the flush
  const uint64_t bytes = entries * subtopology_.changelogs[store].real_entry_bytes();
  StateMeter& meter = *application.meter;
  meter.bytes = meter.bytes + bytes - std::exchange(meter.store_bytes[changelogs_[store]], bytes);
  meter.peak_bytes = std::max(meter.peak_bytes, meter.bytes);
}

void StreamTask::report_progress() {
  next_report_ = context_.env->now() + kProgressInterval;
  for (const auto& [input, queue] : queues_) {
    if (!subtopology_.inputs[input].is_source()) continue;
    const auto [known, first] = reported_.try_emplace(input, queue.position());
    if (std::exchange(known->second, queue.position()) != queue.position() || first)
      report(kTaskRead(context_.task, queue.partition().topic, queue.partition().partition, queue.position()));
  }
}

/// The last row identifies the flush, so it has no weight.
void StreamTask::flush_state() {
  if (!std::exchange(state_changed_, false)) return;
  const Application& application = *context_.application;
  const uint64_t before = std::max<uint64_t>(context_.stores->front().size(), 1);
  const Batch rows = processor_.flush(context_.env->random().next() | 1);
  const uint64_t after = context_.stores->front().size();
  const uint64_t records = 1 + real_records(application, subtopology_.changelogs.front(),
                                            {.rows = rows.size() - 1,
                                             .growth = std::max(before, after) - std::min(before, after),
                                             .entries = after - 1,
                                             .processed = std::exchange(unflushed_records_, 0)});
  spent_ += application.costs.per_snapshot_byte * static_cast<int64_t>(write_changelog(0, rows, records));
  meter_store(0);
  report(kStateFlushed(context_.task, records, digest()));
}

bool StreamTask::finished() const {
  return ranges::all_of(queues_, [&](const auto& entry) { return processor_.ended(entry.first); });
}

uint64_t StreamTask::prepare_commit(kafka::Offsets& offsets) {
  for (const auto& [input, queue] : queues_)
    if (queue.has_position()) offsets[queue.partition()] = {queue.position()};
  const bool transactional = context_.application->config.exactly_once();
  report(kTaskPrepared(context_.task, position(), digest(), transactional ? context_.producer->id() : 0,
                       transactional ? context_.producer->epoch() : 0));
  return processor_.take_output_rows();
}

void StreamTask::committed() {
  commit_needed_ = false;
  processor_.committed();
  for (size_t store = 0; store < changelogs_.size(); ++store) {
    uint64_t& offset = (*context_.stores)[store].offset;
    offset = std::max(offset, context_.producer->end_offset(changelogs_[store]));
  }
  report(kTaskCommitted(context_.task, position(), finished()));
}

std::optional<StoreImage> StreamTask::due_checkpoint() {
  if (!context_.stores || context_.application->config.exactly_once() ||
      !needs_checkpoint(*context_.application, context_.task, checkpointed_, offset_sum(*context_.stores)))
    return {};
  checkpointed_ = offset_sum(*context_.stores);
  return image_of(*context_.stores);
}

}  // namespace wavetank::kafka_streams
