// The states of Kafka Streams that a search should reach.
#pragma once

#include <vector>

#include "wavetank/rare_state.h"

namespace wavetank::kafka_streams {

inline std::vector<RareState> rare_state_table() {
  return {
      {.name = "closed-while-restoring",
       .sentence = "A task is closed before it has restored its stores.",
       .on = {"streams.task-closed"},
       .after = {"streams.task-restoring"},
       .until = {"streams.task-running"},
       .per = "task"},
      {.name = "tasks-lost-during-commit",
       .sentence = "A thread loses its tasks in the middle of a commit.",
       .on = {"streams.tasks-lost"},
       .after = {"streams.commit begun"},
       .until = {"streams.commit done", "streams.instance-started"},
       .per = "node"},
      {.name = "coordinator-moves-before-markers",
       .sentence = "A coordinator loads its log while a decided transaction lacks markers.",
       .on = {"coordinator.loaded"},
       .after = {"transaction.decided"},
       .until = {"transaction.completed"},
       .per = "producer"},
      {.name = "restore-after-compaction",
       .sentence = "A task restores after a log was compacted.",
       .on = {"streams.task-restoring"},
       .after = {"log.compacted"}},
  };
}

}  // namespace wavetank::kafka_streams
