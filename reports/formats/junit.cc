// Results as pugixml's XML, in the dialect that continuous integration servers agree on.
#include "reports/formats/junit.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <pugixml.hpp>
#include <sstream>

#include "base/escape.h"
#include "reports/answers/gate_test_section.h"
#include "reports/answers/run_blocks.h"
#include "reports/answers/suite_document.h"
#include "reports/document/render.h"
#include "reports/text/consumer_text.h"
#include "reports/text/drops.h"
#include "reports/text/format_remarks.h"
#include "reports/text/reservations.h"
#include "reports/text/words.h"
#include "reports/verdict/verdict.h"

namespace wavetank::reports {
namespace {

std::string state_text(const harness::SearchedFault& fault) {
  constexpr std::string_view kWords[] = {"not tried", "no effect", "passed", "in doubt", "failed", "known failure"};
  const std::string word(kWords[static_cast<size_t>(fault.state)]);
  return fault.reason.empty() ? word : fmt::format("{} ({})", word, fault.reason);
}

void set(pugi::xml_node node, const char* name, std::string_view value) {
  node.append_attribute(name).set_value(escape::xml_characters(value).c_str());
}

std::string seconds(Duration duration) {
  const int64_t ms = duration.ns / 1'000'000;
  return fmt::format("{}.{:03}", ms / 1000, ms % 1000);
}

/// A <failure> or <error> below a test case.
void add_problem(pugi::xml_node test, const char* element, std::string_view type, std::string_view message,
                 std::string_view text) {
  pugi::xml_node node = test.append_child(element);
  set(node, "type", type);
  set(node, "message", message);
  node.text().set(escape::xml_characters(text).c_str());
}

struct Tally {
  uint64_t tests = 0;
  uint64_t failures = 0;
  uint64_t errors = 0;
  Duration time;

  Tally& operator+=(const Tally& other) {
    tests += other.tests, failures += other.failures, errors += other.errors, time += other.time;
    return *this;
  }
  void write(pugi::xml_node node) const {
    set(node, "tests", std::to_string(tests));
    set(node, "failures", std::to_string(failures));
    set(node, "errors", std::to_string(errors));
    set(node, "time", seconds(time));
  }
};

/// Makes `test` the case "against the baseline", and returns what it adds to the counts of failures and errors.
Tally write_comparison_case(pugi::xml_node test, const ScenarioComparison& compared, const NoiseFloor& floor) {
  const std::string text = doc::to_terminal(comparison_finding(compared, floor).details);
  if (!compared.regressions.empty()) {
    add_problem(test, "failure", "worse", compared.regressions.front().text, text);
    return {.failures = 1};
  }
  if (!compared.untested.empty()) {
    add_problem(test, "error", "inconclusive", compared.untested.front().text, text);
    return {.errors = 1};
  }
  if (!text.empty()) test.append_child("system-out").text().set(escape::xml_characters(text).c_str());
  return {};
}

/// What a run's test case has to say besides its verdict.
std::string remarks_on(const harness::SuiteResult& suite, const harness::RunResult& run) {
  std::string text;
  if (run.consumer)
    text += fmt::format("longest output gap: {}\nend-to-end latency: {}\n", gap_text(run.consumer->longest_gap),
                        latency_text(run.consumer->latency));
  if (!run.details.counters.empty()) text += counters_text(run.details.counters) + "\n";
  for (const WaivedCheck& check : waived_checks({&run}))
    text += fmt::format("waived: {}: {}\n", check.check, check.reason);
  for (const harness::Caveat& caveat : run.caveats) text += fmt::format("caveat: {}\n", caveat.text);
  if (const faults::LedgerEntry* idle = struck_in_vain(run))
    text += fmt::format("fault {} hit a worker without tasks, so no recovery was tested\n", idle->id);
  if (has_unexpected_drops(suite, run)) text += drops_advice(suite, run) + "\n";
  return text;
}

/// The <testsuite> of one scenario.
class ScenarioCases {
 public:
  /// `taken` counts the class and case names used so far in the document.
  ScenarioCases(pugi::xml_node root, const harness::SuiteResult& suite, const harness::ScenarioResult& scenario,
                std::map<std::string, uint64_t>& taken)
      : node_(root.append_child("testsuite")),
        suite_(suite),
        scenario_(scenario),
        name_(distinct_name(suite, scenario.name, scenario.path)),
        taken_(taken) {
    set(node_, "name", name_);
    set(node_, "file", scenario.path);
  }

  Tally write(const BaselineComparison* comparison) {
    const std::vector<const harness::RunResult*> runs = runs_of_scenario(suite_, scenario_);
    for (const harness::RunResult* run : runs) add_run(*run);
    for (const harness::RealSearch& search : suite_.real_searches)
      for (const harness::SearchedFault& fault : search.faults)
        if (search.scenario == scenario_.name) add_fault(fault);
    add_verdict();
    if (comparison) add_comparison(*comparison);
    const std::vector<WaivedCheck> waived = waived_checks(runs);
    for (const WaivedCheck& check : waived) skip(add_case("check " + check.check), check.sentence(runs.size()));
    tally_.write(node_);
    if (skipped_ > 0) set(node_, "skipped", std::to_string(skipped_));
    return tally_;
  }

 private:
  pugi::xml_node add_case(const std::string& name, Duration time = {}) {
    // GitLab keeps only one of several cases with the same name.
    const uint64_t number = ++taken_[name_ + "\n" + name];
    pugi::xml_node test = node_.append_child("testcase");
    set(test, "classname", name_);
    set(test, "name", number == 1 ? name : fmt::format("{} #{}", name, number));
    set(test, "time", seconds(time));
    ++tally_.tests;
    tally_.time += time;
    return test;
  }

