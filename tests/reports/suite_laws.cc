// Laws that every answer about runs obeys, over generated results.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <map>
#include <regex>

#include "base/ranges.h"
#include "harness/suite/verdict.h"
#include "reports/answers/shown_run.h"
#include "reports/answers/suite_document.h"
#include "reports/answers/terminal.h"
#include "reports/document/render.h"
#include "reports/figures/key_figures.h"
#include "reports/figures/worst_run.h"
#include "reports/formats/json.h"
#include "reports/page/page.h"
#include "reports/text/words.h"
#include "reports/verdict/verdict.h"

namespace wavetank::reports {
namespace {

using harness::RunResult;
using harness::ScenarioResult;
using harness::SuiteResult;

constexpr const char* kMovedFault = "--set faults.F1.phase=any";

/// From milliseconds to ten minutes, and often near the minute, where the spelling changes.
Duration some_time() {
  return 1_ms * *rc::gen::resize(rc::kNominalSize,
                                 rc::gen::oneOf(rc::gen::inRange(1, 600'000), rc::gen::inRange(55'000, 125'000)));
}

int some_number(int from, int to) { return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(from, to + 1)); }

Finding finding_of(const std::string& check, bool holds) {
  return {check, "The `" + check + "` check holds.", holds ? Verdict::kHolds : Verdict::kViolated, "see `expect`"};
}

/// A run with one crash, whose findings agree with its figures.
RunResult generated_run(const ScenarioResult& asked, uint64_t seed, uint64_t lost) {
  RunResult run{.scenario = asked.name, .path = asked.path, .seed = seed};
  const Time start = Time{} + 10_s;
  const Duration recovery = some_time();
  run.ledger = {{"F1", "kill", true, true, start, start, start + 1_s, 1, false, "worker-1"}};
  run.episodes = {{{"F1"}, start, start + recovery, false, false, 1, {}}};
  run.episodes[0].phases.catch_up = recovery;
  run.phase = {.fault = "F1", .cycle = "checkpoint", .length = 10_s};
  harness::ConsumerView& view = run.consumer.emplace();
  view.longest_gap.length = some_time();
  view.latency.results = 100;
  view.latency.p50 = view.latency.p99 = view.latency.max = some_time();
  run.caveats = {{.text = "The `timers` are not simulated."}};
  run.findings = {finding_of("recovery-time", recovery <= asked.recovery_limit.value_or(recovery)),
                  finding_of("exactly-once", lost == 0)};
  Finding& losses = run.findings.back();
  losses.lost = losses.violations = lost;
  for (uint64_t i = 0; i < std::min<uint64_t>(lost, 8); ++i)
    losses.witnesses.push_back(fmt::format("offset {} is lost", i));
  if (!harness::violated_by(run).empty()) run.outcome = harness::Outcome::kViolated;
  return run;
}

void add_generated_scenario(SuiteResult& suite, bool may_lose) {
  ScenarioResult asked{.name = fmt::format("job-{}", suite.scenarios.size())};
  asked.path = asked.name + ".yaml";
  asked.subject = {.system = "Flink", .faults = {"a crash of worker-1"}};
  asked.faults = {{"F1", "kill"}};
  if (some_number(0, 3) > 0) asked.recovery_limit = some_time() * 3;
  const auto lost = static_cast<uint64_t>(may_lose && some_number(0, 1) == 0 ? some_number(1, 30) : 0);
  if (lost > 0 && some_number(0, 1) == 0) asked.expected_violations = {"exactly-once"};

  const size_t first = suite.runs.size();
  for (int seed = 1, seeds = some_number(1, 4); seed <= seeds; ++seed)
    suite.runs.push_back(generated_run(asked, seed, lost));
  for (int seed = 1, seeds = some_number(0, 4); seed <= seeds; ++seed) {
    RunResult run = generated_run(asked, seed, 0);
    run.options = kMovedFault;
    if (run.outcome != harness::Outcome::kHeld) suite.runs[first].phase->broken_at_worst = {"the recovery is too long"};
    asked.phase_runs.push_back(std::move(run));
  }
  std::vector<const RunResult*> runs;
  for (size_t i = first; i < suite.runs.size(); ++i) runs.push_back(&suite.runs[i]);
  suite.scenarios.push_back(harness::judge(asked, runs, true));
  suite.planned = suite.runs.size();
}

SuiteResult generated_suite(int scenarios, bool may_lose = true) {
  SuiteResult suite;
  for (int i = 0; i < scenarios; ++i) add_generated_scenario(suite, may_lose);
  return suite;
}

/// Without wrapping.
std::string terminal_text(const SuiteResult& suite, bool verbose = false) {
  return doc::to_terminal(suite_document({suite}).blocks, {.verbose = verbose});
}

/// The text of a page up to `end`, with a space in place of each tag.
std::string page_text(const SuiteResult& suite, std::string_view end = "</main>") {
  const std::string page = html_page({suite});
  const size_t from = page.find("<main");
  std::string text;
  bool in_tag = false;
  for (const char c : std::string_view(page).substr(from, page.find(end, from) - from)) {
    if (!in_tag) text += c == '<' ? ' ' : c;
    in_tag = c == '<' || (in_tag && c != '>');
  }
  return text;
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

RC_GTEST_PROP(SuiteLaws, the_headline_is_the_worst_of_all_runs_and_its_command_names_that_run, ()) {
  const SuiteResult suite = generated_suite(1, false);
  std::vector<RunResult> runs = suite.runs;
  runs.insert(runs.end(), suite.scenarios[0].phase_runs.begin(), suite.scenarios[0].phase_runs.end());
  const RunResult& worst = *std::ranges::max_element(runs, {}, harness::longest_recovery);
  const std::string command =
      fmt::format("run job-0.yaml --seed {}{}{}", worst.seed, worst.options.empty() ? "" : " ", worst.options);

  const std::vector<ScenarioFigures> all = worst_first(suite);
  const KeyFigure& headline = *all[0].headline();
  RC_ASSERT(headline.value == harness::longest_recovery(worst).ns);
  RC_ASSERT(headline.command.ends_with(command));
  RC_ASSERT(has(to_json({suite}), command + "\""));
  RC_ASSERT(has(terminal_text(suite), for_people(harness::longest_recovery(worst))));
  if (runs.size() > 1) RC_ASSERT(has(page_text(suite, "</section>"), command + " "));
  if (suite.scenarios[0].conclusion == ScenarioResult::Conclusion::kFailed)
    RC_ASSERT(has(terminal_text(suite), command + "\n"));
}

RC_GTEST_PROP(SuiteLaws, a_scenario_fits_22_lines_and_a_pass_names_no_seed_phase_or_fault_id, ()) {
  const SuiteResult suite = generated_suite(1);
  const std::string text = render_suite({suite}, {});
  RC_LOG() << text;
  RC_ASSERT(std::ranges::count(text, '\n') <= 22);
  const ScenarioResult& scenario = suite.scenarios[0];
  if (scenario.conclusion != ScenarioResult::Conclusion::kPassed || !scenario.expected_violations.empty()) return;
  for (const char* word : {"seed", "another phase", "Digest", "F1"}) RC_ASSERT(!has(text, word));
}

RC_GTEST_PROP(SuiteLaws, the_answer_in_json_is_what_the_terminal_says, ()) {
  const SuiteResult suite = generated_suite(some_number(1, 3));
  const std::vector<std::string> answer = doc::to_sentences(suite_answer({suite}).blocks);
  const std::string text = terminal_text(suite);
  RC_ASSERT(!answer.empty());
  RC_ASSERT(has(text, answer.front()));
  RC_ASSERT(has(to_json({suite}), answer.front()));
}

RC_GTEST_PROP(SuiteLaws, every_time_is_the_worst_of_all_runs, ()) {
  const SuiteResult suite = generated_suite(some_number(1, 3));
  for (const ScenarioFigures& one : worst_first(suite))
    for (const RunResult* run : one.all_runs()) {
      RC_ASSERT(one.find("recovery_time")->value >= harness::longest_recovery(*run).ns);
      RC_ASSERT(one.find("output_gap")->value >= run->consumer->longest_gap.length.ns);
      RC_ASSERT(one.find("latency_p99")->value >= run->consumer->latency.p99.ns);
      RC_ASSERT(one.find("output_gap")->value == one.find("output_gap")->run->consumer->longest_gap.length.ns);
    }
}

RC_GTEST_PROP(SuiteLaws, the_shown_figures_are_those_of_one_run, ()) {
  const SuiteResult suite = generated_suite(some_number(1, 3));
  for (const ScenarioFigures& one : worst_first(suite)) {
    const RunResult& run = *headline_run(suite, one);
    const ScenarioFigures shown = shown_figures(suite, one);
    RC_ASSERT(shown.find("recovery_time")->text == for_people(harness::longest_recovery(run)));
    RC_ASSERT(shown.find("output_gap")->text == for_people(run.consumer->longest_gap.length));
    RC_ASSERT(shown.find("latency_p99")->text == for_people(run.consumer->latency.p99));
    RC_ASSERT(shown.find("lost")->value == static_cast<int64_t>(run.findings.back().lost));
  }
}

RC_GTEST_PROP(SuiteLaws, a_figure_has_one_spelling_in_the_terminal_and_on_the_page, ()) {
  const SuiteResult suite = generated_suite(some_number(2, 3));
  const std::string page = page_text(suite);
  const std::string brief = terminal_text(suite);
  const std::string verbose = terminal_text(suite, true);
  for (const ScenarioFigures& one : worst_first(suite))
    for (const char* key : {"recovery_time", "output_gap", "latency_p99"}) {
      const int64_t shown = shown_figures(suite, one).find(key)->value.value();
      const int64_t worst = one.find(key)->value.value();
      for (const std::string* text : {&page, &brief, &verbose}) {
        RC_ASSERT(has(*text, " " + for_people(Duration{shown})));
        if (text != &brief || worst > shown * 11 / 10) RC_ASSERT(has(*text, " " + for_people(Duration{worst})));
      }
    }
  // A minute or more is never written in seconds, and less never in minutes.
  static const std::regex kOtherSpelling(R"([^0-9.]([6-9][0-9](\.[0-9])?|[0-9]{3}) s\b| 0 min )");
  for (const std::string& text : {page_text(suite, "</summary>"), brief, verbose})
    RC_ASSERT(!std::regex_search(text, kOtherSpelling));
  RC_ASSERT(!has(page, "`"));
}

RC_GTEST_PROP(SuiteLaws, a_count_agrees_with_its_list, ()) {
  const SuiteResult suite = generated_suite(some_number(2, 3));
  const std::string text = terminal_text(suite, true);
  const auto failing_runs = ranges::count_if(suite.runs, [&](const RunResult& run) { return failing(suite, run); });
  RC_ASSERT(has(text, fmt::format("{} scenarios, {} runs, {} failing,", suite.scenarios.size(), suite.runs.size(),
                                  failing_runs)));
  for (const RunResult& run : suite.runs) {
    const size_t from = text.find(fmt::format("{}, seed {}: FAILED", run.scenario, run.seed));
    if (from == std::string::npos) continue;
    const std::string failure = text.substr(from, text.find("Reproduce:", from) - from);
    static const std::regex kWitness("- offset [0-9]+ is lost|- and ([0-9]+) more");
    uint64_t listed = 0;
    for (std::sregex_iterator match(failure.begin(), failure.end(), kWitness); match != std::sregex_iterator(); ++match)
      listed += (*match)[1].matched ? std::stoul((*match)[1]) : 1;
    RC_ASSERT(listed == run.findings.back().lost);
  }
}

RC_GTEST_PROP(SuiteLaws, the_words_of_the_verdict_agree_with_the_exit_code, ()) {
  SuiteResult suite = generated_suite(some_number(1, 2));
  suite.interrupted = some_number(0, 5) == 0;
  namespace codes = harness::exit_codes;
  const std::map<int, std::string> words{{codes::kHeld, "Passed"},
                                         {codes::kDifferent, "Failed"},
                                         {codes::kInconclusive, "Inconclusive"},
                                         {codes::kInterrupted, "Interrupted"}};
  const int code = harness::exit_code(suite);
  const bool expected =
      code == codes::kHeld && suite.scenarios.size() == 1 && !suite.scenarios[0].expected_violations.empty();
  const std::string heading = page_text(suite, "</h1>");
  RC_ASSERT(has(heading, words.at(code)));
  RC_ASSERT(has(heading, "the scenario expects the violation") == expected);
  for (const bool verbose : {false, true}) {
    const std::string text = render_suite({suite}, {.verbose = verbose});
    const std::string last_line = text.substr(text.rfind('\n', text.size() - 2) + 1);
    RC_ASSERT(last_line.starts_with(in_capitals(words.at(code))));
    RC_ASSERT(has(last_line, "the scenario expects the violation") == expected);
  }
  if (ranges::any_of(suite.runs, [](const RunResult& run) { return run.outcome != harness::Outcome::kHeld; }))
    RC_ASSERT(!has(page_text(suite, "</section>"), "No check failed"));
}

}  // namespace
}  // namespace wavetank::reports
