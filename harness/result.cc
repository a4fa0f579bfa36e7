// What results mean for a program that waits for them: which runs fail, and the exit code.
#include "harness/result.h"

#include <algorithm>

#include "base/ranges.h"
#include "base/text.h"
#include "wavetank/hash.h"

namespace wavetank::harness {
namespace {

void add_new_caveat(std::vector<Caveat>& caveats, Caveat caveat) {
  const auto known = ranges::find(caveats, caveat.text, &Caveat::text);
  if (known == caveats.end())
    caveats.push_back(std::move(caveat));
  else if (caveat.kind == Caveat::Kind::kDifference)
    *known = std::move(caveat);  // it was only a note in another run
}

}  // namespace

void add_caveat(RunResult& run, Caveat caveat) { add_new_caveat(run.caveats, std::move(caveat)); }

void add_caveat(ScenarioResult& scenario, Caveat caveat) { add_new_caveat(scenario.caveats, std::move(caveat)); }

void drop_timeline(RunResult& run) { run.timeline = std::vector<ToldLine>(); }

std::vector<std::string> violated_by(const RunResult& run, const std::vector<std::string>& expected_violations) {
  std::vector<std::string> violated;
  for (const faults::Finding& finding : run.findings)
    if (finding.verdict == faults::Verdict::kViolated &&
        ranges::find(expected_violations, finding.invariant) == expected_violations.end())
      violated.push_back(finding.invariant);
  return violated;
}

bool is_failure(const RunResult& run, const std::vector<std::string>& expected_violations) {
  if (run.outcome == Outcome::kHeld) return false;
  if (has_no_result(run.outcome) || run.outcome == Outcome::kNondeterministic) return true;
  if (run.real && !run.real->known.empty()) return false;
  // An outcome that no finding accounts for was not expected either.
  return !violated_by(run, expected_violations).empty() || violated_by(run).empty();
}

const faults::Recovery* independent_recovery(const RunResult& run) {
  return run.episodes.empty() ? nullptr : &run.episodes[mix64(run.seed) % run.episodes.size()];
}

const faults::Recovery* slowest_episode(const RunResult& run) {
  const auto found = std::ranges::max_element(
      run.episodes, {}, [](const faults::Recovery& episode) { return std::pair(episode.censored, episode.total()); });
  return found == run.episodes.end() ? nullptr : &*found;
}

Duration longest_recovery(const RunResult& run) {
  Duration longest;
  for (const faults::Recovery& episode : run.episodes) longest = std::max(longest, episode.total());
  return longest;
}

std::string changed_line(const std::string& before, const std::string& now) {
  if (before.empty() || now.empty()) return {};
  const auto content_of = [](const std::string& text) {
    std::vector<std::string> lines;
    for (std::string& line : lines_of(text)) {
      line.erase(0, line.find_first_not_of(' '));
      if (!line.empty() && line.front() != '#') lines.push_back(line);
    }
    return lines;
  };
  const std::vector<std::string> old_lines = content_of(before);
  const std::vector<std::string> new_lines = content_of(now);
  const auto [one, other] = std::ranges::mismatch(old_lines, new_lines);
  if (one == old_lines.end() && other == new_lines.end()) return {};
  if (one == old_lines.end()) return *other + " was added";
  if (other == new_lines.end()) return *one + " was removed";
  return *one + " is now " + *other;
}

ExitFacts exit_facts(const SuiteResult& suite) {
  const auto any_run = [&](Outcome outcome) {
    return ranges::any_of(suite.runs, [&](const RunResult& run) { return run.outcome == outcome; });
  };
  const auto any_scenario = [&](ScenarioResult::Conclusion conclusion) {
    return ranges::any_of(suite.scenarios, [&](const auto& scenario) { return scenario.conclusion == conclusion; });
  };
  return {.interrupted = suite.interrupted,
          .set_up_failed = any_run(Outcome::kSetUpFailed),
          .own_failure = any_run(Outcome::kCrashed) || any_run(Outcome::kTooSlow),
          .not_deterministic = any_run(Outcome::kNondeterministic),
          .contradicted = any_scenario(ScenarioResult::Conclusion::kFailed),
          // A shard may get none of the runs.
          .nothing_ran = suite.runs.empty() && suite.shard.empty(),
          .unchecked = any_scenario(ScenarioResult::Conclusion::kInconclusive)};
}

int exit_code(const SuiteResult& suite) { return exit_code(exit_facts(suite)); }

}  // namespace wavetank::harness
