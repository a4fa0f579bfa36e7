// The sentences on what a scenario's result rests on: its margin and its assumptions.
#pragma once

#include <string>
#include <vector>

#include "harness/result.h"

namespace wavetank::reports {

/// Plain, unescaped sentences that follow the limits: the margin, the main assumptions, and remarks on single ones.
/// "It holds up to 55 % busy (assumed: 40 %; set job.busy)." Empty if the result has none of these.
std::vector<std::string> margin_sentences(const harness::ScenarioResult& scenario);
/// The same, but several sentences on assumptions become one that lists their keys.
std::vector<std::string> short_margin_sentences(const harness::ScenarioResult& scenario);

/// The same for a suite or a gate: each scenario's margin and remarks under its name, and one list of assumed keys.
std::vector<std::string> suite_margin_sentences(const harness::SuiteResult& suite);

/// "cluster.network.bandwidth: links of 1Gbit/s", for every assumption.
std::vector<std::string> assumption_lines(const harness::ScenarioResult& scenario);

}  // namespace wavetank::reports
