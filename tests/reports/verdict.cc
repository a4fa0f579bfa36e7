// One verdict: every document has the same word for the same results, and the exit code goes with it.
#include "reports/verdict/verdict.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <pugixml.hpp>

#include "reports/answers/terminal.h"
#include "reports/formats/github.h"
#include "reports/formats/json.h"
#include "reports/formats/junit.h"
#include "reports/page/page.h"
#include "reports/text/glossary.h"
#include "reports/text/words.h"
#include "tests/reports/example_suite.h"

namespace wavetank::reports {
namespace {

using namespace harness;

std::string last_line(const std::string& text) {
  const size_t end = text.find_last_not_of('\n');
  return text.substr(text.rfind('\n', end) + 1, end - text.rfind('\n', end));
}

/// What stands in `text` behind `begin`, up to `end`.
std::string behind(const std::string& text, const std::string& begin, const std::string& end) {
  const size_t from = text.find(begin) + begin.size();
  return text.substr(from, text.find(end, from) - from);
}

/// Every document about `contents` says `word`, and `rest` where it has room for it.
void expect_verdict(const Contents& contents, const std::string& word, int exit_code, const std::string& rest = {}) {
  const SuiteVerdict verdict = verdict_of(contents);
  EXPECT_EQ(in_small_letters(verdict.word), word);
  EXPECT_EQ(verdict.exit_code, exit_code) << word;
  EXPECT_NE(find_word(word), nullptr) << word << " cannot be explained";
  const auto small = [&](std::string text) {
    for (char& c : text) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return text;
  };
  EXPECT_EQ(small(last_line(render_suite(contents, {}))), word + rest);
  const nlohmann::json json = nlohmann::json::parse(to_json(contents));
  EXPECT_EQ(json["verdict"], word);
  EXPECT_EQ(json["exit_code"], exit_code);
  const std::string title = behind(html_page(contents), "id=\"verdict-title\"", "</h1>");
  EXPECT_EQ(small(behind(title, "</span>", "<")), word) << title;
  EXPECT_NE(title.find(rest.empty() ? "" : rest.substr(2)), std::string::npos) << title;
  EXPECT_EQ(behind(to_step_summary(contents), "## Wavetank: ", "\n"), word + rest);
  pugi::xml_document junit;
  ASSERT_TRUE(junit.load_string(to_junit(contents).c_str()));
  const pugi::xml_node root = junit.child("testsuites");
  EXPECT_EQ(root.attribute("name").value(), "wavetank: " + word);
  EXPECT_EQ(root.attribute("failures").as_int() + root.attribute("errors").as_int() > 0, exit_code != 0) << word;
  if (contents.suite.runs.size() == 1) {
    // A gate opens with the outcome of its comparison instead.
    const std::string verbose = render_suite(contents, {.verbose = true});
    EXPECT_EQ(small(contents.comparison ? last_line(verbose) : behind(verbose, ", seed 7: ", "\n")), word + rest);
    EXPECT_EQ(small(last_line(render_suite(contents, {}))), word + rest);
  }
}

/// A suite that held, and beside it a baseline against which one scenario became worse.
BaselineComparison worse_than_before() {
  BaselineComparison comparison;
  comparison.regressed = 1;
  ScenarioComparison& scenario = comparison.scenarios.emplace_back();
  scenario.name = "worker-dies";
  scenario.path = "scenarios/catalog/worker-dies.yaml";
  scenario.regressions = {{.text = "recovery p50 1.00 s → 2.00 s"}};
  return comparison;
}

TEST(Verdict, every_document_and_the_exit_code_agree) {
  SuiteResult suite = suite_of_one_good_run();
  expect_verdict({suite}, "passed", 0);
  suite.scenarios.front().conclusion = ScenarioResult::Conclusion::kInconclusive;
  suite.scenarios.front().reasons = {{.text = "recovery p99 inconclusive: have 1, need 299"}};
  expect_verdict({suite}, "inconclusive", 6);
  suite.interrupted = true;
  expect_verdict({suite}, "interrupted", 130);
  expect_verdict({SuiteResult{}}, "nothing ran", 5);
  SuiteResult failed = suite_of_one_bad_run();
  failed.runs.front().seed = 7;
  expect_verdict({failed}, "failed", 1);
  SuiteResult many = suite_of_many();
  expect_verdict({many}, "crashed", 3);
  for (RunResult& run : many.runs)
    if (run.outcome == Outcome::kCrashed) run.outcome = Outcome::kTooSlow;
  expect_verdict({many}, "too slow", 3);
}

TEST(Verdict, what_became_worse_than_the_baseline_is_no_pass_anywhere) {
  const BaselineComparison worse = worse_than_before();
  SuiteResult suite = suite_of_one_good_run();
  expect_verdict({suite, &worse}, "worse than before", 1);
  suite.scenarios.front().conclusion = ScenarioResult::Conclusion::kInconclusive;
  expect_verdict({suite, &worse}, "worse than before", 1);
  const SuiteResult failed = suite_of_one_bad_run();
  EXPECT_EQ(verdict_of({failed, &worse}).word, "Failed");
  const BaselineComparison same;
  EXPECT_EQ(verdict_of({suite_of_one_good_run(), &same}).word, "Passed");
}

TEST(Verdict, records_that_came_too_late_are_told_beside_it_and_fail_nothing) {
  SuiteResult suite = suite_of_one_good_run();
  suite.scenarios.front().late_expected = false;
  suite.runs.front().counts.late_inputs = 2'400;
  suite.runs.front().counts.late_records = 2'400;
  suite.runs.front().counts.late_by = 7960_ms;
  expect_verdict({suite}, "passed", 0, ", but 2,400 of 60,000 records arrived too late for their windows");
  EXPECT_EQ(verdict_of({suite}).tone, "doubt") << "no green page";
  const std::string advice =
      "In scenario `worker-dies`, 2,400 of 60,000 records arrived after their windows had closed and are "
      "missing from the "
      "results. Raise the sources' `out_of_order` by 7.96 s to include them, or accept them with `expect: {late: "
      "..2400}`.";
  for (std::string text : {render_suite({suite}, {}), render_suite({suite}, {})}) {
    std::ranges::replace(text, '\n', ' ');
    EXPECT_NE(text.find(advice), std::string::npos) << text;
  }
  EXPECT_NE(to_junit({suite}).find(advice), std::string::npos);
  EXPECT_NE(to_annotations({suite}, "").find("::warning file=scenarios/catalog/worker-dies.yaml"), std::string::npos);

  suite.scenarios.front().late_expected = true;
  expect_verdict({suite}, "passed", 0);
  EXPECT_EQ(render_suite({suite}, {}).find("out_of_order"), std::string::npos);
  EXPECT_EQ(to_annotations({suite}, ""), "");
}

}  // namespace
}  // namespace wavetank::reports
