// A confirmed margin is stated as a fact, and an estimate never is.
#include "reports/text/margin_text.h"

#include <fmt/format.h>

#include "base/ranges.h"
#include "reports/text/restart_fit_text.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

/// "assumed: 40 %; set job.busy".
std::string own_load_text(const harness::Margin& margin) {
  const std::string load =
      margin.busy_permille < 10 ? "under 1 %" : fmt::format("{} %", (margin.busy_permille + 5) / 10);
  return margin.assumed ? fmt::format("assumed: {}; set job.busy", load) : "stated: " + load;
}

std::string_view margin_trial_text(const harness::MarginTrial& trial) {
  using Conclusion = harness::MarginTrial::Conclusion;
  if (trial.conclusion == Conclusion::kFailed) return "fails";
  return trial.conclusion == Conclusion::kUnfinished ? "does not finish its recovery" : "is inconclusive";
}

std::string margin_sentence(const harness::Margin& margin, bool passed) {
  const std::string load = own_load_text(margin);
  if (margin.holds_up_to_percent && margin.confirmed)
    return fmt::format("It {} up to {} % busy ({}).", passed ? "holds" : "would hold", *margin.holds_up_to_percent,
                       load);
  if (margin.holds_up_to_percent)
    return fmt::format("It {} up to an estimated {} % busy ({}); --margins tests that.",
                       passed ? "holds" : "would hold", *margin.holds_up_to_percent, load);
  const char* const direction = passed ? "higher" : "lower";
  if (margin.trials.empty()) return fmt::format("It is not expected to hold at a {} CPU load ({}).", direction, load);
  const harness::MarginTrial& last = margin.trials.back();
  return fmt::format("No {} CPU load was confirmed: at {} % busy, the scenario {} ({}).", direction, last.busy_percent,
                     margin_trial_text(last), load);
}

/// Without the assumptions.
std::vector<std::string> load_sentences(const harness::ScenarioResult& scenario) {
  std::vector<std::string> sentences;
  if (scenario.margin)
    sentences.push_back(
        margin_sentence(*scenario.margin, scenario.conclusion == harness::ScenarioResult::Conclusion::kPassed));
  if (scenario.restart_fit && !scenario.usual_failure) sentences.push_back(restart_fit_text(*scenario.restart_fit));
  return sentences;
}

std::string assumed_keys_sentence(const std::vector<std::string>& keys) {
  constexpr size_t kListedKeys = 5;
  return fmt::format("Assumed: {}.", in_prose(keys, kListedKeys));
}

std::vector<std::string> own_margin_sentences(const harness::ScenarioResult& scenario) {
  std::vector<std::string> sentences = load_sentences(scenario);
  for (const harness::Assumption& assumption : scenario.assumptions)
    if (!assumption.remark.empty()) sentences.push_back(assumption.remark);
  return sentences;
}

}  // namespace

std::vector<std::string> margin_sentences(const harness::ScenarioResult& scenario) {
  std::vector<std::string> sentences = own_margin_sentences(scenario);
  std::vector<std::string> others;
  std::vector<std::string> turning_points;
  bool any_named = false;
  for (const harness::Assumption& assumption : scenario.assumptions) {
    if (!assumption.main) continue;
    const bool has_margin = scenario.margin && assumption.key == harness::kLoadKey;
    if (!assumption.turning_point.empty() && !has_margin)
      turning_points.push_back(fmt::format("{} ({})", assumption.turning_point, assumption.key));
    const bool named = !assumption.remark.empty() || has_margin || !assumption.turning_point.empty();
    any_named |= named;
    if (!named) others.push_back(fmt::format("{} ({})", assumption.description, assumption.key));
  }
  if (!turning_points.empty())
    sentences.push_back(fmt::format(
        "By estimate, it would {} if {}.",
        scenario.conclusion == harness::ScenarioResult::Conclusion::kFailed ? "meet its limits" : "miss a limit",
        joined(turning_points, ", or if ")));
  if (!others.empty()) sentences.push_back(fmt::format("It {}assumes {}.", any_named ? "also " : "", in_prose(others)));
  return sentences;
}

std::vector<std::string> short_margin_sentences(const harness::ScenarioResult& scenario) {
  std::vector<std::string> sentences = load_sentences(scenario);
  if (std::vector<std::string> all = margin_sentences(scenario); all.size() <= sentences.size() + 1) return all;
  std::vector<std::string> keys;
  for (const harness::Assumption& assumption : scenario.assumptions) {
    const bool has_margin = scenario.margin && assumption.key == harness::kLoadKey;
    if ((assumption.main && !has_margin) || !assumption.remark.empty()) keys.push_back(assumption.key);
  }
  sentences.push_back(assumed_keys_sentence(keys));
  return sentences;
}

std::vector<std::string> suite_margin_sentences(const harness::SuiteResult& suite) {
  if (suite.scenarios.size() == 1) return margin_sentences(suite.scenarios.front());
  std::vector<std::string> sentences;
  std::vector<std::string> keys;
  for (const harness::ScenarioResult& scenario : suite.scenarios) {
    for (const std::string& sentence : own_margin_sentences(scenario))
      sentences.push_back(scenario.name + ": " + sentence);
    for (const harness::Assumption& assumption : scenario.assumptions)
      if (assumption.main && ranges::count(keys, assumption.key) == 0) keys.push_back(assumption.key);
  }
  if (!keys.empty()) sentences.push_back(assumed_keys_sentence(keys));
  return sentences;
}

std::vector<std::string> assumption_lines(const harness::ScenarioResult& scenario) {
  std::vector<std::string> lines;
  lines.reserve(scenario.assumptions.size());
  for (const harness::Assumption& assumption : scenario.assumptions)
    lines.push_back(fmt::format("{}: {}", assumption.key, assumption.description));
  return lines;
}

}  // namespace wavetank::reports
