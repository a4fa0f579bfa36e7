// What each change of the rule for recoveries affects.
#include "reports/recovery_rules.h"

#include <algorithm>
#include <map>

#include "faults/slowdown_rule.h"

namespace wavetank::reports {
namespace {

uint32_t newest_recovery_rule(const scenarios::SuiteResult& suite) {
  uint32_t rule = 0;
  for (const scenarios::RunResult& run : suite.runs) rule = std::max(rule, run.recovery_rule);
  return std::min(rule, scenarios::kRecoveryRule);  // with_slowdown_rule_of() converts between the later ones
}

bool differs_under_rule_2(const scenarios::RunResult& run, const scenarios::SuiteResult& other) {
  if (std::ranges::count(run.ledger, "stop", &faults::LedgerEntry::kind) != 0) return true;
  if (run.real || scenarios::has_no_result(run.outcome)) return false;
  const auto measured_otherwise = [&](const scenarios::RunResult& same) {
    return same.digest == run.digest &&
           !std::ranges::equal(same.episodes, run.episodes, {}, &faults::Episode::began, &faults::Episode::began);
  };
  return !run.counts.of_records || std::ranges::any_of(other.runs, measured_otherwise);
}

}  // namespace

bool have_comparable_recoveries(const scenarios::SuiteResult& before, const scenarios::SuiteResult& now) {
  static_assert(scenarios::kRecoveryRule == 2, "say here which runs the new rule affects");
  const uint32_t rule_before = newest_recovery_rule(before);
  const uint32_t rule = newest_recovery_rule(now);
  if (rule_before == rule) return true;
  if (std::min(rule_before, rule) != 1 || std::max(rule_before, rule) != 2) return false;
  return std::ranges::none_of(before.runs,
                              [&](const scenarios::RunResult& run) { return differs_under_rule_2(run, now); });
}

std::optional<scenarios::SuiteResult> with_slowdown_rule_of(const scenarios::SuiteResult& before,
                                                            const scenarios::SuiteResult& now) {
  std::map<std::string_view, bool> by_delay;
  for (const scenarios::RunResult& run : before.runs)
    by_delay[run.scenario] |= run.recovery_rule == scenarios::kSlowdownRule;
  std::optional<scenarios::SuiteResult> converted;
  for (size_t i = 0; i < now.runs.size(); ++i) {
    const auto rule = by_delay.find(now.runs[i].scenario);
    const auto differs = [&](const faults::Episode& episode) {
      return episode.slowdown && episode.slowdown->counts_delay != rule->second;
    };
    if (rule == by_delay.end() || std::ranges::none_of(now.runs[i].episodes, differs)) continue;
    if (!converted) converted = now;
    faults::count_slowdowns(rule->second, converted->runs[i].episodes);
  }
  return converted;
}

}  // namespace wavetank::reports
