// The standard set: the faults that every application gets, at the steps that it takes.
#pragma once

#include <vector>

#include "real/search/trial.h"
#include "wavetank/random.h"

namespace wavetank::real {

struct SearchScope {
  ClusterShape usual;  ///< for faults that need no second worker and no replicas
  bool isolated = true;
  std::vector<std::string> built_in_services = {};  ///< roles that are Wavetank's own HTTP endpoint
  Duration longest_error = 60_s;
};

/// In the order of what finds most.
std::vector<Trial> standard_trials(const Profile& profile, const SearchScope& scope);
/// Likewise, for one of Profile::programs or an application that has none.
std::vector<Trial> trials_of_program(const Profile& profile, const SearchScope& scope);

/// Above the rank of every standard trial.
inline constexpr int kRankOfCombinations = 5;

/// `second` begins during `first` or during the recovery from it.
Trial combined(const Trial& first, const Trial& second, const Profile& profile, Random& random);

}  // namespace wavetank::real
