// The result of a tuning in sentences.
#pragma once

#include <string>
#include <vector>

#include "tuning/tune.h"

namespace wavetank::tuning {

/// All functions take a tuning with its final figures. Sentences that do not apply are "".

/// Only a current setting that is no candidate can be better than the recommendation.
bool current_is_better(const TunePlan& plan, const Tuning& tuning);
/// Names the candidate that led in the search, if the confirmation overruled it.
std::string overruled_remark(const TunePlan& plan, const Tuning& tuning);
/// How to search further if `best` is the lowest or the highest value.
std::string at_the_edge(const TunePlan& plan, const Candidate& best);

/// The job and the failure, what it costs with the current setting, and what to change. Needs the decision.
std::vector<std::string> answer_of(const TunePlan& plan, const Tuning& tuning);
/// What else the reader should know about the recommendation, or why there is none.
std::vector<std::string> remarks_on(const TunePlan& plan, const Tuning& tuning);

}  // namespace wavetank::tuning
