// The rare states of a log that replicates as Kafka does.
#include <vector>

#include "systems/pipeline/system.h"

namespace wavetank::pipeline {

std::vector<RareState> PipelineSystem::rare_states() const {
  const std::vector<RareState> of_log = {
      {.name = "replica-joins-in-sync-set",
       .sentence = "A Kafka replica joins the in-sync replicas.",
       .on = {"partition.in-sync-expanded"}},
      {.name = "truncated-replica-leads",
       .sentence = "A Kafka broker becomes a leader after it truncated a diverged log.",
       .on = {"partition.epoch-begun"},
       .after = {"partition.diverged"},
       .per = "node"},
  };
  std::vector<RareState> states = engine_rare_states();
  states.insert(states.end(), of_log.begin(), of_log.end());
  return states;
}

}  // namespace wavetank::pipeline
