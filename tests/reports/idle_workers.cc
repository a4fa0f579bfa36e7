// Runs that had nothing to recover from, because their fault met a worker without a task, are told of in the summary.
#include <gtest/gtest.h>

#include "reports/text/reservations.h"

namespace wavetank::reports {
namespace {

harness::RunResult struck(uint64_t seed, bool idle, bool recovered) {
  harness::RunResult run;
  run.scenario = "worker-dies";
  run.seed = seed;
  run.ledger.push_back({.id = "crash", .kind = "kill", .started = true, .touched = 1, .idle = idle});
  if (recovered) run.episodes.emplace_back().ended = Time{} + 1_s;
  return run;
}

TEST(Summary, counts_runs_whose_fault_met_a_worker_without_a_task) {
  harness::SuiteResult suite;
  suite.scenarios.emplace_back().name = "worker-dies";
  suite.runs = {struck(1, false, true), struck(2, true, false), struck(3, false, false), struck(4, true, true)};
  EXPECT_EQ(weak_fault_sentences(suite).at(0),
            "In 1 of 4 runs, the faults hit only workers without a task (for example fault `crash` in `worker-dies`, "
            "seed 2).");
  suite.runs = {struck(1, false, true), struck(3, false, false)};
  EXPECT_TRUE(weak_fault_sentences(suite).empty());
}

}  // namespace
}  // namespace wavetank::reports
