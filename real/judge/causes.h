// The causes of a failed run: its damaged results in groups, and its stall.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "real/cause/calls.h"
#include "real/judge/output_judge.h"
#include "real/progress/obstacles.h"

namespace wavetank::real {

struct FailureEvidence {
  const OutputJudge& experiment;
  const Calls& calls;
  const std::vector<TracedResult>& results;
  const Damage& damage;
  const std::vector<std::string>& checks;  ///< the names of the findings about the output
  const std::optional<Obstacle>& obstacle;
  bool patterns = true;  ///< false: each cause has only its account, and the pattern "unknown"
};

/// One cause for each title, worker and moment. Every violation that `run` has of `checks` is counted in one of them,
/// and a violated `convergence` has one too. A result counts for a known pattern only if that is proven for this very
/// result; all others count for "unknown". The known causes come first, and among them those with more results.
std::vector<scenarios::FailureCause> causes_of(const FailureEvidence& evidence, const scenarios::RunResult& run);

}  // namespace wavetank::real
