// Why two runs without faults give no reference for an output, and which setting would help.
#pragma once

#include <string>
#include <vector>

#include "real/compare/reference.h"

namespace wavetank::real {

/// "" if they give one. `second` has the rows of the second run that count.
std::string find_reference_doubt(const Reference& reference, const std::vector<Row>& second, const ReferenceRuns& runs,
                                 const OutputSpec& spec);

}  // namespace wavetank::real
