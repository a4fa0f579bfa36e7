// The states of Spark Structured Streaming that a search should reach.
#pragma once

#include <vector>

#include "wavetank/rare_state.h"

namespace wavetank::spark {

inline std::vector<RareState> rare_state_table() {
  return {
      {.name = "written-batch-repeated",
       .sentence = "A driver starts after a batch was written but not committed.",
       .on = {"query.started"},
       .after = {"batch.written"},
       .until = {"batch.committed"}},
      {.name = "executor-lost-while-loading",
       .sentence = "An executor is lost while a task loads its state.",
       .on = {"executor.lost"},
       .after = {"state.loading"},
       .until = {"state.loaded"},
       .per = "task"},
      {.name = "state-loaded-after-snapshot",
       .sentence = "A task loads its state after a snapshot of it was stored.",
       .on = {"state.loaded"},
       .after = {"state.snapshot"},
       .per = "task"},
  };
}

}  // namespace wavetank::spark