  void skip(pugi::xml_node test, const std::string& reason) {
    set(test.append_child("skipped"), "message", reason);
    ++skipped_;
  }

  void add_fault(const harness::SearchedFault& fault) {
    using enum harness::SearchedFault::State;
    const pugi::xml_node test = add_case(fault.description);
    if (fault.state == kPassed) return;
    if (fault.state == kNotTried || fault.state == kNoEffect || fault.state == kKnown)
      return skip(test, state_text(fault));
    const bool failed = fault.state == kFailed;
    ++(failed ? tally_.failures : tally_.errors);
    add_problem(test, failed ? "failure" : "error", failed ? "failed" : "inconclusive", fault.reason,
                state_text(fault));
  }

  void add_run(const harness::RunResult& run) {
    const bool simulated = run.command.empty() || (suite_.exploration && !run.real);
    pugi::xml_node test = add_case(simulated ? fmt::format("seed {}", run.seed) : "verify", run.wall_time);
    if (const std::string remarks = remarks_on(suite_, run); !remarks.empty())
      test.append_child("system-out").text().set(escape::xml_characters(remarks).c_str());
    if (run.real && !run.real->known.empty()) skip(test, "known failure: " + run.real->known.front().reason);
    if (!failing(suite_, run)) return;
    const bool error = harness::has_no_result(run.outcome) || run.outcome == harness::Outcome::kNondeterministic;
    ++(error ? tally_.errors : tally_.failures);
    // Only the verbose view has every group of a real run's causes.
    add_problem(test, error ? "error" : "failure", name_of(run.outcome), headline(run),
                doc::to_terminal(failure_blocks(run, settings_of(suite_, run), {}), {.verbose = run.real.has_value()}));
  }

  /// The verdicts over all runs, as a test case, for readers that know nothing above test cases.
  void add_verdict() {
    if (scenario_.reasons.empty()) return;
    const bool failed = scenario_.failed_over_suite;
    ++(failed ? tally_.failures : tally_.errors);
    add_problem(add_case(scenario_.system == "verify" ? "verdict" : "over all seeds"), failed ? "failure" : "error",
                failed ? "failed" : "inconclusive", scenario_.reasons.front().text,
                fmt::format("{}\n", fmt::join(sentences_of(scenario_.reasons), "\n")));
  }

  void add_comparison(const BaselineComparison& comparison) {
    for (const ScenarioComparison& compared : comparison.scenarios) {
      const bool is_own = compared.name == scenario_.name && compared.path == scenario_.path;
      if (is_own && (compared.presence == ScenarioComparison::Presence::kBoth || !compared.untested.empty()))
        tally_ += write_comparison_case(add_case("against the baseline"), compared, comparison.noise_floor);
    }
  }

  pugi::xml_node node_;
  const harness::SuiteResult& suite_;
  const harness::ScenarioResult& scenario_;
  std::string name_;
  std::map<std::string, uint64_t>& taken_;
  Tally tally_;
  uint64_t skipped_ = 0;
};

/// A <testsuite> for something that has no runs. `write_result` fills its only case, and returns what that counts.
Tally add_single_case(pugi::xml_node root, const std::string& suite, std::string_view name, const auto& write_result) {
  pugi::xml_node node = root.append_child("testsuite");
  set(node, "name", suite);
  pugi::xml_node test = node.append_child("testcase");
  set(test, "classname", suite);
  set(test, "name", name);
  set(test, "time", "0.000");
  Tally tally = write_result(test);
  tally.tests = 1;
  tally.write(node);
  return tally;
}

/// The whole as a test case of its own, where no other says that it is not good: interrupted, or nothing ran.
Tally add_whole(pugi::xml_node root, const Contents& contents, const SuiteVerdict& verdict) {
  return add_single_case(root, "wavetank", "verdict", [&](pugi::xml_node test) {
    const std::string word = in_small_letters(verdict.word);
    add_problem(test, "error", word, word, joined(doc::to_summary(answer_of(contents).blocks), " "));
    return Tally{.errors = 1};
  });
}

}  // namespace

std::string to_junit(const Contents& contents) {
  const harness::SuiteResult& suite = contents.suite;
  pugi::xml_document document;
  pugi::xml_node declaration = document.append_child(pugi::node_declaration);
  declaration.append_attribute("version").set_value("1.0");
  declaration.append_attribute("encoding").set_value("UTF-8");
  pugi::xml_node root = document.append_child("testsuites");
  const SuiteVerdict verdict = verdict_of(contents);
  set(root, "name", "wavetank: " + in_small_letters(verdict.word));
  Tally all;
  std::map<std::string, uint64_t> taken;
  for (const harness::ScenarioResult& scenario : suite.scenarios)
    all += ScenarioCases(root, suite, scenario, taken).write(contents.comparison);
  if (contents.comparison != nullptr)
    for (const ScenarioComparison& compared : contents.comparison->scenarios)
      if (compared.presence == ScenarioComparison::Presence::kOnlyBefore && !compared.changed_keys.empty())
        all += add_single_case(root, compared.name, "against the baseline", [&](pugi::xml_node test) {
          return write_comparison_case(test, compared, contents.comparison->noise_floor);
        });
  if (verdict.exit_code != harness::exit_codes::kHeld && all.failures + all.errors == 0)
    all += add_whole(root, contents, verdict);
  all.write(root);
  std::ostringstream text;
  document.save(text, "  ");
  return text.str();
}

}  // namespace wavetank::reports
