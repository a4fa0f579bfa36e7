// The invariants of `system: pulsar`.
#pragma once

#include <string>
#include <vector>

#include "systems/pulsar/accounts.h"

namespace wavetank::pulsar {

inline constexpr DifferenceName kAutoRecovery{
    "bookkeeper-autorecovery",
    "Messages were lost after several bookies were. BookKeeper's AutoRecovery can copy them between the failures."};

std::vector<InvariantName> invariant_names();

/// The references outlive the invariants. `drained`: the consumer has received the whole topic.
std::vector<NamedInvariant> make_invariants(const Settings& settings, const History& history, const Accounts& accounts,
                                            bool drained);

}  // namespace wavetank::pulsar
