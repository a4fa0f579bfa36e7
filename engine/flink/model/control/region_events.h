// The events of region restarts.
#pragma once

#include <vector>

#include "wavetank/vocabulary.h"

namespace wavetank::engine::flink {

extern const EventType kRegionFailing;    ///< region, tasks
extern const EventType kRegionDeploying;  ///< region, checkpoint
extern const EventType kRegionRunning;    ///< region
extern const EventType kTaskRestarting;   ///< task, region. Event::attempt is the task's failed attempt.

std::vector<EventType> region_events();

/// A region restart also reports job.failing, job.deploying and job.running, as Flink's job status changes too. These
/// then carry a mark in their last value, which has no name.
inline Event as_regional(Event job_event) {
  job_event.values.back() = 1;
  return job_event;
}
/// Only for those three kinds.
inline bool is_regional(const Event& job_event) { return job_event.values.back() != 0; }

}  // namespace wavetank::engine::flink
