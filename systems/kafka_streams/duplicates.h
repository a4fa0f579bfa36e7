// The duplicates that at_least_once fed into stateful operators.
#pragma once

#include <span>
#include <vector>

#include "engine/operators/witness.h"
#include "oracle/reference/reference.h"

namespace wavetank::kafka_streams {

/// `surviving.reprocessed` has every row that operators took from repartition topics and that was not rolled back.
/// Returns those beyond the reference's input of each operator. A row that is missing is not returned, so the reference
/// still expects it. `order` lists the job's vertices topologically.
std::vector<engine::TaskAttempt::NotedRows> find_duplicates(const engine::JobSpec& job, std::span<const uint32_t> order,
                                                            std::span<const oracle::InputPartition> input,
                                                            const engine::RunWitness::Surviving& surviving);

}  // namespace wavetank::kafka_streams
