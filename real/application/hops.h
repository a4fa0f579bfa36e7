// The hop of a pipeline at which a result went wrong.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "real/application/spec.h"
#include "real/cause/damage.h"
#include "real/record/flow.h"

namespace wavetank::real {

/// As OutputJudge::explain_hop().
std::optional<scenarios::FailureCause> cause_at_hop(const ApplicationSpec& spec, const Record& record,
                                                    const Damage& damage, const std::vector<TracedResult>& results);

/// The programs that may write `output`. Requests to stores are not parsed, so that can be more than do.
Flow::Names possible_writers(const ApplicationSpec& spec, const Flow& flow, const std::string& output);

}  // namespace wavetank::real
