// The costs of Spark's partial aggregation. The model shuffles every row, so that the reference can follow it. But a
// row that Spark combines with an earlier one takes its CPU time in the map task, and no time on the network.
#pragma once

#include <cstdint>

#include "engine/common/model/record/batch.h"
#include "engine/spark/model/stages.h"

namespace wavetank::spark {

/// The real rows of a shuffle block that Spark combines with an earlier one; 0 if the `reducer` is no such aggregate.
/// Each row of `block` stands for `weight` real ones.
uint64_t combined_rows(const Stage& reducer, engine::Batch block, uint32_t weight);

/// The CPU time of one input row of `reducer`, which moves to the map task if the row is combined.
CpuTime aggregation_cost(const Stage& reducer, CpuTime per_record);

}  // namespace wavetank::spark
