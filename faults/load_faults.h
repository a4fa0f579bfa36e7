// surge, hot_key and add_partitions: faults of the input. A system reads them from the plan when it makes its input.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "faults/plan.h"

namespace wavetank::faults {

struct LoadFault {
  std::vector<std::string> sources;  ///< empty: all generated sources
  Decimal factor = 1;                ///< of the input rate
  Probability share;                 ///< of the records that get `key`
  uint64_t key = 0;
};

struct AddPartitions {
  std::string source;  ///< "": every source
  uint32_t count = 0;
};

bool is_load_fault(std::string_view kind);
/// The settings of a valid surge or hot_key; nothing for other kinds.
std::optional<LoadFault> load_fault_of(const Fault& fault);
/// The settings of a valid add_partitions; nothing for other kinds.
std::optional<AddPartitions> added_partitions_of(const Fault& fault);

}  // namespace wavetank::faults
