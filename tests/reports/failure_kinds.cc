// Recoveries by what caused them: each fault of a scenario is a row of its own, the worst first.
#include "reports/failure_kinds.h"

#include <gtest/gtest.h>

#include "tests/reports/example_suite.h"

namespace wavetank::reports {
namespace {

faults::Episode recovery_from(std::vector<std::string> faults, Duration length, bool censored = false) {
  faults::Episode episode;
  episode.faults = std::move(faults);
  episode.ended = Time{} + length;
  episode.phases.catch_up = length;
  episode.censored = censored;
  return episode;
}

TEST(FailureKinds, tell_typical_and_longest_recoveries_of_each_fault) {
  scenarios::SuiteResult suite;
  suite.scenarios.resize(1);
  suite.scenarios[0].name = "orders";
  suite.scenarios[0].recovery_limit = 15_s;
  for (const Duration longer : {0_s, 1_s, 2_s}) {
    scenarios::RunResult run;
    run.scenario = "orders";
    run.ledger.resize(2);
    run.ledger[0].id = "broker";
    run.ledger[0].kind = "kill";
    run.ledger[1].id = "pause";
    run.ledger[1].kind = "pause";
    run.episodes = {recovery_from({"pause"}, 1_s + longer),
                    recovery_from({"broker"}, 14'500_ms + longer, longer == 2_s)};
    suite.runs.push_back(run);
  }
  const std::vector<FailureKind> kinds = failure_kinds(suite);
  ASSERT_EQ(kinds.size(), 2u);
  EXPECT_EQ(kinds[0].faults, "broker: kill");
  EXPECT_EQ(kinds[0].typical, 15'500_ms);
  EXPECT_EQ(kinds[0].longest, 16'500_ms);
  EXPECT_EQ(kinds[0].over, 2u);
  EXPECT_EQ(kinds[0].unfinished, 1u);
  EXPECT_EQ(kinds[1].faults, "pause");
  EXPECT_EQ(kinds[1].typical, 2_s);
  EXPECT_EQ(kinds[1].over, 0u);
}

TEST(FailureKinds, a_fault_that_never_needed_a_recovery_has_a_row) {
  scenarios::SuiteResult suite = suite_of_one_good_run();
  suite.runs.front().episodes.resize(1);
  const std::vector<FailureKind> kinds = failure_kinds(suite);
  ASSERT_EQ(kinds.size(), 2u) << "F3 had no effect and F4 never started";
  EXPECT_EQ(kinds[1].faults, "F2: partition");
  EXPECT_EQ(kinds[1].recoveries, 0u);
}

}  // namespace
}  // namespace wavetank::reports
