// The versions of the connectors that a Flink job brings along.
#pragma once

#include <string>
#include <vector>

#include "scenarios/real_run.h"

namespace wavetank::real {

/// Such as "flink-connector-kafka" and "3.2.0-1.19", sorted by name. A jar that cannot be read, or whose build has
/// removed Maven's metadata, adds nothing.
std::vector<scenarios::ClientFact> flink_connectors_in(const std::vector<std::string>& jars);

}  // namespace wavetank::real
