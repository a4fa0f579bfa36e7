// What happened to a damaged result, without a claim about the cause.
#pragma once

#include <string>

#include "real/cause/story.h"
#include "real/cause/trail.h"

namespace wavetank::real {

/// After `opening`: who fetched its input, which writes and calls followed, who committed past it, and what was logged.
Story history_of(const Trail& trail, const std::string& opening);

/// A sentence with the most relevant line that a node logged in `period` or just after it; "" if it logged none.
std::string quote_log(const Trail& trail, NodeId node, TimeSpan period);

}  // namespace wavetank::real
