// The search for a fault under which a real application fails: the standard set, long outages, and then combinations.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "real/run/real_run.h"
#include "real/search/variation.h"

namespace wavetank::real {

struct SearchSettings {
  /// The scenario outlives the experiment.
  std::function<std::unique_ptr<Experiment>(const scenarios::Scenario&)> experiment_of;
  std::function<void(const std::string&)> tell;  ///< a line of progress
  RealOptions options;
  Time began;     ///< by scenarios::wall_clock()
  Time deadline;  ///< likewise; only the runs of a confirmation that have begun go on after it
  uint32_t cores = 1;
  uint32_t jobs = 0;  ///< the most runs at once; 0: as many as the cores and the memory allow
  uint32_t shard = 1;
  uint32_t shards = 1;
  uint64_t max_fail = 1;
  uint64_t seed = 1;
  Duration longest_error = 60_s;
  std::vector<scenarios::SearchedFault> earlier = {};  ///< what earlier searches of the same application have tried
  Duration longest_outage = {};                        ///< that the application must survive
  Duration outage_budget = {};  ///< for the long outages in virtual time, which move `deadline` back
  Duration reserve = {};        ///< the last part of the time until `deadline`, which combinations do not get
  bool quick = false;           ///< only the first faults, which touch every row and kind
};

struct FoundFailure {
  scenarios::Scenario scenario;
  scenarios::RunResult run;  ///< the first of it that failed
  std::optional<Record> record = {};
  Trial trial = {};             ///< as the search had it, before any shrinking
  std::string narrowness = {};  ///< sentences on the faults and moments that it needs
};

struct SearchResult {
  scenarios::RealSearch summary;
  std::vector<FoundFailure> failures = {};
  std::vector<Record> unconfirmed = {};  ///< of candidates that did not fail again
  bool interrupted = false;
};

/// Call it before starting any thread. Fails only if temporary files cannot be created.
Result<SearchResult> search_for_failure(const SearchSubject& subject, SearchSettings settings);

}  // namespace wavetank::real
