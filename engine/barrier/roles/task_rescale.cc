// A task's part in rescaling: stopping for a savepoint, and starting from the states and transactions of other tasks.
#include <algorithm>
#include <utility>

#include "engine/barrier/channel/channel_state.h"
#include "engine/barrier/control/rescale_messages.h"
#include "engine/barrier/roles/task.h"
#include "engine/operators/adopting_sink.h"
#include "engine/operators/registry.h"

namespace wavetank::engine::barrier {
namespace {

/// The full state of the first vertex of `order`, from one old task's snapshot and its incremental parts. Changes are
/// relative to that task's watermark, so they cannot be applied to state that is merged with another's.
Result<Bytes> full_state(const DeployTask& order, std::span<const TaskState> parts, KeyGroupRange range) {
  if (parts.size() == 1) return parts.front().operators.front();
  Chain chain({order.vertices.front()}, {order.numbers.front()}, order.decimals);
  for (const TaskState& part : parts) {
    const std::vector<Bytes> state{part.operators.front()};
    const Result<void> restored =
        &part == parts.data() ? chain.restore(state, range) : chain.restore_changes(state, range);
    if (!restored) return tl::unexpected(restored.error());
  }
  return chain.snapshot().front();
}

}  // namespace

void Task::stop_for_savepoint(const Message& message) {
  const auto order = decode<StopTask>(message.head);
  if (!order || order->attempt != deployment_.attempt) return;
  stopping_ = true;
  tell_coordinator(TaskStopped{deployment_.attempt, deployment_.task});
}

void Task::open_adopting_sink(const VertexSpec& vertex, SinkOptions options) {
  const auto open = [&](Sink& sink, const RestoredProducer& producer) {
    sink.open(producer.pending, deployment_.ask_for_newer ? std::optional(producer.covered) : std::nullopt);
  };
  const std::vector<RestoredProducer>& producers = deployment_.rescaled.value->producers;
  auto own = std::make_unique<AdoptingSink>(options);
  open(*own, producers.front());
  for (const RestoredProducer& removed : std::span(producers).subspan(1)) {
    options.partition = removed.partition;
    options.producer = sink_producer(vertex.name, removed.subtask);
    auto sink = std::make_unique<LogSink>(options);
    open(*sink, removed);
    own->adopt(removed.task, std::move(sink));
  }
  adopting_sink_ = own.get();
  sink_ = std::move(own);
}

void Task::report_adopted_commits() {
  for (const AdoptingSink::Adopted& removed : adopting_sink_->adopted()) report_commits(*removed.sink, removed.task);
}

/// Restores everything from `restored_`, and leaves that empty.
Result<void> Task::restore_redistributed(KeyGroupRange range) {
  std::vector<TaskState> states = std::exchange(restored_, {});
  if (unaligned_) {
    const Result<ChannelState> channels = take_channel_state(states, deployment_.restore_checkpoint);
    if (!channels || totals_of(*channels).records != 0)
      return make_error(ErrorCode::kCorrupt, "records in flight cannot be redistributed");
  }
  const bool keyed = type_of_vertex(deployment_.vertices.front()).keyed;
  std::vector<Bytes> operators(static_cast<size_t>(std::ranges::count_if(
      deployment_.vertices, [](const VertexSpec& vertex) { return type_of_vertex(vertex).make != nullptr; })));
  std::vector<Bytes> external;
  for (size_t first = 0, last = 0; last < states.size(); ++last) {
    if ((keyed || table_ || fallible_) && states[last].operators.empty())
      return make_error(ErrorCode::kCorrupt, "a snapshot has too few states");
    if (last + 1 < states.size() && deployment_.restore[last + 1].task == deployment_.restore[last].task) continue;
    const std::span<const TaskState> parts = std::span(states).subspan(first, last + 1 - first);
    first = last + 1;
    if (source_) source_->restore(parts.back().sources);
    if (table_ || fallible_) external.push_back(parts.back().operators.back());
    if (!keyed) continue;
    Result<Bytes> state = full_state(deployment_, parts, range);
    if (!state) return tl::unexpected(state.error());
    operators.front() = std::move(*state);
    if (Result<void> restored = chain_.restore(operators, range); !restored) return restored;
  }
  if (external.empty()) return {};
  // A table has one partition, and so one task.
  if (table_) return table_->restore(external.front());
  const Result<Bytes> merged = fallible_->merged(external);
  if (!merged) return tl::unexpected(merged.error());
  return fallible_->restore(*merged);
}

}  // namespace wavetank::engine::barrier
