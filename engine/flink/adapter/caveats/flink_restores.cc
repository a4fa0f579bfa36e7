// Where a restore under a Flink profile differs from Flink's.
// Watermarks, state TTL and the start of tasks after a restore.
#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "base/ranges.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/record/watermarks.h"
#include "engine/flink/adapter/caveats/caveat_topics.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/model/control/rescale_events.h"

namespace wavetank::flink {
namespace {

/// Shorter effects are not reported.
constexpr Duration kNoticeableRestore = 1_s;

/// The durations of the restores of one deployment, by task.
using RestoreTimes = std::map<int64_t, Duration>;

/// Whether the vertex emits every record that it gets, so that backpressure stops it while its successor restores.
bool emits_every_record(const engine::VertexSpec& vertex) {
  return vertex.kind == engine::VertexKind::kSource || vertex.type == "map" || vertex.type == "key_by" ||
         vertex.type == "union";
}

/// When the first record can pass a chain, given the quickest restore of each chain.
Duration first_record_after(const engine::Plan& plan, const std::vector<Duration>& quickest, uint32_t chain) {
  std::optional<Duration> first_input;
  for (const engine::EdgePlan& edge : plan.edges)
    if (edge.to_chain == chain)
      first_input =
          std::min(first_input.value_or(adapter::kUnbounded), first_record_after(plan, quickest, edge.from_chain));
  return std::max(quickest[chain], first_input.value_or(0_s));
}

/// When the first task of a deployment could do useful work in Flink. A quick restore alone is not enough: a source
/// only fills its buffers, and a sink gets no records, until the stateful tasks between them are ready.
Duration first_useful_work(const engine::JobSpec& job, const engine::Plan& plan, const RestoreTimes& times) {
  std::vector<Duration> quickest(plan.chains.size(), adapter::kUnbounded);
  for (const auto& [task, time] : times) {
    if (std::cmp_greater(task, plan.tasks.size())) return 0_s;  // the job was rescaled, and has another plan
    Duration& of_chain = quickest[plan.task(static_cast<uint32_t>(task)).chain];
    of_chain = std::min(of_chain, time);
  }
  const auto only_forwards = [&](uint32_t vertex) { return emits_every_record(job.vertices[vertex]); };
  Duration first = adapter::kUnbounded;
  for (uint32_t chain = 0; chain < plan.chains.size(); ++chain)
    if (!ranges::all_of(plan.chains[chain].vertices, only_forwards))
      first = std::min(first, first_record_after(plan, quickest, chain));
  return first;
}

/// What the restores of a run did.
class RestoreScan {
 public:
  struct Deployment {
    RestoreTimes times;
    bool has_open_transaction = false;  ///< which a sink of Flink commits without waiting for records
  };

  explicit RestoreScan(Duration watermark_interval) : watermark_interval_(watermark_interval) {}

  void observe(const Event& event) {
    using engine::EventKind;
    if (engine::flink::kSavepointCompleted.matches(event)) from_savepoint_ = true;
    switch (engine::kind_of(event)) {
      case EventKind::kJobDeploying:
        deployments.emplace_back();
        break;
      case EventKind::kSinkCommitted:
        committed_[engine::task_of(event)] = engine::checkpoint_of(event);
        break;
      case EventKind::kJobRunning:
        from_savepoint_ = false;
        break;
      case EventKind::kTaskDeployed:
        tasks_[engine::task_of(event)] = {.restoring = event.at};
        break;
      case EventKind::kTaskRestoring:
        tasks_[engine::task_of(event)].restoring = event.at;
        break;
      case EventKind::kTaskRestored:
        if (engine::checkpoint_of(event) != 0) restored(engine::read<engine::events::TaskRestored>(event), event.at);
        break;
      case EventKind::kTaskRunning:
        tasks_[engine::task_of(event)].running = event.at;
        break;
      case EventKind::kLateRecords: {
        const auto late = engine::read<engine::events::LateRecords>(event);
        const TaskStart& task = tasks_[late.task];
        late_before_watermark |= task.restored && (late.watermark_ns == engine::kNoWatermark ||
                                                   event.at - task.running <= watermark_interval_);
        break;
      }
      default:
        break;
    }
  }

  bool any = false;
  /// A restored task refused records before Flink's sources would have emitted their first watermark.
  bool late_before_watermark = false;
  std::vector<Deployment> deployments = {Deployment{}};
  Duration longest_savepoint_read;

 private:
  struct TaskStart {
    Time restoring = {};
    Time running = {};
    bool restored = false;
  };

  void restored(const engine::events::TaskRestored& restore, Time at) {
    TaskStart& task = tasks_[restore.task];
    any = task.restored = true;
    Deployment& deployment = deployments.back();
    deployment.times[restore.task] = at - task.restoring;
    deployment.has_open_transaction |=
        restore.pending_transactions != 0 && committed_[restore.task] < restore.checkpoint;
    if (from_savepoint_) longest_savepoint_read = std::max(longest_savepoint_read, at - task.restoring);
  }

