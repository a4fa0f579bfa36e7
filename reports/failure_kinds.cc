// Recoveries gathered by what they are blamed on.
#include "reports/failure_kinds.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "reports/words.h"

namespace wavetank::reports {
namespace {

std::string told_faults(const scenarios::RunResult& run, const std::vector<std::string>& ids) {
  std::string text;
  for (const std::string& id : ids) {
    const auto entry = std::ranges::find(run.ledger, id, &faults::LedgerEntry::id);
    text += (text.empty() ? "" : " + ") + id;
    if (entry != run.ledger.end() && entry->kind != id) text += ": " + entry->kind;
  }
  return text.empty() ? "failure without a fault" : text;
}

double share_of_limit(const FailureKind& kind) {
  if (!kind.scenario->recovery_limit) return 0;
  return static_cast<double>(kind.longest.ns) /
         static_cast<double>(std::max<int64_t>(kind.scenario->recovery_limit->ns, 1));
}

/// The faults that took effect in some run and that no recovery is blamed on. "F1#2" counts as the periodic "F1".
std::vector<FailureKind> harmless_faults(const scenarios::SuiteResult& suite) {
  using Fault = std::pair<const scenarios::ScenarioResult*, std::string>;
  std::map<Fault, std::string> kinds;
  std::set<Fault> blamed;
  for (const scenarios::RunResult& run : suite.runs) {
    const scenarios::ScenarioResult* scenario = scenario_of(suite, run);
    if (scenario == nullptr) continue;
    const auto fault_of = [&](const std::string& id) { return Fault{scenario, id.substr(0, id.find('#'))}; };
    for (const faults::LedgerEntry& entry : run.ledger)
      if (entry.touched > 0) kinds[fault_of(entry.id)] = entry.kind;
    for (const faults::Episode& episode : run.episodes)
      for (const std::string& id : episode.faults) blamed.insert(fault_of(id));
  }
  std::vector<FailureKind> harmless;
  for (const auto& [fault, kind] : kinds)
    if (!blamed.contains(fault))
      harmless.push_back({.scenario = fault.first, .faults = fault.second == kind ? kind : fault.second + ": " + kind});
  return harmless;
}

}  // namespace

std::vector<FailureKind> failure_kinds(const scenarios::SuiteResult& suite) {
  std::map<std::pair<const scenarios::ScenarioResult*, std::string>, std::vector<const faults::Episode*>> recoveries;
  for (const scenarios::RunResult& run : suite.runs)
    if (const scenarios::ScenarioResult* scenario = scenario_of(suite, run))
      for (const faults::Episode& episode : run.episodes)
        recoveries[{scenario, told_faults(run, episode.faults)}].push_back(&episode);
  std::vector<FailureKind> kinds = harmless_faults(suite);
  for (auto& [key, episodes] : recoveries) {
    FailureKind kind{.scenario = key.first, .faults = key.second, .recoveries = episodes.size()};
    std::ranges::sort(episodes, {}, [](const faults::Episode* episode) { return episode->total(); });
    kind.typical = episodes[(episodes.size() - 1) / 2]->total();
    kind.longest = episodes.back()->total();
    for (const faults::Episode* episode : episodes) {
      kind.unfinished += episode->censored;
      const std::optional<Duration>& limit = kind.scenario->recovery_limit;
      kind.over += episode->censored || (limit && episode->total() > *limit);
    }
    kinds.push_back(std::move(kind));
  }
  // Equal ones in the suite's order.
  std::ranges::sort(kinds, [](const FailureKind& a, const FailureKind& b) {
    return std::tuple(-share_of_limit(a), -a.longest.ns, a.scenario, a.faults) <
           std::tuple(-share_of_limit(b), -b.longest.ns, b.scenario, b.faults);
  });
  return kinds;
}

}  // namespace wavetank::reports
