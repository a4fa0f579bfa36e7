// Names the operators and edges of a real vertex that its simulated counterpart does not reproduce.
#pragma once

#include <optional>

#include "import/choice.h"

namespace wavetank::flink {

/// What the simulated graph has for a vertex.
struct VertexStandIn {
  std::optional<FlinkWindow> window;  ///< of its head operator, if a simulated window stands for that
  bool has_sink = false;              ///< a simulated sink stands for its first sink
};

/// Only a source, an event-time tumbling window and a sink with a committer are simulated as they are. Everything else
/// is named.
void name_operators(const FlinkVertex& vertex, const VertexStandIn& stand_in, Choices& choices);

/// A simulated edge partitions by key if it leads to a window, and otherwise forwards or rebalances.
void name_edges(const FlinkJob& job, const FlinkVertex& vertex, const VertexStandIn& stand_in, Choices& choices);

/// The name of a vertex in messages: that of its head operator.
std::string label_of(const FlinkVertex& vertex);

}  // namespace wavetank::flink
