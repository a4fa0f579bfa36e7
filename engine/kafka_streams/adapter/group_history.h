// GroupHistory: what the events of a run say of tasks, transactions and progress.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/kafka/adapter/coordinators/open_transactions.h"
#include "engine/kafka_streams/adapter/zombie_writes.h"
#include "engine/kafka_streams/model/application.h"
#include "engine/kafka_streams/model/events.h"
#include "wavetank/cluster.h"
#include "wavetank/details.h"
#include "wavetank/vocabulary.h"

namespace wavetank::kafka_streams {

/// The stores that an instance discards because its previous process did not close them.
/// For exactly-once. The model writes such a store to disk only when it closes it, so the engine finds no file to wipe.
class UncleanStores {
 public:
  /// Must see every event of the run. Returns true if `event` begins the restore of a store that the instance's
  /// previous process left open, and no event has reported that the store was wiped.
  bool discards(const Event& event) {
    const int64_t id = event.values[0];
    if (kInstanceStarted.matches(event)) {
      Directory& directory = directories_[event.node];
      if (directory.process_id != id) directory = {.process_id = id};
      directory.abandoned.insert(directory.open.begin(), directory.open.end());
      directory.open.clear();
    } else if (kTaskRunning.matches(event)) {
      directories_[event.node].open.insert(id);
    } else if (kTaskClosed.matches(event)) {
      directories_[event.node].open.erase(id);
    } else if (kStoreWiped.matches(event) || kTaskRestoring.matches(event)) {
      return directories_[event.node].abandoned.erase(id) != 0 && kTaskRestoring.matches(event);
    }
    return false;
  }

 private:
  struct Directory {
    int64_t process_id = 0;  ///< it is stored there, so a new disk has a new one
    std::set<int64_t> open = {};
    std::set<int64_t> abandoned = {};
  };
  std::map<NodeId, Directory> directories_;
};

class GroupHistory {
 public:
  /// `application` and `cluster` outlive this. `unit_of` gives the Milestone::unit of an input partition.
  GroupHistory(const Application& application, uint32_t (*unit_of)(engine::PartitionId), const Cluster& cluster);

  void follow(const Event& event, std::vector<Milestone>& out);
  void reset_counters() {
    for (auto& [name, value] : counters_) value = 0;
  }

  /// Why not all tasks are running; "" if they are.
  std::string not_running() const;
  /// Why not all output is committed and readable; "" if it is.
  std::string not_finished() const;

  /// True once the changelogs of all preloaded stores are full. The reference stays valid.
  const bool& preloaded() const { return preloaded_; }
  /// The reference stays valid.
  const std::set<TaskId>& started_tasks() const { return started_; }
  /// The error with which the process that now runs on `node` has shut its client down, if it has.
  std::optional<FatalError> fatal_error(NodeId node) const;
  /// Starts of tasks after their first.
  uint64_t restarts() const { return restarts_; }
  /// The tasks whose changelog a former owner wrote after its successor had been assigned.
  const std::set<int64_t>& overwritten_tasks() const { return zombie_writes_.overwritten(); }

  /// The number of instances whose state directory had an error.
  size_t failed_directories() const { return failed_directories_.size(); }
  Duration longest_restore() const;
  void describe(Details& details) const;

 private:
  struct Task {
    uint32_t generation = 0;
    Address owner;
    uint32_t incarnation = 0;  ///< of the owner's node
    int64_t member = 0;
    std::set<Address> threads;  ///< that started it and have not closed it
    bool running = false;       ///< on its owner, which is in the group
    bool down = false;          ///< since kDetected
    bool finished = false;
    std::vector<Details::Span> spans;
  };

  void follow_task(const Event& event, std::vector<Milestone>& out);
  void follow_brokers(const Event& event, std::vector<Milestone>& out);
  void resume(TaskId id, Time at, std::vector<Milestone>& out);
  void interrupt(TaskId id, Time at, std::vector<Milestone>& out);
  static void begin_span(Task& task, const char* label, Time at);

  const Application& application_;
  uint32_t (*unit_of_)(engine::PartitionId);
  std::vector<Task> tasks_;  ///< by id
  kafka::OpenTransactions open_;
  std::map<std::string, int64_t> counters_;
  const Cluster& cluster_;
  NodeId coordinator_ = kNoNode;  ///< the latest leader of the group's partition of __consumer_offsets
  Time last_event_;
  bool preloaded_;
  uint64_t restarts_ = 0;
  ZombieWrites zombie_writes_;
  UncleanStores unclean_stores_;
  std::set<NodeId> failed_directories_;
  std::set<TaskId> started_;
  std::map<std::pair<NodeId, uint32_t>, FatalError> fatal_errors_;  ///< by node and incarnation
};

}  // namespace wavetank::kafka_streams
