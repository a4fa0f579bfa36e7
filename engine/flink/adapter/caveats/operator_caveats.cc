// The caveats of a run in which Flink's Kubernetes operator deployed the job again.
// The model restores every new deployment from a checkpoint or savepoint, even in the mode `stateless`.
#include <algorithm>

#include "base/ranges.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/registry.h"
#include "engine/flink/adapter/caveats/caveat_topics.h"
#include "engine/flink/adapter/reader/lints.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/adapter/spec/pods.h"
#include "engine/flink/model/control/kubernetes_operator.h"
#include "engine/flink/model/control/rescale_events.h"
#include "faults/deploy.h"
#include "faults/pods.h"
#include "harness/reader/roster.h"

namespace wavetank::flink {
namespace {

struct OperatorActions {
  bool took_savepoint = false;
  bool restarted_failed_job = false;
};

OperatorActions operator_actions(const faults::History& outline) {
  OperatorActions actions;
  for (size_t i = 0; i < outline.size(); ++i) {
    const Event& event = outline[i];
    actions.took_savepoint |= (engine::flink::kJobSuspended.matches(event) && event.values[0] != 0) ||
                              engine::flink::kSavepointCompleted.matches(event);
    actions.restarted_failed_job |= engine::kind_of(event) == engine::EventKind::kJobRestarting &&
                                    engine::read<engine::events::JobRestarting>(event).reason ==
                                        static_cast<int64_t>(engine::FailureReason::kNoRestart);
  }
  return actions;
}

bool deploys_without_state(const harness::Scenario& scenario) {
  const Roster roster = harness::roster_of(scenario);
  return ranges::any_of(scenario.faults.faults, [&](const faults::Fault& fault) {
    return faults::upgrade_mode_of(fault, roster) == faults::kStatelessUpgrade;
  });
}

}  // namespace

void add_operator_caveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  const OperatorActions actions = operator_actions(run.history.outline());
  const bool has_state = ranges::any_of(adapter::job_of(scenario).vertices, [](const engine::VertexSpec& vertex) {
    return engine::type_of_vertex(vertex).keyed;
  });
  const bool depends_on_offsets = has_transactional_sink(adapter::job_of(scenario));
  if (actions.restarted_failed_job)
    details.notes.push_back({"operator-restart",
                             "The restart strategy gave up, and the operator deployed the job again "
                             "(kubernetes.operator.job.restart.failed)."});
  if (actions.restarted_failed_job && config.kubernetes.upgrade_mode == faults::kStatelessUpgrade &&
      (has_state || depends_on_offsets))
    adapter::add_caveat(kFlinkStatelessUpgrade,
                        "The operator restarted the failed job, and the run restored its state. With upgradeMode: "
                        "stateless, the operator starts it without any.",
                        true, details);
  else if (deploys_without_state(scenario))
    adapter::add_caveat(kFlinkStatelessUpgrade,
                        "The run resumed from the last checkpoint. After a stateless deploy, a source starts at its "
                        "configured offsets, which for a KafkaSource are the earliest by default.",
                        depends_on_offsets, details);
  if (!actions.took_savepoint || !has_state || !has_canonical_savepoints(scenario)) return;
  Duration restore;
  for (const faults::Recovery& episode : run.episodes) restore = std::max(restore, episode.phases.restore);
  restore = std::max(restore - config.startup.first_tasks, 0_s);
  adapter::add_timing_caveat(kFlinkSavepointFormat,
                             "RocksDB inserted each entry of a canonical savepoint, at a speed that was measured on "
                             "one machine. The restore can take half or twice as long.",
                             {.slower = restore, .faster = restore / 2}, details);
}

}  // namespace wavetank::flink
