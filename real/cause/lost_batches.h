// Which Produce requests carried a result that the output lacks.
#pragma once

#include <vector>

#include "real/cause/trail.h"

namespace wavetank::real {

/// In the order of their sending. A batch that only may have carried the result is left out.
std::vector<const Batch*> batches_with_lost_result(const Trail& trail);

}  // namespace wavetank::real
