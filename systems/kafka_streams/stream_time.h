// Stream time, computed from the rows that each task took from its repartition topics.
#pragma once

#include <string>
#include <vector>

#include "engine/kafka_streams/topology.h"
#include "engine/operators/witness.h"

namespace wavetank::kafka_streams {

/// One line for each row that an operator behind a repartition topic dropped, or processed behind its watermark,
/// although the earlier rows of its task do not give that watermark. `history.reprocessed` has all rows that were
/// taken. Rows that a task took more than once are judged by their first copy.
std::vector<std::string> unjustified_watermarks(const Topology& topology, const engine::RunWitness::Surviving& history);

}  // namespace wavetank::kafka_streams
