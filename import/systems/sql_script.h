// What a script for Flink's SQL client sets, beyond its plan.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "import/files/syntax.h"

namespace wavetank::imports {

/// The options that SET and RESET leave when the job is submitted. One on which several jobs differ is unknown.
Properties session_options(const TextFile& script);

/// The options of each table that the script creates, and the hints of each that it writes, by its name.
std::map<std::string, Properties> table_options(const TextFile& script);

/// The names of the tables after INSERT INTO.
std::vector<std::string> written_tables(const TextFile& script);

/// Chooses the mode and the transaction timeout of those tables that are Kafka topics.
void choose_sink_guarantees(const TextFile& script, Choices& choices);

}  // namespace wavetank::imports
