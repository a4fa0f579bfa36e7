// Reach: what faults of a scenario can name, and how long things take in it: the ranges for generated plans.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/scenario.h"

namespace wavetank::scenarios::search {

/// An event of the engine as a place for a fault.
struct EventPlace {
  std::string event;
  std::string phase;  ///< "" : it has none
  uint32_t most = 1;  ///< about how often it comes, at least 1
};

struct Reach {
  Duration input;       ///< how long records come in
  Duration heartbeat;   ///< the timeout
  Duration checkpoint;  ///< the interval
  Duration longest;     ///< that most faults last
  Duration outage;      ///< that any one may last, so that the engine's promises hold; not less than `longest`
  std::vector<std::string> nodes;  ///< every machine but the console, which is the reader of the output
  std::vector<std::string> roles;  ///< globs: "worker-*"
  std::vector<std::string> spare;  ///< of these machines any one may be lost for good, disk and all
  bool replicas = false;           ///< partitions have several
  Duration expiry;        ///< an outage that outlasts transactions; 0: it would take too long, or might lose output
  bool unsynced = false;  ///< brokers confirm what they have not synced
  std::vector<std::string> tasks;  ///< "per_key/2"
  std::vector<std::string> messages;
  std::vector<EventPlace> events;
  uint32_t most_effects = 1;  ///< about how often a role sends a message of one type, or does one thing to its disk
};

/// Whether this event only balances books: it comes with a step that has an event of its own.
bool balances_books(std::string_view event);

/// `scenario`'s workload files have been checked.
Reach reach_of(const Scenario& scenario);

}  // namespace wavetank::scenarios::search
