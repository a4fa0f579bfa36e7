// The result of a tuning in sentences.
#pragma once

#include <string>
#include <vector>

#include "tuning/tune.h"

namespace wavetank::tuning {

/// The job and the failure, what it costs with the current setting, and what to change.
std::vector<std::string> answer_of(const TunePlan& plan, const Tuning& tuning);
/// What else the reader should know about the recommendation, or why there is none.
std::vector<std::string> remarks_on(const TunePlan& plan, const Tuning& tuning);

}  // namespace wavetank::tuning
