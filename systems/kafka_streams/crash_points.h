// CrashPoints: finds the tasks that were lost at a moment at which Kafka Streams is less safe than the model.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "engine/kafka_streams/application.h"
#include "wavetank/event.h"

namespace wavetank::kafka_streams {

class CrashPoints {
 public:
  /// `application` outlives this.
  explicit CrashPoints(const Application& application) : application_(application) {}

  void follow(const Event& event);

  /// Under at_least_once, a task was lost between emitting final results and their acknowledgement.
  bool final_results_in_flight() const { return final_results_in_flight_; }
  /// Under exactly_once_v2, an instance reused a store whose write buffer had filled in a transaction that it did not
  /// commit.
  bool uncommitted_store_files() const { return uncommitted_store_files_; }

 private:
  struct Store {
    uint64_t written = 0;  ///< bytes since the task started
    bool spilled = false;  ///< since the last commit
  };

  const Application& application_;
  std::set<TaskId> releasing_;
  std::map<std::pair<NodeId, TaskId>, Store> stores_;
  bool final_results_in_flight_ = false;
  bool uncommitted_store_files_ = false;
};

}  // namespace wavetank::kafka_streams
