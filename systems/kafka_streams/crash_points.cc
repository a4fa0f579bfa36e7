// What each task had under way when it was started again.
#include "systems/kafka_streams/crash_points.h"

#include "engine/kafka_streams/events.h"

namespace wavetank::kafka_streams {
namespace {

/// The size of RocksDB's write buffer in Kafka Streams.
constexpr uint64_t kWriteBufferBytes = 16 << 20;

}  // namespace

void CrashPoints::follow(const Event& event) {
  const auto task = static_cast<TaskId>(event.values[0]);
  const std::pair place(event.node, task);
  if (kResultsReleased.matches(event)) {
    releasing_.insert(task);
  } else if (kStateFlushed.matches(event)) {
    releasing_.erase(task);
    Store& store = stores_[place];
    const uint64_t buffers = store.written / kWriteBufferBytes;
    store.written += static_cast<uint64_t>(event.values[1]) *
                     application_.topology.subtopology_of(task).changelogs.front().record_bytes;
    store.spilled |= application_.config.exactly_once() && store.written / kWriteBufferBytes != buffers;
  } else if (kTaskCommitted.matches(event) || kStoreWiped.matches(event)) {
    stores_[place].spilled = false;
  } else if (kTaskRunning.matches(event)) {
    final_results_in_flight_ |= releasing_.erase(task) != 0;
    uncommitted_store_files_ |= std::exchange(stores_[place], {}).spilled;
  }
}

}  // namespace wavetank::kafka_streams
