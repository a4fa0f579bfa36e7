// What another value in a column of a result means, by the column's role.
#pragma once

#include <map>
#include <string>

#include "real/compare/contract.h"

namespace wavetank::real {

/// From the mildest to the worst.
enum class Deviation : uint8_t {
  kHigher,       ///< a replay raises a count or a sum
  kShifted,      ///< the scenario allows a replay to move the value
  kUnexplained,  ///< the role is unknown, or both a replay and a loss can cause it
  kImpossible,   ///< no replay causes it
  kLower,        ///< a count, a sum or a maximum lacks input
};

/// As two floating-point sums of the same numbers in another order do. That is no difference.
bool differs_by_rounding(const FieldValue& found, const FieldValue& expected);

/// `found` and `expected` differ. Null stands for a missing field.
Deviation deviation_of(const OutputContract& contract, const std::string& column, const FieldValue* found,
                       const FieldValue* expected);
/// Of a whole result, from those of its columns.
Deviation deviation_of_result(const OutputContract& contract, const std::map<std::string, Deviation>& columns);

}  // namespace wavetank::real
