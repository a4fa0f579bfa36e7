// The invariant `undisturbed` for systems that name their failures by events.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "wavetank/instance.h"
#include "wavetank/system.h"

namespace wavetank::harness {

/// A failure that the system has detected or caused, such as an expired session.
struct ReportedFailure {
  std::string what;  ///< "a thread lost its tasks"
  Cause cause;       ///< applies if no fault caused the failure
};

/// Finds the failures of a run that no fault caused. Faults of the load, such as a surge, excuse none.
class SpontaneousFailures {
 public:
  static constexpr InvariantName kInvariant{
      "undisturbed", "Without a fault, nothing times out, is evicted or restarts.",
      "A failure is excused while a fault is active, and afterwards for twice the system's timeouts plus 30 s. A surge "
      "or a hot key excuses nothing. With `cluster.network.loss`, the remaining failures are waived.\n\nUsual causes: "
      "a timeout is shorter than the work that it covers, as in a rebalance storm or a replay storm."};

  /// `run` outlives this. `timeouts` is how long the system can take to notice a fault.
  SpontaneousFailures(Run& run, Duration timeouts);

  void add(Time at, ReportedFailure failure) { failures_.emplace_back(at, std::move(failure)); }

  /// This must outlive the invariant.
  NamedInvariant invariant() const;
  /// The cause of the first such failure if `violation` is `undisturbed`, and of the last one if it is `convergence`.
  std::optional<Cause> explain(const Finding& violation) const;

 private:
  using Entry = std::pair<Time, ReportedFailure>;

  std::vector<const Entry*> unexcused() const;
  Finding judge() const;

  Run& run_;
  Duration aftermath_;
  std::vector<Entry> failures_;
};

}  // namespace wavetank::harness
