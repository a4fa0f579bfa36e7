// ZombieWrites: whether a former owner of a task has written to its changelog after its successor.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>

#include "engine/kafka_streams/events.h"

namespace wavetank::kafka_streams {

class ZombieWrites {
 public:
  void observe(const Event& event) {
    if (kTaskAssigned.matches(event)) {
      Task& task = tasks_[event.values[0]];
      task.generation = std::max(task.generation, event.attempt);
      task.abandoned.merge(task.unacknowledged);
    } else if (kStateFlushed.matches(event)) {
      Task& task = tasks_[event.values[0]];
      seen_ |= event.attempt < task.generation;
      task.overtaken.merge(task.abandoned);
      task.unacknowledged.insert(event.values[2]);
    } else if (kTaskPrepared.matches(event)) {
      if (Task& task = tasks_[event.values[0]]; event.attempt >= task.generation) task.unacknowledged.clear();
    } else if (kTaskRunning.matches(event)) {
      // A flush from before the handover may wait in the producer or the network. It shows in a later restore.
      const auto [id, position, digest, whole, unused] = event.values;
      Task& task = tasks_[id];
      seen_ |= whole == 0 ? !task.overtaken.empty() : task.overtaken.contains(digest);
      task.abandoned.erase(digest);
    }
  }

  bool seen() const { return seen_; }

 private:
  /// Flushes are known by the digests of their stores.
  struct Task {
    uint32_t generation = 0;
    std::set<int64_t> unacknowledged;  ///< of the owner
    std::set<int64_t> abandoned;       ///< unacknowledged when the task moved
    std::set<int64_t> overtaken;       ///< abandoned, and a later owner has flushed
  };
  std::map<int64_t, Task> tasks_;
  bool seen_ = false;
};

}  // namespace wavetank::kafka_streams
