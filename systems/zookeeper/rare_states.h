// The states of ZooKeeper that a search should reach.
#pragma once

#include <vector>

#include "wavetank/rare_state.h"

namespace wavetank::zookeeper {

inline std::vector<RareState> rare_state_table() {
  return {
      {.name = "election-during-expiry",
       .sentence = "A leader is elected before an expired session is closed.",
       .on = {"zookeeper.elected"},
       .after = {"session.expired"},
       .until = {"session.closed"},
       .per = "session"},
      {.name = "lock-holder-expires",
       .sentence = "A session expires while its client works under the lock.",
       .on = {"session.expired"},
       .after = {"lock.acquired"},
       .until = {"lock.released"},
       .per = "session"},
      {.name = "rejoins-after-snapshot",
       .sentence = "A server that has taken a snapshot rejoins the ensemble.",
       .on = {"zookeeper.serving"},
       .after = {"zookeeper.snapshot"},
       .per = "node"},
  };
}

}  // namespace wavetank::zookeeper
