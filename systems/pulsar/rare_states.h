// The states of Pulsar that a search should reach.
#pragma once

#include <vector>

#include "wavetank/rare_state.h"

namespace wavetank::pulsar {

inline std::vector<RareState> rare_state_table() {
  return {
      {.name = "recovery-interrupted",
       .sentence = "The recovery of a ledger begins a second time.",
       .on = {"ledger.recovering"},
       .after = {"ledger.recovering"},
       .until = {"ledger.closed"},
       .per = "ledger"},
      {.name = "changed-ensemble-recovered",
       .sentence = "A ledger is recovered after its ensemble changed.",
       .on = {"ledger.recovering"},
       .after = {"ledger.ensemble-changed"},
       .per = "ledger"},
      {.name = "confirmed-during-recovery",
       .sentence = "The old owner confirms an entry of a ledger that is being recovered.",
       .on = {"ledger.confirmed"},
       .after = {"ledger.recovering"},
       .until = {"ledger.closed"},
       .per = "ledger"},
      {.name = "fenced-bookie-restarts",
       .sentence = "A bookie restarts after it has fenced a ledger.",
       .on = {"bookie.started"},
       .after = {"bookie.fenced"},
       .per = "node"},
  };
}

}  // namespace wavetank::pulsar
