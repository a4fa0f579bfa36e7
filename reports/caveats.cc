// Results list every caveat's text, and the differences again with their names.
#include "reports/caveats.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace wavetank::reports {

std::vector<std::string> notes_of(const scenarios::RunResult& run) {
  std::vector<std::string> notes = run.caveats;
  for (const scenarios::ReachedDifference& difference : run.differences) std::erase(notes, difference.text);
  return notes;
}

std::vector<std::string> notes_of(const scenarios::SuiteResult& suite) {
  std::set<std::string> seen;
  for (const scenarios::RunResult& run : suite.runs)
    for (const scenarios::ReachedDifference& difference : run.differences) seen.insert(difference.text);
  std::vector<std::string> notes;
  for (const scenarios::ScenarioResult& scenario : suite.scenarios)
    for (const std::string& caveat : scenario.caveats)
      if (seen.insert(caveat).second) notes.push_back(caveat);
  return notes;
}

bool is_a_reason(const scenarios::ReachedDifference& difference, const scenarios::ScenarioResult& scenario) {
  return std::ranges::any_of(
      scenario.reasons, [&](const std::string& reason) { return reason.find(difference.text) != std::string::npos; });
}

std::string difference_text(const scenarios::ReachedDifference& difference) {
  return fmt::format("{}{}: {}", difference.name, difference.accepted ? " (accepted)" : "", difference.text);
}

}  // namespace wavetank::reports
