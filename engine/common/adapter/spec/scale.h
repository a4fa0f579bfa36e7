// Scale: how large an experiment may be, so that one that no machine could run is refused before anything is built.
#pragma once

#include <cstdint>
#include <string>

#include "base/limits.h"
#include "engine/common/adapter/spec/spec.h"
#include "engine/common/model/job/graph.h"

namespace wavetank::adapter {

/// Of each role. Larger clusters behave like one of these with a `weight`.
constexpr uint32_t kMostMachines = limits::kMachines;
/// Of a channel's frame, which is one piece of memory.
constexpr uint64_t kMostBufferBytes = limits::kChannelBufferBytes;

/// Each says what is too large, by how much, and what would do; "" if nothing is.
std::string too_many_machines(uint32_t count);
std::string too_many_tasks(const engine::VertexSpec& vertex);
std::string too_many_records(const WorkloadSpec& workload, uint64_t weight, bool scaled = false);

}  // namespace wavetank::adapter
