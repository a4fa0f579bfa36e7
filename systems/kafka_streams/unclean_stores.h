// UncleanStores: the stores that an instance discards because its previous process did not close them.
#pragma once

#include <map>
#include <set>

#include "engine/kafka_streams/events.h"

namespace wavetank::kafka_streams {

/// For exactly-once. The model writes such a store to disk only when it closes it, so the engine finds no file to wipe.
class UncleanStores {
 public:
  /// Takes every event. True if it begins the restore of such a store, for which no wipe was reported.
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

}  // namespace wavetank::kafka_streams
