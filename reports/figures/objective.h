// The verdict against the objective, in words. A scenario's objective is the set of limits in its `expect`.
#pragma once

#include <string>
#include <vector>

#include "reports/figures/key_figures.h"

namespace wavetank::reports {

/// "The job exceeds its limit on recovery time by 24.1 s." Of several scenarios, how many meet theirs. `subject` is
/// "job" or "system". "" if a single scenario has no limit.
std::string objective_sentence(const std::vector<ScenarioFigures>& all, std::string_view subject);

/// For the verdict line: "the output gap lasted minutes and no time limit is set". "" if there is no such stall.
std::string stall_remark(const std::vector<ScenarioFigures>& all);

/// How to limit such a stall; "" if there is none.
std::string stall_advice(const std::vector<ScenarioFigures>& all);

/// The sentence that says how many runs failed.
std::string failures_sentence(const harness::SuiteResult& suite);
/// The sentence that says what went wrong in the first failing run; "" if none failed.
std::string first_failure_sentence(const harness::SuiteResult& suite);

}  // namespace wavetank::reports