  Duration watermark_interval_;
  std::map<int64_t, TaskStart> tasks_;
  std::map<int64_t, int64_t> committed_;  // the last checkpoint that each sink task has committed
  bool from_savepoint_ = false;
};

/// The longest time for which a task that had something to do waited for the restore of another.
Duration longest_wait(const engine::JobSpec& job, const engine::Plan& plan, const RestoreScan& restores) {
  Duration longest;
  for (const RestoreScan::Deployment& deployment : restores.deployments) {
    const Duration first = deployment.has_open_transaction ? 0_s : first_useful_work(job, plan, deployment.times);
    for (const auto& [task, time] : deployment.times)
      if (time > first) longest = std::max(longest, time - first);
  }
  return longest;
}

bool has_state_ttl(const engine::VertexSpec& vertex) {
  if (vertex.type == "join") return engine::settings_from<engine::JoinSettings>(vertex).ttl != 0_s;
  return vertex.type == "deduplicate" && engine::settings_from<engine::DeduplicateSettings>(vertex).within != 0_s;
}

/// Whether a checkpoint completed after a store had lost some of its files.
bool shares_damaged_files(const engine::CheckpointConfig& config, const FinishedRun& run) {
  if (!config.incremental || config.write_amplification == 0) return false;
  Time damaged = Time::never();
  for (const faults::LedgerEntry& fault : run.ledger)
    if ((fault.kind == "corrupt_disk" || fault.kind == "replace") && fault.touched != 0 &&
        ranges::count(fault.roles, "store") != 0)
      damaged = std::min(damaged, fault.start);
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i)
    if (outline[i].at > damaged && engine::kind_of(outline[i]) == engine::EventKind::kCheckpointCompleted) return true;
  return false;
}

bool is_upsert_sink(const engine::VertexSpec& vertex) {
  return vertex.kind == engine::VertexKind::kSink && engine::sink_settings(vertex).mode == engine::SinkMode::kUpsert;
}

/// A recovery cannot end before its slowest restore, so tasks that start earlier can save only the work after it. Their
/// output can come earlier by the whole `wait`.
Duration gain_of_early_starts(const harness::Scenario& scenario, const FinishedRun& run, Duration wait) {
  const adapter::ExpectedOutput& expect = adapter::expected_output(scenario);
  if (expect.output_gap || expect.latency != faults::LatencyLimits{}) return wait;
  Duration work;
  for (const faults::Recovery& episode : run.episodes)
    work = std::max(work, episode.phases.replay + episode.phases.catch_up);
  return std::min(wait, work);
}

}  // namespace

void add_restore_caveats(const harness::Scenario& scenario, const FinishedRun& run, Details& details) {
  const engine::JobSpec& job = adapter::job_of(scenario);
  RestoreScan restores(adapter::engine_of(scenario).watermark_interval);
  const faults::History& outline = run.history.outline();
  for (size_t i = 0; i < outline.size(); ++i) restores.observe(outline[i]);

  const adapter::ExpectedOutput& expect = adapter::expected_output(scenario);
  const bool counted = adapter::expects_results(scenario);
  const bool limits_late =
      expect.late || ranges::any_of(expect.sinks, [](const auto& sink) { return sink.late.has_value(); });
  if (restores.late_before_watermark)
    adapter::add_caveat(kFlinkRestoredWatermark,
                        "A restored task refused late records at once. Flink does not restore watermarks, so it "
                        "accepts such records, and a window fires a second time with only them.",
                        counted || limits_late || ranges::any_of(job.vertices, is_upsert_sink), details);
  if (restores.any && adapter::pipeline_of(scenario).flink_checkpoints_in_pod)
    adapter::add_caveat(kFlinkPodCheckpoints,
                        "The model restored a checkpoint, but yours are on an emptyDir. A new pod cannot read them, so "
                        "Flink's restore fails unless the state is tiny. Keep checkpoints in an object store.",
                        true, details);
  if (restores.any && counted && ranges::any_of(job.vertices, has_state_ttl))
    adapter::add_caveat(kFlinkStateTtl,
                        "State with a `ttl` or `within` expired in event time. Flink's state TTL is in processing "
                        "time, so an outage and the catch-up after it change the results.",
                        true, details);
  if (restores.any && shares_damaged_files(adapter::engine_of(scenario).checkpoint, run))
    adapter::add_caveat(kFlinkSharedFiles,
                        "A store lost or damaged files of incremental checkpoints, and the next checkpoint here is "
                        "whole again. Flink's later checkpoints keep referring to such files.",
                        true, details);
  // A fit to an observed recovery has absorbed this difference.
  const bool is_fitted = scenario.observed_restart.fitted && scenario.observed_restart.recovery;
  const Duration wait = longest_wait(job, run.plan, restores);
  if (wait > kNoticeableRestore && !is_fitted)
    adapter::add_timing_caveat(kFlinkTaskStart,
                               "Restored tasks waited for the slowest restore. In Flink, each starts to read and to "
                               "commit when it is ready.",
                               {.faster = gain_of_early_starts(scenario, run, wait)}, details);
  if (restores.longest_savepoint_read > kNoticeableRestore)
    adapter::add_timing_caveat(kFlinkSavepointRead,
                               "A rescaled task downloaded every snapshot that has one of its key groups. From a "
                               "canonical savepoint, Flink reads only those key groups.",
                               {.faster = restores.longest_savepoint_read}, details);
}

}  // namespace wavetank::flink
