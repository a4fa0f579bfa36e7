// The states of the barrier engine that a search should reach.
#pragma once

#include <vector>

#include "wavetank/rare_state.h"

namespace wavetank::barrier {

inline std::vector<RareState> rare_state_table() {
  return {
      {.name = "restore-overlaps-checkpoint",
       .sentence = "A task stores a snapshot while another one restores.",
       .on = {"snapshot.stored"},
       .after = {"task.restoring"},
       .until = {"job.running"}},
      {.name = "failure-during-restore",
       .sentence = "An attempt fails before its tasks have restored their state.",
       .on = {"job.failing"},
       .after = {"task.restoring"},
       .until = {"job.running", "job.failing"}},
      {.name = "takeover-before-notification",
       .sentence = "A coordinator takes over before tasks learn of a completed checkpoint.",
       .on = {"coordinator.started"},
       .after = {"checkpoint.completed before-notify"},
       .until = {"checkpoint.completed after-notify"}},
      {.name = "cancelled-while-aligning",
       .sentence = "A task is cancelled while it aligns barriers.",
       .on = {"task.cancelled"},
       .after = {"barrier.received"},
       .until = {"snapshot.taken", "barrier.abandoned", "task.deployed"},
       .per = "task"},
      {.name = "commit-during-restore",
       .sentence = "A transaction is committed while the job restores.",
       .on = {"transaction.committed"},
       .after = {"task.restoring"},
       .until = {"job.running"}},
      {.name = "failure-during-savepoint",
       .sentence = "A worker is lost while the job stops for a savepoint.",
       .on = {"worker.lost"},
       .after = {"rescale.stopping"},
       .until = {"savepoint.completed", "savepoint.failed"}},
  };
}

}  // namespace wavetank::barrier
