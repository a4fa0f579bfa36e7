// Counting failing runs by the setting that their violations name.
#include "scenarios/search/failure_causes.h"

#include <algorithm>

namespace wavetank::scenarios::search {

const faults::Finding* explained_violation(const RunResult& run) {
  if (run.outcome != Outcome::kViolated && run.outcome != Outcome::kNotConverged) return nullptr;
  const faults::Finding* first = nullptr;
  for (const faults::Finding& finding : run.findings) {
    if (finding.verdict != faults::Verdict::kViolated) continue;
    if (finding.setting.empty()) return nullptr;
    if (first == nullptr) first = &finding;
  }
  return first;
}

FailureCauses failure_causes(std::span<const RunResult> runs) {
  FailureCauses causes;
  for (const RunResult& run : runs) {
    if (!is_failure(run, {})) continue;
    const faults::Finding* const finding = explained_violation(run);
    if (finding == nullptr) {
      ++causes.unexplained;
      continue;
    }
    const auto known = std::ranges::find(causes.settings, finding->setting, &SettingFailures::setting);
    if (known == causes.settings.end())
      causes.settings.push_back({finding->setting, 1, run.scenario, finding->advice});
    else
      ++known->runs;
  }
  return causes;
}

}  // namespace wavetank::scenarios::search
