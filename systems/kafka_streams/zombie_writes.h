// ZombieWrites: the tasks to whose changelog a former owner has written after its successor.
#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "wavetank/event.h"

namespace wavetank::kafka_streams {

class ZombieWrites {
 public:
  void observe(const Event& event);

  const std::set<int64_t>& overwritten() const { return overwritten_; }

 private:
  /// Flushes are known by the digests of their stores.
  struct Task {
    uint32_t generation = 0;
    std::set<int64_t> unacknowledged;  ///< of the owner
    std::set<int64_t> abandoned;       ///< unacknowledged when the task moved, and not restored
    std::set<int64_t> overtaken;       ///< abandoned, and a later owner has flushed
    std::set<int64_t> appended_late;   ///< overtaken, and only then acknowledged to the former owner
  };
  std::map<int64_t, Task> tasks_;
  std::set<int64_t> overwritten_;
};

}  // namespace wavetank::kafka_streams
