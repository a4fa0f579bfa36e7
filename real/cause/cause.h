// Why a real run failed: a pure function of its record, like the verdict.
#pragma once

#include <optional>
#include <span>

#include "real/cause/calls.h"
#include "real/cause/damage.h"
#include "real/progress/obstacles.h"

namespace wavetank::real {

/// `damage` has only what violates a check, and `obstacle` is why the application did not catch up. If the requests
/// prove no known pattern, the cause is "unknown" and tells what happened to the first damaged result.
scenarios::FailureCause explain_failure(const Calls& calls, const Damage& damage,
                                        const std::vector<TracedResult>& results,
                                        const std::optional<Obstacle>& obstacle);

/// Adds the properties with which the application's library makes the usual cure.
void name_library_settings(std::span<const scenarios::ClientFact> clients, scenarios::FailureCause& cause);

/// Whether nothing on the wire excuses a copy: its input was fetched once, and no send of that process failed.
bool is_needless(const Calls& calls, const ResultPair& copies);

}  // namespace wavetank::real
