// Minutes a year in recovery: at the rate that a scenario states, and else at one that is called an example.
#include <gtest/gtest.h>

#include <algorithm>

#include "reports/answers/suite_document.h"
#include "reports/document/render.h"
#include "reports/figures/over_limit.h"
#include "reports/gate/changes.h"
#include "reports/page/page.h"
#include "tests/reports/example_suite.h"

namespace wavetank::reports {
namespace {

using namespace harness;

/// The part of the page that follows the heading, up to the end of its section; tags are spaces, and ends of cells
/// bars.
std::string year_of(const SuiteResult& suite) {
  const std::string page = html_page({suite});
  const size_t from = page.find("id=\"year-title\"");
  if (from == std::string::npos) return {};
  std::string text;
  for (size_t at = from; at < page.find("</section>", from); ++at) {
    if (page[at] != '<') {
      text += page[at];
      continue;
    }
    const size_t end = page.find('>', at);
    text += page.substr(at, 5) == "</td>" ? "|" : "";
    at = end;
  }
  return text;
}

/// Three runs whose one recovery each took 4.1 s, 4.1 s and 7.1 s.
SuiteResult three_recoveries() {
  SuiteResult suite = suite_of_one_good_run();
  suite.runs.front().episodes.resize(1);
  for (uint64_t seed = 8; seed <= 9; ++seed) {
    suite.runs.push_back(suite.runs.front());
    suite.runs.back().seed = seed;
  }
  suite.runs.back().episodes.front().ended = suite.runs.back().episodes.front().ended + 3_s;
  suite.scenarios.front().runs = suite.scenarios.front().recovery.episodes = 3;
  suite.scenarios.front().recovery_limit = 4100_ms;
  return suite;
}

TEST(Year, a_stated_rate_is_used_and_no_other) {
  SuiteResult suite = three_recoveries();
  suite.scenarios.front().stated_failures = StatedFailures{360_min, "one failure every 1d on each of 4 nodes"};
  const std::string year = year_of(suite);
  // 5.1 s a recovery on average, 1 s of it beyond the limit, 1461 times a year; the deviation of 0, 0 and 3 s from it
  // is 1.41, over the root of two.
  EXPECT_NE(year.find("worker-dies4.10 s|5.10 s|1,461|124|24.4 (0–72.1)|"), std::string::npos) << year;
  EXPECT_NE(year.find("as set in the scenarios: one failure every 1d on each of 4 nodes."), std::string::npos) << year;
  EXPECT_EQ(year.find("assumed"), std::string::npos) << year;
}

TEST(Year, failures_that_left_nothing_to_recover_from_count_in_the_mean) {
  SuiteResult suite = three_recoveries();
  suite.runs.push_back(suite.runs.front());
  suite.runs.back().episodes.clear();
  const OverLimit all = over_limits(suite).front();
  EXPECT_EQ(all.recoveries, 3u);
  EXPECT_EQ(all.failures, 4u);
  EXPECT_DOUBLE_EQ(all.mean_seconds, 0.75);
}

TEST(Year, without_a_stated_rate_the_page_has_no_figure_for_a_year) {
  const SuiteResult suite = three_recoveries();
  EXPECT_EQ(year_of(suite), "");
  EXPECT_EQ(html_page({suite}).find("a year at the"), std::string::npos);
}

TEST(Year, a_failure_that_needs_no_recovery_has_a_row) {
  SuiteResult suite = suite_of_one_good_run();
  suite.runs.front().episodes.clear();
  suite.scenarios.front().recovery_limit = 1_s;
  ASSERT_EQ(over_limits(suite).size(), 1u);
  EXPECT_EQ(over_limits(suite).front().mean_total, 0);
}

TEST(Year, kept_failures_that_were_run_again_are_counted_apart) {
  SuiteResult suite = three_recoveries();
  suite.scenarios.front().stated_failures = StatedFailures{360_min, "one failure every 6h"};
  const double own = recovering_year(suite).recovering;
  suite.scenarios.push_back(suite.scenarios.front());
  suite.scenarios.back().name = "once";
  suite.scenarios.back().standing = "held: with 5 seeds, each fault at its anchor";
  suite.runs.push_back(suite.runs.back());
  suite.runs.back().scenario = "once";
  EXPECT_EQ(recovering_year(suite).recovering, own);
  const std::string year = year_of(suite);
  EXPECT_NE(year.find("Excluded: 1 reproducer"), std::string::npos) << year;
  EXPECT_EQ(year.find("once4.10 s"), std::string::npos) << year;
  suite.scenarios.erase(suite.scenarios.begin());
  EXPECT_EQ(year_of(suite), "");
}

TEST(Summary, the_newest_change_over_builds_is_told_what_became_worse_first) {
  const SuiteResult suite = suite_of_one_good_run();
  const auto point = [](const char* build, TrendChange recovery) {
    TrendPoint at;
    at.build = build;
    at.recovery = recovery;
    return at;
  };
  std::vector<Trend> trends{{"calm", {point("a", TrendChange::kNone), point("b", TrendChange::kNone)}}};
  EXPECT_EQ(changes_of({suite, nullptr, &trends}).back(), "No significant change over 2 builds.");
  trends.push_back({"slow", {point("a", TrendChange::kNone), point("b", TrendChange::kWorse)}});
  trends.push_back({"fast", {point("a", TrendChange::kNone), point("b", TrendChange::kBetter)}});
  EXPECT_EQ(changes_of({suite, nullptr, &trends}).back(),
            "History of 2 builds: slower recovery in slow since build b.");
  trends.push_back({"slower", {point("a", TrendChange::kNone), point("b", TrendChange::kWorse)}});
  EXPECT_EQ(changes_of({suite, nullptr, &trends}).back(),
            "History of 2 builds: slower recovery in slow and slower since build b.");
  EXPECT_EQ(doc::to_sentences(suite_answer({suite, nullptr, &trends}).blocks).back(),
            changes_of({suite, nullptr, &trends}).back());
}

TEST(Year, a_time_in_words_keeps_two_digits) {
  EXPECT_EQ(about(0.3), "less than a second");
  EXPECT_EQ(about(1), "about 1 second");
  EXPECT_EQ(about(3.14), "about 3.1 seconds");
  EXPECT_EQ(about(95), "about 1.6 minutes");
  EXPECT_EQ(about(5400), "about 1.5 hours");
  EXPECT_EQ(about(200 * 86400.0), "about 200 days");
}

TEST(Year, the_table_stands_also_where_nothing_is_over_and_sums_up) {
  SuiteResult suite = three_recoveries();
  suite.scenarios.front().recovery_limit = 10_s;
  const auto monthly = [](SuiteResult copy) {
    for (ScenarioResult& scenario : copy.scenarios)
      scenario.stated_failures = StatedFailures{1_min * 43'830, "one failure a month"};
    return copy;
  };
  EXPECT_NE(year_of(monthly(suite)).find("10.0 s|5.10 s|12|1.02|none|"), std::string::npos) << year_of(monthly(suite));
  SuiteResult two = suite;
  two.scenarios.push_back(two.scenarios.front());
  two.scenarios.back().name = "again";
  for (const RunResult& run : suite.runs) two.runs.emplace_back(run).scenario = "again";
  EXPECT_NE(year_of(monthly(two)).find("All||24|2.04|none|"), std::string::npos) << year_of(monthly(two));
  suite.scenarios.front().recovery_limit.reset();
  EXPECT_EQ(year_of(monthly(suite)), "");
}

}  // namespace
}  // namespace wavetank::reports
