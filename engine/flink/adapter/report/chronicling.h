// Chronicling: a finished run's history, its faults and its clients' logs become its chronicle.
#pragma once

#include <vector>

#include "engine/flink/adapter/world/run_context.h"
#include "faults/history.h"
#include "faults/recovery.h"
#include "harness/result.h"
#include "harness/run_timeline.h"

namespace wavetank::flink {

/// One row for each checkpoint that was triggered, in that order, of a job with so many tasks.
std::vector<harness::CheckpointRow> checkpoint_table(const faults::History& history, uint32_t tasks, Time end);

/// One row for each restart that the coordinator announced, in that order.
std::vector<harness::RestartRow> restart_table(const faults::History& history);

/// What each fault met at its first effect, in that order, in a job with so many tasks.
std::vector<harness::FaultEncounter> find_encounters(const faults::History& history,
                                                     const std::vector<faults::LedgerEntry>& ledger, uint32_t tasks);

/// The chains of the job, what flows between them, and where its tasks ran.
harness::JobTopology topology_of_run(const faults::History& history, const adapter::Deployment& deployment);

/// The course of a run at even steps, so many that charts look smooth.
std::vector<harness::ProgressSample> sample_progress(const RunContext& context, const faults::ProgressCurve& read,
                                                     const faults::ProgressCurve& baseline, Time end);

}  // namespace wavetank::flink
