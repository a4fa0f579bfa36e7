// Booting the barrier engine's roles, and connecting its progress, checks and reports to the pipeline run.
#include "engine/flink/adapter/run/engine.h"

#include <fmt/format.h>

#include <map>

#include "base/check.h"
#include "base/ranges.h"
#include "engine/common/adapter/deployment/deployment.h"
#include "engine/common/adapter/scale/warm_report.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/adapter/spec/running_job.h"
#include "engine/common/adapter/workload/partitioning.h"
#include "engine/common/model/events/events.h"
#include "engine/flink/adapter/caveats/discovery_caveat.h"
#include "engine/flink/adapter/evidence/slot_waits.h"
#include "engine/flink/adapter/report/event_text.h"
#include "engine/flink/adapter/report/region_report.h"
#include "engine/flink/adapter/report/rescales.h"
#include "engine/flink/adapter/report/run_report.h"
#include "engine/flink/adapter/report/stall_cause.h"
#include "engine/flink/adapter/report/unassigned_sources.h"
#include "engine/flink/adapter/run/job_checks.h"
#include "engine/flink/adapter/run/recovery_context.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/adapter/spec/pods.h"
#include "engine/flink/adapter/verdict/declared_services.h"
#include "engine/flink/adapter/world/job_progress.h"
#include "engine/flink/adapter/world/rescale_client.h"
#include "engine/flink/adapter/world/vocabulary.h"
#include "engine/flink/model/roles/roles.h"
#include "engine/flink/model/store/transfer.h"
#include "faults/deploy.h"
#include "faults/pods.h"

namespace wavetank::flink {
namespace {

/// A scenario states a fixed taskmanager.resource-id through the difference that it would otherwise reach.
bool has_fixed_worker_ids(const harness::Scenario& scenario) {
  return ranges::count(scenario.ruled_out, kFlinkWorkerReplacement.name) != 0 ||
         ranges::count(scenario.expect.accept, kFlinkWorkerReplacement.name) != 0;
}

/// The size of the checkpoint that a warm-up ends with; nothing if none completed.
std::optional<uint64_t> warm_checkpoint_bytes(const harness::Scenario& scenario, const faults::History& history) {
  const faults::History& outline = history.outline();
  for (size_t i = 0; i < outline.size() && scenario.in_warm_up(outline[i].at); ++i)
    if (engine::kind_of(outline[i]) == engine::EventKind::kCheckpointCompleted)
      return engine::read<engine::events::CheckpointCompleted>(outline[i]).bytes;
  return {};
}

/// Makes a warm run inconclusive unless that checkpoint covers the history.
void add_warm_start_caveats(const adapter::Deployment& deployment, const faults::History& history, Details& details) {
  const harness::Scenario& scenario = *deployment.scenario;
  if (scenario.warm_up == 0_s) return;
  std::map<std::pair<int64_t, int64_t>, int64_t> offsets;
  for (size_t i = 0; i < history.size() && engine::kind_of(history[i]) != engine::EventKind::kCheckpointTriggered; ++i)
    if (engine::kind_of(history[i]) == engine::EventKind::kSourceProgress) {
      const auto progress = engine::read<engine::events::SourceProgress>(history[i]);
      offsets[{progress.topic, progress.partition}] = progress.offset;
    }
  uint64_t covered = 0;
  if (warm_checkpoint_bytes(scenario, history))
    for (const auto& [partition, offset] : offsets) covered += static_cast<uint64_t>(offset);
  adapter::check_warm_start(deployment, covered, details);
}

using engine::EventKind;

class BarrierEngine final : public adapter::StreamEngine {
 public:
  explicit BarrierEngine(adapter::PipelineContext& context)
      : StreamEngine(context),
        config_(adapter::engine_of(scenario())),
        services_(
            std::make_shared<engine::flink::SharedServices>(initial_services(scenario(), context.simulation.seed()))),
        input_topics_(adapter::input_topics(scenario())),
        progress_(context),
        checks_(context) {
    deployment().layout.coordinator = roster().nodes_of("coordinator").front();
    const uint64_t tasks = adapter::machines_of(scenario()).workers.slots * deployment().plan.chains.size();
    config_.request.multipart = adapter::multipart_config(scenario(), tasks * config_.checkpoint.max_concurrent,
                                                          engine::flink::kDigestBytes * config_.weight.state);
  }

  std::unique_ptr<Actor> boot(const NodePlace& node) override {
    adapter::Deployment& job = deployment();
    const adapter::WorkersSpec& workers = adapter::machines_of(scenario()).workers;
    if (node.role == "coordinator")
      return engine::flink::make_coordinator(config_, job.layout, job.variants, start_coordinator(node.id));
    if (node.role == "worker")
      return engine::flink::make_worker(workers.slots, config_, job.layout, job.lineage, &job.arrivals,
                                        {workers.memory, scenario().cluster.disk.bandwidth}, &input_topics_,
                                        start_worker(node.id));
    if (node.role == "store") return engine::flink::make_store(config_, job.layout);
    CHECK(node.role == "service", "the barrier engine has no role `{}`", node.role);
    return engine::flink::make_service(job.job.vertices[std::next(job.layout.services.begin(), node.index)->first],
                                       config_);
  }

