// Takeovers over all runs: the typical one of each role, in the terminal and on the page.
#include "reports/figures/takeover_kinds.h"

#include <gtest/gtest.h>

#include <regex>

#include "reports/answers/terminal.h"
#include "reports/page/page.h"

namespace wavetank::reports {
namespace {

harness::SuiteResult suite_with(const std::vector<harness::Takeover>& takeovers) {
  harness::SuiteResult suite;
  suite.scenarios.emplace_back().name = "orders";
  suite.planned = takeovers.size();
  for (const harness::Takeover& takeover : takeovers)
    suite.runs.push_back({.scenario = "orders", .takeovers = {takeover}});
  return suite;
}

TEST(TakeoverKinds, tell_the_phases_of_the_median_one) {
  const auto suite = suite_with({{"a", {}, 3_s, 1_s, 1_s, "b restarts the job"},
                                 {"a", {}, 1_s, 10_ms, 2_s, ""},
                                 {"a", {}, 2_s, 20_ms, 100_ms, ""}});
  const std::string text = render_suite({suite}, {.verbose = true});
  EXPECT_TRUE(std::regex_search(text, std::regex("coordinator +3 +1.00 s +10.0 ms +2.00 s +3.01 s +5.00 s"))) << text;
  EXPECT_NE(html_page({suite}).find("<td>b restarts the job</td>"), std::string::npos);
}

TEST(TakeoverKinds, a_suite_of_several_scenarios_names_the_one_with_the_longest) {
  auto suite = suite_with({{"a", {}, 1_s, 1_s, 1_s, ""}, {"a", {}, 2_s, 1_s, 1_s, ""}});
  suite.scenarios.emplace_back().name = suite.runs.back().scenario = "slow";
  const std::vector<TakeoverKind> kinds = takeover_kinds(suite);
  ASSERT_EQ(kinds.size(), 2u);
  EXPECT_EQ(kinds[0].scenario, "slow");
  EXPECT_EQ(length_of(kinds[0].longest()), "4.00 s");
}

TEST(TakeoverKinds, one_that_never_ended_is_the_longest) {
  const auto suite = suite_with(
      {{"a", {}, 9_s, {}, {}, ""}, {"c", {}, 2_s, {}, {}, "", true, true}, {"c", {}, 3_s, {}, {}, "", true}});
  const std::vector<TakeoverKind> kinds = takeover_kinds(suite);
  ASSERT_EQ(kinds.size(), 2u);
  EXPECT_TRUE(kinds[0].of_broker);
  EXPECT_EQ(length_of(kinds[0].typical()), "3.00 s");
  EXPECT_EQ(length_of(kinds[0].longest()), "> 2.00 s");
}

}  // namespace
}  // namespace wavetank::reports
