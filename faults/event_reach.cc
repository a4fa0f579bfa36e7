// The few events that faults cannot meet. All others were met by faults of the catalogue's scenarios.
#include "faults/event_reach.h"

namespace wavetank::faults {

EventReach reach_of(engine::EventKind kind) {
  using engine::EventKind;
  switch (kind) {
    // Else the input is sealed when all faults are healed and the job has converged.
    case EventKind::kTaskDrained:
    case EventKind::kJobFinished:
      return {EventReach::Met::kBounded,
              "occurs only after all faults are healed, unless `workload.bounded` is true; use ingest.finished to wait "
              "for the end of the input"};
    default:
      return {};
  }
}

}  // namespace wavetank::faults
