// Results list every caveat's text, and the differences again with their names.
#include "reports/text/caveats.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/counted.h"
#include "base/ranges.h"
#include "reports/text/exploration_text.h"
#include "reports/text/terminal_style.h"
#include "reports/text/words.h"

namespace wavetank::reports {

std::vector<std::string> notes_of(const harness::RunResult& run) {
  std::vector<std::string> notes = sentences_of(run.caveats);
  for (const harness::ReachedDifference& difference : run.differences) std::erase(notes, difference.text);
  return notes;
}

std::vector<std::string> notes_of(const harness::SuiteResult& suite) {
  std::set<std::string> seen;
  for (const harness::RunResult& run : suite.runs)
    for (const harness::ReachedDifference& difference : run.differences) seen.insert(difference.text);
  std::vector<std::string> notes;
  for (const harness::ScenarioResult& scenario : suite.scenarios)
    for (const harness::Caveat& caveat : scenario.caveats)
      if (seen.insert(caveat.text).second) notes.push_back(caveat.text);
  return notes;
}

bool is_a_reason(const harness::ReachedDifference& difference, const harness::ScenarioResult& scenario) {
  return ranges::any_of(scenario.reasons, [&](const harness::Reason& reason) {
    return reason.kind == harness::Reason::Kind::kDifference && reason.id == difference.name;
  });
}

std::string difference_text(const harness::ReachedDifference& difference) {
  return fmt::format("{}{}: {}", difference.name, difference.accepted ? " (accepted)" : "", difference.text);
}

std::vector<std::string> listed_caveats(const harness::SuiteResult& suite) {
  constexpr size_t kMostNotes = 3;
  std::vector<std::string> sentences;
  if (runs_done(suite) > suite.runs.size())
    sentences.push_back(
        fmt::format("The figures describe {} of the {}; `wavetank report` on the JSON results covers all.",
                    grouped(suite.runs.size()), counted(runs_done(suite), "run")));
  std::set<std::pair<std::string, bool>> seen;
  for (const harness::ScenarioResult& scenario : suite.scenarios)
    for (const harness::ReachedDifference& difference : scenario.differences)
      if (!is_a_reason(difference, scenario) && seen.emplace(difference.name, difference.accepted).second)
        sentences.push_back("Caveat " + difference_text(difference));
  const std::vector<std::string> notes = notes_of(suite);
  for (size_t i = 0; i < std::min(notes.size(), kMostNotes); ++i) sentences.push_back("Caveat: " + notes[i]);
  if (notes.size() > kMostNotes)
    sentences.push_back(fmt::format("`--verbose` lists {}.", counted(notes.size() - kMostNotes, "more caveat")));
  return sentences;
}

std::string caveat_count(const harness::SuiteResult& suite) {
  std::set<std::string_view> guessed;
  // Many caveats contain a figure of their run, so the count is that of the run with the most.
  size_t caveats = 0;
  for (const harness::RunResult& run : suite.runs) {
    const harness::ScenarioResult* const scenario = scenario_of(suite, run);
    if (scenario == nullptr) continue;
    const auto waived = ranges::count(run.findings, faults::Verdict::kWaived, &faults::Finding::verdict);
    caveats = std::max(
        caveats, run.caveats.size() + static_cast<size_t>(waived) + (scenario->subject.unmeasured.empty() ? 0 : 1));
    guessed.insert(scenario->subject.guessed.begin(), scenario->subject.guessed.end());
  }
  // A named caveat could change the verdict. Those that have done so stand among the reasons.
  std::set<std::string> named;
  for (const harness::ScenarioResult& scenario : suite.scenarios)
    for (const harness::ReachedDifference& difference : scenario.differences)
      if (!is_a_reason(difference, scenario))
        named.insert(difference.name + (difference.accepted ? " (accepted)" : ""));
  std::vector<std::string> counts;
  if (caveats > 0) counts.push_back((suite.scenarios.size() > 1 ? "Up to " : "") + counted(caveats, "caveat"));
  if (!guessed.empty()) counts.push_back(counted(guessed.size(), "guessed value"));
  if (counts.empty()) return {};
  return fmt::format("{} (--verbose){}{}.", in_prose(counts), named.empty() ? "" : "; the real system differs in ",
                     in_prose({named.begin(), named.end()}, 3));
}

}  // namespace wavetank::reports
