// The table with a row for each fault of a scenario: its recovery and its output gap over all seeds, against the
// limits. The terminal and the page show the same cells.
#pragma once

#include <string>
#include <vector>

#include "reports/figures/key_figures.h"

namespace wavetank::reports {

struct FaultCell {
  enum class Status : uint8_t { kNotJudged, kMet, kMissed };

  std::string text = "–";  ///< "24.1–27.0 s"
  Status status = Status::kNotJudged;
  bool is_range = false;  ///< the text has the lowest figure too
};

struct FaultRow {
  std::string id;           ///< "" for a failure that no fault caused
  std::string description;  ///< "a crash of worker-1 (back after 10s)"
  FaultCell recovery = {};
  FaultCell output_gap = {};
  std::string remark = {};  ///< "no effect", "shared with F2"
  Duration longest = {};    ///< of its recoveries

  bool misses_limit() const {
    return recovery.status == FaultCell::Status::kMissed || output_gap.status == FaultCell::Status::kMissed;
  }
};

/// No text is escaped.
struct FaultTable {
  std::string recovery_title;  ///< "recovery (limit 60.0 s)"
  std::string gap_title;       ///< "" if the results have no output gap for each fault
  std::vector<FaultRow> rows;  ///< in the order of the scenario
  /// The user has named a fault, or a remark or one of the scenario's reasons may refer to a fault's id.
  bool needs_ids = false;
};

/// A repeated fault "F1#3" is written as "F1".
std::string written_fault_id(const std::string& id);

FaultTable fault_table(const ScenarioFigures& one);

/// "seed 7", "seeds 1..10" or "seeds 2, 5, 9 and 4 more". `seeds` ascend, and there is at least one.
std::string seeds_text(const std::vector<uint64_t>& seeds);

}  // namespace wavetank::reports
