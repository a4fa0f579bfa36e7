// Failed attempts and checkpoints, and the settings under which they are to be expected.
#include "scenarios/run/checks/setbacks.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "engine/events/events.h"
#include "scenarios/run/checks/circumstances.h"
#include "scenarios/text/lints.h"

namespace wavetank::scenarios {
namespace {

bool fails_for_a_lost_worker(const Event& event) {
  return engine::kind_of(event) == engine::EventKind::kJobFailing &&
         engine::read<engine::events::JobFailing>(event).reason ==
             static_cast<int64_t>(engine::FailureReason::kWorkerLost);
}

}  // namespace

std::vector<faults::Setback> setbacks_in(const Scenario& scenario, const faults::History& undisturbed) {
  std::vector<faults::Setback> setbacks;
  Duration longest;  // that a checkpoint took
  // A network that loses messages at any time loses a worker's heartbeats in a row, sooner or later: but not twice.
  const bool lossy = scenario.cluster.network.loss > Probability::never();
  std::optional<uint32_t> unlucky;  // the attempt
  for (size_t i = 0; i < undisturbed.size(); ++i) {
    const Event& event = undisturbed[i];
    const engine::EventKind kind = engine::kind_of(event);
    if (kind == engine::EventKind::kCheckpointCompleted)
      longest = std::max(longest, Duration{engine::read<engine::events::CheckpointCompleted>(event).duration_ns});
    if (lossy && !unlucky && fails_for_a_lost_worker(event)) unlucky = event.attempt;
    if (unlucky == event.attempt) continue;
    if (kind == engine::EventKind::kJobFailing)
      setbacks.push_back({event.at, fmt::format("attempt {} failed", event.attempt)});
    if (kind == engine::EventKind::kCheckpointAborted)
      setbacks.push_back({event.at, fmt::format("checkpoint {} was given up", engine::checkpoint_of(event))});
  }
  // Where checkpoints take about as long as they may, some expire, and their successors get more time.
  if (longest * 2 > scenario.engine.checkpoint.timeout) setbacks.clear();
  // Nor where channels carry less than comes in, so that barriers wait behind records.
  for (const engine::VertexSpec& vertex : scenario.job.vertices)
    if (vertex.kind == engine::VertexKind::kSource &&
        passing_time(scenario, workload_of(scenario, vertex.name).rate.per_hour / 3600) > 1_s)
      setbacks.clear();
  // Nor where messages that the network loses at any time come again only when the checkpoint is over: it takes
  // several exchanges, one after the other.
  if (lossy &&
      answer_limit(scenario) + 2 * scenario.engine.request.timeout + longest > scenario.engine.checkpoint.timeout)
    setbacks.clear();
  // Nor where a request has so few tries that the network now and then loses all of them.
  const engine::RequestConfig& request = scenario.engine.request;
  if (lossy && request.delivery_timeout < 4 * request.timeout) setbacks.clear();
  return setbacks;
}

}  // namespace wavetank::scenarios
