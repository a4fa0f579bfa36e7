// The CPU speeds of a stream engine's workers, from `cluster.workers.speed`.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "systems/pipeline/machines.h"

namespace wavetank::pipeline {

/// One entry in thousandths; nothing unless it is a number from 0.01 to 100 with at most three decimals.
std::optional<uint32_t> parse_speed_permille(std::string_view text);

/// All entries, for Role::speeds_permille. Never empty; an invalid entry counts as 1.
std::vector<uint32_t> speeds_permille(const WorkersSpec& workers);

/// The speed of the worker with this index, from 0.
double worker_speed(const WorkersSpec& workers, uint32_t index);

/// The lowest speed of any entry, in thousandths.
uint32_t slowest_speed_permille(const WorkersSpec& workers);

}  // namespace wavetank::pipeline
