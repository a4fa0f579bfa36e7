// The names of what happens: a system's events and messages for people who write faults, its invariants for those who
// read verdicts.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "wavetank/system.h"

namespace wavetank::harness {

/// Every event: its name, its sentence, its phases (the first is meant when a trigger names none), its values.
std::string event_vocabulary(std::span<const SystemKind> systems);

/// The same of one event; "" when there is none of that name.
std::string explain_event(std::span<const SystemKind> systems, std::string_view name);

/// The invariants that every run has. They are defined with their checks.
std::span<const InvariantName> standard_invariants();

/// The invariants that `kind` lists, and those that every run has.
std::vector<InvariantName> invariants_of(const SystemKind& kind);

/// The checks of docs/model/scenarios.md, in its order.
inline constexpr std::string_view kCommonChecks[] = {"exactly-once",  "at-least-once", "at-most-once", "upsert",
                                                     "recovery-time", "output-gap",    "latency",      "accounting",
                                                     "convergence",   "undisturbed"};

/// Every invariant with its sentence, one a line. A built-in system's begin with the common ones.
std::string invariant_list(std::span<const SystemKind> systems);

/// What an invariant checks, what its witness means, what usually breaks it; "" when there is none of that name.
std::string explain_invariant(std::span<const SystemKind> systems, std::string_view name);

/// When a run reaches a difference from the real system; "" if there is none of that name.
std::string explain_difference(std::span<const SystemKind> systems, std::string_view name);

/// The types of messages, one a line, as a fault's `type` takes them.
std::string message_list(std::span<const SystemKind> systems);

}  // namespace wavetank::harness
