// Tuning by plain runs, for the stream engines that have no model of checkpoint costs.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "scenarios/result.h"
#include "scenarios/scenario.h"
#include "tuning/expression.h"

namespace wavetank::tuning {

/// The objective without `--objective`: what a consumer waits for after a failure, and all the time. The output gap
/// would not do, because surviving tasks hide it.
inline constexpr std::string_view kPlainObjective = "recovery_time.mean + latency.p99";
/// The limit that is added unless another one names its metric: at most one needless failover a month.
inline constexpr std::string_view kPauseLimit = "pause_failovers_per_year < 12";

/// The names of the metrics that plain_metrics() can measure.
std::span<const std::string_view> plain_metric_names();

/// The metrics of `scenario`, from its runs with faults and without. A recovery or an output gap that never ended
/// counts as infinite. What was not measured is NaN.
Values plain_metrics(const scenarios::Scenario& scenario, const scenarios::SuiteResult& with_faults,
                     const scenarios::SuiteResult& fault_free);

/// Whether `formula` uses only plain_metric_names().
bool is_plain(const Expression& formula);

struct PlainCandidate {
  double objective = 0;
  double traffic = 0;     ///< bytes in the fault-free runs
  bool eligible = false;  ///< all its runs passed, and it meets the limits
};

/// Of the eligible candidates within 5 % of the best objective, the one with the least traffic.
std::optional<size_t> choose_candidate(const std::vector<PlainCandidate>& candidates);

}  // namespace wavetank::tuning