  std::vector<std::unique_ptr<Actor>> console_actors() override {
    std::vector<std::unique_ptr<Actor>> actors;
    actors.push_back(
        engine::flink::make_console(adapter::with_added_partitions(scenario(), deployment().job), deployment().layout));
    if (auto client =
            make_rescale_client(adapter::pipeline_of(scenario()).rescale, deployment().layout, scenario().warm_up))
      actors.push_back(std::move(client));
    return actors;
  }

  void translate(const Event& event, std::vector<Milestone>& out) override {
    progress_.observe(event);
    milestones_(event, out);
  }

  Status load_status() override { return progress_.load_status(); }
  std::string missing(Stage stage) override { return progress_.missing(stage); }
  std::string permanent_failure() const override { return progress_.permanent_failure(); }

  Duration duration() const override {
    const std::vector<adapter::RescaleStep>& steps = adapter::pipeline_of(scenario()).rescale;
    return std::max(StreamEngine::duration(), steps.empty() ? Duration{} : steps.back().at);
  }

  /// No timeout expires because of so short a delay.
  Duration negligible_delay() const override {
    // A task whose state is on disk waits for thousands of reads a second, so no added latency is negligible.
    if (adapter::machines_of(scenario()).workers.memory.bytes != 0) return {};
    const engine::EngineConfig& config = adapter::engine_of(scenario());
    return std::min(config.request.timeout, config.heartbeat.timeout) / 10;
  }

  void prepare(const harness::RunOptions& options) override { checks_.prepare(options); }
  Bytes summarize() override { return encode_setbacks(setbacks_in(scenario(), context().history)); }
  void take_summary(const Bytes& fault_free) override { checks_.take_fault_free(decode_setbacks(fault_free)); }

  void adjust(faults::RecoveryOptions& options) const override {
    options.blocked = slot_wait_intervals(context().history, deployment().plan.slots);
    options.lagging = lag_of_restarted_regions(context().history, options.slack);
  }

  std::optional<Availability> availability() const override {
    return availability_of(deployment(), *context().simulation.injector(), context().history, cluster().now());
  }

  std::unique_ptr<adapter::OutputModel> output_model(const adapter::ReadBack& run) override {
    return checks_.output_model(run);
  }

  adapter::JobCourse course(const adapter::ReadBack& /*run*/) const override {
    return course_of(deployment(), context().history);
  }

  std::vector<NamedInvariant> invariants(const adapter::ReadBack& run) override { return checks_.invariants(run); }

  harness::RecoveryContext recovery_context(const adapter::ReadBack& run) const override {
    return recovery_context_of(deployment(), context().history, run);
  }

  std::optional<uint64_t> warm_state_bytes() const override {
    return warm_checkpoint_bytes(scenario(), context().history);
  }

  void report(const adapter::ReadBack& run, std::span<const Finding> findings, harness::RunReport& out) override {
    out.story = checks_.record_stories(findings);
    causes_ = checks_.find_causes(run, findings);
    report_run(checks_.run_context(), progress_.plans(), run, out);
    add_discovery_caveat(scenario(), context().history, out.details);
    add_warm_start_caveats(deployment(), context().history, out.details);
  }

  std::optional<Cause> explain(const Finding& violation) const override {
    const auto cause = causes_.find(violation.invariant);
    return cause == causes_.end() ? std::nullopt : std::optional(cause->second);
  }

  std::optional<Cause> explain_wait(const Finding& violation,
                                    const harness::ConsumerEvidence& consumer) const override {
    if (auto cause = explain_unassigned_source(deployment(), context().history, violation, consumer)) return cause;
    return explain_commit_wait(violation, consumer, scenario());
  }

  std::string event_text(const Event& event) const override { return flink::event_text(event, deployment()); }

  std::optional<harness::Prominence> prominence(const Event& event) const override {
    const auto shown_if = [](bool shown) { return shown ? harness::Prominence::kShown : harness::Prominence::kHidden; };
    switch (engine::kind_of(event)) {
      case EventKind::kCheckpointTriggered:
      case EventKind::kCheckpointCompleted:
        return event.phase == 0 ? harness::Prominence::kRoutine : harness::Prominence::kHidden;
      case EventKind::kJobFailing:
        return shown_if(!stops_for_rescale(event));
      case EventKind::kRecordFailed:
        return shown_if(event.phase == engine::events::RecordFailed::kTaskFails);
      case EventKind::kInSyncChanged:
        return shown_if(event.phase == 0);
      case EventKind::kVotersChanged:
        return shown_if(event.phase == 1);
      case EventKind::kPartitionLed:
        return shown_if(engine::read<engine::events::PartitionLed>(event).term >
                        (deployment().layout.kafka == nullptr ? 1 : 0));
      default:
        return shown_if(barrier_vocabulary().type_of(event).level <= EventLevel::kNotable);
    }
  }

