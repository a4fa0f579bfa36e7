// The states of a Kafka consumer group that a search should reach.
#pragma once

#include <vector>

#include "wavetank/rare_state.h"

namespace wavetank::kafka_consumer {

inline std::vector<RareState> rare_state_table() {
  return {
      {.name = "lost-with-uncommitted-records",
       .sentence = "A member loses a partition before it commits what it has processed.",
       .on = {"consumer.released lost"},
       .after = {"consumer.processed"},
       .until = {"consumer.commit done", "consumer.started"},
       .per = "node"},
      {.name = "commit-fails-during-rebalance",
       .sentence = "A commit fails while the group rebalances.",
       .on = {"consumer.commit failed"},
       .after = {"group.rebalancing"},
       .until = {"group.stable"}},
      {.name = "coordinator-moves-during-rebalance",
       .sentence = "A coordinator loads its log while the group rebalances.",
       .on = {"coordinator.loaded"},
       .after = {"group.rebalancing"},
       .until = {"group.stable"}},
  };
}

}  // namespace wavetank::kafka_consumer
