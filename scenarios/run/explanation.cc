// How a cause appears in a finding.
#include "scenarios/run/explanation.h"

#include <fmt/format.h>

#include "scenarios/adviser.h"
#include "scenarios/run/standard_checks.h"
#include "wavetank/system.h"

namespace wavetank::scenarios {

void explain_violations(const Instance& instance, std::span<Finding> findings) {
  for (Finding& finding : findings) {
    if (finding.verdict != Verdict::kViolated || !finding.setting.empty()) continue;
    const std::optional<Cause> cause = instance.explain(finding);
    if (!cause) continue;
    if (finding.invariant == convergence_description().name && !cause->symptom.empty())
      finding.summary = cause->symptom;
    if (!cause->setting.empty() && !cause->value.empty())
      finding.summary += fmt::format("; set {} to {}", cause->setting, cause->value);
    finding.setting = cause->setting;
    if (!cause->advice.empty()) finding.advice = cause->advice;
  }
}

void advise(const Scenario& scenario, RunResult& result) {
  const Adviser* const adviser = scenario.system.kind().adviser;
  if (adviser == nullptr) return;
  result.remedies = adviser->remedies(scenario, result);
  for (Finding& finding : result.findings)
    if (!finding.advice.empty())
      if (const std::string keys = adviser->real_keys(scenario, finding.advice); !keys.empty())
        finding.advice += " " + keys;
}

}  // namespace wavetank::scenarios