  std::vector<harness::TimelineNote> notes() const override {
    const uint32_t needed = deployment().plan.slots;
    std::vector<harness::TimelineNote> notes;
    for (const SlotWait& wait : slot_waits(context().history, needed))
      notes.push_back(
          {wait.from, fmt::format("the job waits for slots: {} needed, {} available", wait.needed, wait.slots)});
    add_rescale_notes(progress_.plans(), notes);
    return notes;
  }

  void gauges(const Event& event, std::vector<harness::Gauge>& out) const override {
    // The first value is the task.
    if (engine::kind_of(event) == EventKind::kTaskBuffered)
      for (size_t i = 1; i < event.values.size(); ++i) out.push_back({i, event.values[i]});
    if (engine::kind_of(event) != EventKind::kQueueGrown) return;
    const auto grown = engine::read<engine::events::QueueGrown>(event);
    out.push_back({event.values.size() + static_cast<uint64_t>(grown.queue), grown.waiting});
  }

 private:
  /// The fault of pods, as the scenario has it, at whose end `node` starts now; null if there is none. A fault ends
  /// only after it has started its nodes.
  const faults::Fault* pod_fault_of(NodeId node) const {
    const faults::Injector* const injector = context().simulation.injector();
    for (size_t i = 0; injector != nullptr && i < injector->ledger().size(); ++i) {
      const faults::LedgerEntry& step = injector->ledger()[i];
      if (injector->plan().faults[i].cause.empty() || !step.started || step.ended ||
          !ranges::contains(injector->harms()[i].nodes, node))
        continue;
      const std::vector<faults::Fault>& written = scenario().faults.faults;
      const auto fault = ranges::find_if(
          written, [&](const faults::Fault& each) { return (step.id + "#").starts_with(each.id + "#"); });
      CHECK(fault != written.end(), "the scenario has no fault for the step {}", step.id);
      return &*fault;
    }
    return nullptr;
  }

  engine::flink::CoordinatorSetUp start_coordinator(NodeId node) {
    const faults::Fault* const fault = pod_fault_of(node);
    const std::string upgrade_mode =
        fault != nullptr ? faults::upgrade_mode_of(*fault, context().simulation.roster()) : "";
    if (fault != nullptr) services_->pods.pod_start = pod_start_after(*fault, config_.kubernetes);
    // In the other modes, the operator deletes the lease with the rest of the job's metadata.
    if (!upgrade_mode.empty() && upgrade_mode != faults::kLastStateUpgrade) services_->lease.release(cluster().now());
    return {.services = services_,
            .fixed_worker_ids = has_fixed_worker_ids(scenario()),
            .high_availability = !lacks_high_availability(scenario()),
            .resubmitted = !upgrade_mode.empty(),
            .hears_of_exits = hears_of_exits(scenario()),
            .workers = roster().nodes_of("worker")};
  }

  /// The length of a fault assumes a leader that requests the new pod. The worker waits for longer if there was none.
  /// Except after a crash or a deploy, the default scheduler requests it only after the restart delay.
  engine::flink::WorkerSetUp start_worker(NodeId node) {
    const faults::Fault* const fault = config_.kubernetes.native() ? pod_fault_of(node) : nullptr;
    const uint64_t seed = context().simulation.seed();
    engine::flink::WorkerSetUp set_up{.services = services_, .discovery = engine::TimerPhases(seed)};
    // Under Flink, the coordinator requests the heartbeats that detect a failure.
    if (!config_.models_flink()) set_up.heartbeats = adapter::process_timers(scenario(), seed);
    if (fault == nullptr || fault->lasting || fault->until) return set_up;
    services_->pods.pod_start = pod_start_after(*fault, config_.kubernetes);
    set_up.requested_from = cluster().now() - services_->pods.pod_start;
    set_up.awaits_restart =
        !config_.scheduler.adapts() && fault->kind != faults::kOomKill && fault->kind != faults::kDeploy;
    return set_up;
  }

  engine::EngineConfig config_;
  std::shared_ptr<engine::flink::SharedServices> services_;
  engine::InputTopics input_topics_;
  JobProgress progress_;
  BarrierMilestones milestones_;
  JobChecks checks_;
  Causes causes_;
};

}  // namespace

std::unique_ptr<adapter::PipelineRun> deploy_barrier_job(harness::Simulation& simulation, const Roster& roster,
                                                         const faults::History& history) {
  return std::make_unique<adapter::PipelineRun>(simulation, roster, history, [](adapter::PipelineContext& context) {
    return std::make_unique<BarrierEngine>(context);
  });
}

}  // namespace wavetank::flink
