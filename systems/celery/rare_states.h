// The states of Celery that a search should reach.
#pragma once

#include <vector>

#include "wavetank/rare_state.h"

namespace wavetank::celery {

inline std::vector<RareState> rare_state_table() {
  return {
      {.name = "finished-task-requeued",
       .sentence = "The message of a finished task returns to the queue.",
       .on = {"message.requeued"},
       .after = {"task.finished"},
       .per = "message"},
      {.name = "requeued-twice",
       .sentence = "A message returns to the queue a second time.",
       .on = {"message.requeued"},
       .after = {"message.requeued"},
       .per = "message"},
      {.name = "delivered-message-recovered",
       .sentence = "A restarted broker finds a message that it had delivered.",
       .on = {"message.recovered"},
       .after = {"message.delivered"},
       .per = "message"},
  };
}

}  // namespace wavetank::celery
