// The recoveries of a simulation, which also knows its fault-free run, its downtime and its phases.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "faults/output_recovery.h"

namespace wavetank::faults {

/// As effective_faults(), without the faults of the input: those are part of the fault-free run too.
std::vector<LedgerEntry> disrupting_faults(std::span<const LedgerEntry> ledger);

struct KnownOutages {
  std::span<const Episode> by_progress;  ///< supplies the phases
  std::vector<Episode> downtime;         ///< ascending
  std::optional<Time> gave_up_at = {};   ///< the end of a run that did not converge
};

/// As output_recoveries(), with phases.
std::vector<Episode> simulated_recoveries(std::span<const TimedStep> steps, std::span<const LedgerEntry> faults,
                                          KnownOutages known);

/// By how much the median delay exceeds that of the fault-free run, in the later half of the time after the last of
/// `faults` and `recoveries`. Nothing if that is less than 5 % or 200 ms, or if too few results follow.
std::optional<Duration> lasting_slowdown(std::span<const WrittenResults> buckets,
                                         std::span<const WrittenResults> fault_free,
                                         std::span<const LedgerEntry> faults, std::span<const Episode> recoveries);

}  // namespace wavetank::faults
