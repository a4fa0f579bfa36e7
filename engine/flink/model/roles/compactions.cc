// When a task's compactions start and end, and which snapshots contain their files.
#include "engine/flink/model/roles/compactions.h"

#include "engine/common/model/operators/registry.h"

namespace wavetank::engine::flink {

const EventType kStateCompacted{
    .name = "state.compacted",
    .values = {"checkpoint", "task", "bytes"},
    .summary = "A snapshot is the first with the files of a compaction that the flushes of checkpoints have caused.",
    .level = EventLevel::kAccounting};

/// A join keeps each input in a state of its own.
Compactions::Compactions(const EngineConfig& config, const TaskContext& context, const DeployTask& deployment)
    : config_(config),
      context_(context),
      subtask_(deployment.subtask),
      column_families_(type_of_vertex(deployment.vertices.front()).two_inputs ? 2 : 1) {}

StateFiles Compactions::flush(const Snapshot& snapshot) {
  const CheckpointConfig& config = config_.checkpoint;
  StateFiles files{snapshot.state, snapshot.changed, level_1_bytes(config, snapshot.state, column_families_)};
  if (config.turnover != 0_s) {
    files.changed = changed_within(snapshot.state, time_since(snapshot.completed), config.turnover);
    flushed_at_.emplace_back(snapshot.checkpoint, context_.now());
  }
  if (running_ && running_->done()) {
    running_.reset();
    first_with_compacted_ = snapshot.checkpoint;
    context_.report(kStateCompacted(snapshot.checkpoint, context_.number(), files.level_1));
  }
  files.compacted = first_with_compacted_ > snapshot.completed;

  // Without new records the write buffer is empty, and no file is written.
  const bool writes_file = std::exchange(flushed_input_, snapshot.input) != snapshot.input;
  due_ |= writes_file && files.level_1 != 0 && completes_level_0(snapshot.checkpoint, subtask_);
  if (due_ && !running_) {
    due_ = false;
    running_.emplace(context_.env(), config.compaction_cost * static_cast<int64_t>(files.level_1), config_, thread_);
  }
  return files;
}

/// A restored checkpoint has no time here, and counts as one interval old.
Duration Compactions::time_since(uint64_t completed) {
  std::erase_if(flushed_at_, [&](const auto& flush) { return flush.first < completed; });
  if (flushed_at_.empty()) return config_.checkpoint.interval;
  const auto& [checkpoint, at] = flushed_at_.front();
  return context_.now() - at + (checkpoint == completed ? 0_s : config_.checkpoint.interval);
}

}  // namespace wavetank::engine::flink
