// The states of active replication that a search should reach.
#pragma once

#include <vector>

#include "wavetank/rare_state.h"

namespace wavetank::active_replicas {

inline std::vector<RareState> rare_state_table() {
  return {
      {.name = "copy-lost-during-rebuild",
       .sentence = "A slot loses a copy while another one is rebuilt.",
       .on = {"replicas.copy-lost"},
       .after = {"replicas.copy-placed"},
       .until = {"replicas.copy-rebuilt", "replicas.job-started"},
       .per = "slot"},
      {.name = "takeover-during-rebuild",
       .sentence = "A coordinator takes over while a copy is rebuilt.",
       .on = {"replicas.leader-started"},
       .after = {"replicas.copy-placed"},
       .until = {"replicas.copy-rebuilt", "replicas.job-started"},
       .per = "slot"},
      {.name = "rebuilt-copy-donates",
       .sentence = "A worker with a rebuilt copy offers its state to another one.",
       .on = {"replicas.state-offered"},
       .after = {"replicas.state-restored"},
       .until = {"replicas.worker-started"},
       .per = "node"},
  };
}

}  // namespace wavetank::active_replicas
