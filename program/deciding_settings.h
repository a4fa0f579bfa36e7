// What `compare` shows of each variant's setup: the settings that decide its figures, and its sink.
#pragma once

#include <string>
#include <vector>

#include "scenarios/scenario.h"

namespace wavetank::cli {

/// "heartbeat.timeout: 50s", under the real system's key where it has one. `overrides` are as `--set` takes them.
std::vector<std::string> deciding_settings(const scenarios::Scenario& scenario,
                                           const std::vector<std::string>& overrides);

/// What the job's transactional sinks stand for under its system; "" if it has none.
std::string transactional_sink(const scenarios::Scenario& scenario);

}  // namespace wavetank::cli
