// What makes a scenario dear, and what is advised against it.
#include "scenarios/suite/expense.h"

#include <gtest/gtest.h>

#include "scenarios/text/reader.h"
#include "tests/scenarios/golden.h"

namespace wavetank::scenarios {
namespace {

std::vector<std::string> cheaper(const std::vector<std::string>& settings) {
  const ReadResult read = read_scenario(source_path("scenarios/catalog/large-state.yaml"), settings);
  EXPECT_TRUE(read.scenario) << render(read.problems);
  return read.scenario ? cheaper_ways(*read.scenario) : std::vector<std::string>{};
}

TEST(Expense, a_scenario_that_is_cheap_gets_no_advice) { EXPECT_TRUE(cheaper({}).empty()); }

TEST(Expense, slots_and_light_records_are_advised_against) {
  const std::vector<std::string> slots = cheaper({"cluster.workers.slots=4", "job.operators.sums.parallelism=48"});
  ASSERT_EQ(slots.size(), 1u);
  EXPECT_EQ(slots[0],
            "one task for the 4 slots of a worker: cluster.workers.slots 1, a parallelism of 12 for 48 in sources and "
            "operators alike, and engine.costs.per_record 5us");
  const std::vector<std::string> records = cheaper({"engine.weight.record=10"});
  ASSERT_EQ(records.size(), 1u);
  EXPECT_EQ(records[0], "engine.weight.record 1000: 30000 records are simulated a second, and 300 would do");
}

}  // namespace
}  // namespace wavetank::scenarios
