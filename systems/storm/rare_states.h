// The states of Storm that a search should reach.
#pragma once

#include <vector>

#include "wavetank/rare_state.h"

namespace wavetank::storm {

inline std::vector<RareState> rare_state_table() {
  return {
      {.name = "spout-reopens-before-commit",
       .sentence = "A spout restarts with acknowledged tuples that it has not committed.",
       .on = {"spout.opened"},
       .after = {"spout.acked"},
       .until = {"spout.committed"},
       .per = "task"},
      {.name = "reassigned-before-start",
       .sentence = "Nimbus reassigns a worker that has not started since its last assignment.",
       .on = {"nimbus.reassigned"},
       .after = {"nimbus.reassigned"},
       .until = {"worker.started"},
       .per = "worker"},
      {.name = "second-rollback",
       .sentence = "A stateful bolt rolls back twice without a commit in between.",
       .on = {"state.rolled-back"},
       .after = {"state.rolled-back"},
       .until = {"state.committed"},
       .per = "task"},
  };
}

}  // namespace wavetank::storm
