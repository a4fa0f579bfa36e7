// The run in wall time with which `wavetank import flink --measure-cost` times a tested job.
#pragma once

#include <cstdint>
#include <string>

#include "tester/record/record.h"
#include "wavetank/result.h"

namespace wavetank::cli {

/// Runs the Flink job of the test `scenario` once without faults, with about so many `records`. The first half warms
/// the JVMs up, and the second is sent at once. Prints what goes wrong, and fails with the exit code.
std::expected<tester::Record, int> run_for_costs(const std::string& scenario, uint64_t records);

}  // namespace wavetank::cli
