// What reports say of runs on real processes.
#pragma once

#include <span>
#include <string>
#include <utility>
#include <vector>

#include "harness/result.h"

namespace wavetank::reports {

/// Whether real runs repeat.
std::string real_run_note(std::span<const harness::RunResult> runs);

bool has_real_runs(const harness::SuiteResult& suite);

/// Labels with their texts: Kafka's version, the time of day at time 0, the clients, each output's contract, and the
/// record.
std::vector<std::pair<std::string, std::string>> real_run_facts(const harness::RealRun& run);

/// The verdict and each figure as measured and as predicted, and their difference. No rows without a prediction.
Details::Table prediction_table(const harness::RunResult& run);

}  // namespace wavetank::reports
