// Judging a run of the barrier engine: gathering its evidence, checking its invariants and completing its result.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <optional>

#include "engine/events/events.h"
#include "engine/kafka/config.h"
#include "env/check.h"
#include "scenarios/run/probe_sample.h"
#include "systems/barrier/checks/causes/causes.h"
#include "systems/barrier/checks/circumstances.h"
#include "systems/barrier/checks/deliveries.h"
#include "systems/barrier/checks/on_time_records.h"
#include "systems/barrier/checks/restore_probe.h"
#include "systems/barrier/checks/result_inputs.h"
#include "systems/barrier/checks/setbacks.h"
#include "systems/barrier/checks/settled_output.h"
#include "systems/barrier/evidence/invariant.h"
#include "systems/barrier/spec.h"
#include "systems/barrier/trace/caveats.h"
#include "systems/barrier/trace/chronicling.h"
#include "systems/barrier/trace/event_text.h"
#include "systems/barrier/trace/record_story.h"
#include "systems/barrier/trace/region_report.h"
#include "systems/barrier/trace/rescales.h"
#include "systems/barrier/trace/slot_waits.h"
#include "systems/barrier/trace/takeovers.h"
#include "systems/barrier/trace/unclean_losses.h"
#include "systems/barrier/world/instance.h"
#include "systems/barrier/world/run_context.h"
#include "systems/kafka/replication/log.h"
#include "systems/pipeline/checks/consumer.h"
#include "systems/pipeline/checks/gathering.h"
#include "systems/pipeline/checks/ingest_evidence.h"
#include "systems/pipeline/checks/output_findings.h"
#include "systems/pipeline/checks/readings.h"
#include "systems/pipeline/checks/rows.h"
#include "systems/pipeline/checks/sink_rows.h"
#include "systems/pipeline/guarantee.h"

namespace wavetank::barrier {
namespace {

using engine::EventKind;

void count_events(const faults::History& history, const engine::EngineConfig& config, scenarios::RunCounts& counts) {
  uint64_t deployments = 0;
  uint64_t announced = 0;
  uint64_t rescales = 0;
  for (size_t i = 0; i < history.size(); ++i) {
    const Event& event = history[i];
    rescales += stops_for_rescale(event);
    switch (engine::kind_of(event)) {
      case EventKind::kCheckpointCompleted:
        counts.checkpoints += event.phase == 0;
        break;
      case EventKind::kCheckpointAborted:
        ++counts.aborted_checkpoints;
        break;
      case EventKind::kJobDeploying:  // also by a coordinator that has come back, which announces no restart
        ++deployments;
        break;
      case EventKind::kJobRestarting:
        ++announced;
        break;
      case EventKind::kFrameResent:
        ++counts.frames_resent;
        break;
      case EventKind::kFrameDiscarded:
        ++counts.frames_discarded;
        break;
      default:
        break;
    }
  }
  counts.restarts = std::max<uint64_t>(deployments, 1) - 1;
  // Flink also counts a restart that fails before its deployment, for example for lack of slots.
  if (config.models_flink()) counts.restarts = std::max(counts.restarts, announced);
  counts.restarts -= std::min(counts.restarts, rescales);
}

uint64_t late_inputs(const std::vector<pipeline::LateEvidence>& late) {
  std::vector<uint64_t> refused;
  for (const pipeline::LateEvidence& one : late)
    if (one.of_input) refused.push_back(one.fingerprint);
  std::ranges::sort(refused);
  return static_cast<uint64_t>(std::unique(refused.begin(), refused.end()) - refused.begin());
}

ConvergenceFacts convergence_of(const RunContext& context) {
  const scenarios::Convergence seen = context.driver->convergence();
  ConvergenceFacts facts{seen.healed, seen.converged, seen.limit, seen.missing};
  if (facts.converged != Time::never()) return facts;
  const uint32_t needed = context.deployment.plan.slots;
  if (const auto waits = slot_waits(context.history, needed); !waits.empty() && waits.back().until == Time::never())
    facts.missing += fmt::format("; the job is waiting for slots ({} required, {} available)", waits.back().needed,
                                 waits.back().slots);
  return facts;
}

void count_records(const RunContext& context, const pipeline::Gathered& gathered, scenarios::RunCounts& counts) {
  counts.of_records = counts.of_checkpoints = true;
  counts.input_records = context.deployment.inputs.records();
  counts.unread = !context.deployment.whole.complete();
  counts.output_records = gathered.output_records;
  counts.late_records = gathered.late_records;
  counts.dead_letters = gathered.dead_letters;
  counts.late_inputs = late_inputs(gathered.late);
  for (const pipeline::LateEvidence& late : gathered.late)
    counts.late_by = std::max(counts.late_by, Duration{late.watermark_ns - late.window_end_ns + 1});
}

class JudgedBarrier final : public BarrierInstance {
 public:
  using BarrierInstance::BarrierInstance;

  /// The engine's invariants share their evidence, so complete() judges them together.
  std::vector<NamedInvariant> invariants() override { return kafka::log_invariants(log_run()); }
  std::string event_text(const Event& event) const override { return barrier::event_text(event, deployment()); }

  Bytes summarize() override { return encode_setbacks(setbacks_in(simulation().scenario(), history())); }
  void take_summary(const Bytes& fault_free) override { setbacks_ = decode_setbacks(fault_free); }
  void prepare(const scenarios::RunOptions& options) override;
  void adjust(faults::RecoveryOptions& options) const override {
    options.blocked = slot_wait_intervals(history(), deployment().plan.slots);
    options.commits_expected = true;
    options.lagging = lag_of_restarted_regions(history(), options.slack);
  }
  std::optional<scenarios::Prominence> prominence(const Event& event) const override;
  std::vector<scenarios::TimelineNote> notes() const override;
  void gauges(const Event& event, std::vector<scenarios::Gauge>& out) const override;
  void complete(const scenarios::Measurements& measured, scenarios::RunResult& result) override;

 private:
  kafka::LogRun log_run() const { return {deployment().layout, deployment().plan, history()}; }
  Evidence circumstances(const RunContext& context, const scenarios::RunResult& result, Time end);
  void judge(RunContext& context, Evidence& evidence, Time end, scenarios::RunResult& result);

  std::optional<Setbacks> setbacks_;  // of the fault-free run
  std::unique_ptr<RestoreProbe> probe_;
  std::vector<pipeline::WaiverReason> probe_waivers_;
  std::string rows_file_;
};

void JudgedBarrier::prepare(const scenarios::RunOptions& options) {
  const scenarios::Scenario& scenario = simulation().scenario();
  const uint64_t seed = simulation().seed();
  rows_file_ = options.rows_file;
  probe_ = std::make_unique<RestoreProbe>(simulation().world(), deployment(), seed, options.probe_every);
  // Where the job is expected not to come back, it may not from a checkpoint either: a disk may be lost.
  const bool sampled = scenarios::is_sampled_for_probe(scenario, seed, options);
  const bool chosen =
      options.probe_restore || (sampled && std::ranges::count(scenario.expect.violated, "convergence") == 0);
  // All disks as they would be if every machine lost power: where brokers do not sync, nobody promises anything then.
  const bool durable =
      pipeline::machines_of(scenario).replicates_as_kafka()
          ? pipeline::kafka_of(scenario).flush_interval == 0_s && pipeline::kafka_of(scenario).acks == "all" &&
                !pipeline::kafka_of(scenario).unclean_election
          : pipeline::machines_of(scenario).replicas == 1 || pipeline::engine_of(scenario).replication.fsync == "each";
  // The copy could need input that retention deletes while it starts.
  const bool input_kept =
      !pipeline::engine_of(scenario).retention.bounded() || pipeline::engine_of(scenario).retention.waits_for_job;
  if (durable && input_kept && chosen) simulation().cluster().watch(probe_.get());
  if (sampled && !chosen) probe_waivers_.push_back(pipeline::WaiverReason::kNoConvergenceExpected);
  if (chosen && !durable) probe_waivers_.push_back(pipeline::WaiverReason::kNoFsync);
  if (chosen && !input_kept) probe_waivers_.push_back(pipeline::WaiverReason::kRetentionIgnoresJob);
}

std::optional<scenarios::Prominence> JudgedBarrier::prominence(const Event& event) const {
  const auto shown_if = [](bool shown) {
    return shown ? scenarios::Prominence::kShown : scenarios::Prominence::kHidden;
  };
  switch (engine::kind_of(event)) {
    case EventKind::kCheckpointTriggered:
    case EventKind::kCheckpointCompleted:
      return event.phase == 0 ? scenarios::Prominence::kRoutine : scenarios::Prominence::kHidden;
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

std::vector<scenarios::TimelineNote> JudgedBarrier::notes() const {
  const uint32_t needed = deployment().plan.slots;
  std::vector<scenarios::TimelineNote> notes;
  for (const SlotWait& wait : slot_waits(history(), needed))
    notes.push_back(
        {wait.from, fmt::format("the job waits for slots: {} needed, {} available", wait.needed, wait.slots)});
  add_rescale_notes(plans(), notes);
  return notes;
}

void JudgedBarrier::gauges(const Event& event, std::vector<scenarios::Gauge>& out) const {
  // The first value is the task.
  if (engine::kind_of(event) == EventKind::kTaskBuffered)
    for (size_t i = 1; i < event.values.size(); ++i) out.push_back({i, event.values[i]});
  if (engine::kind_of(event) != EventKind::kQueueGrown) return;
  const auto grown = engine::read<engine::events::QueueGrown>(event);
  out.push_back({event.values.size() + static_cast<uint64_t>(grown.queue), grown.waiting});
}

Evidence JudgedBarrier::circumstances(const RunContext& context, const scenarios::RunResult& result, Time end) {
  const scenarios::Scenario& scenario = simulation().scenario();
  Evidence evidence = circumstances_of(context.deployment, *context.injector, context.history, end);
  std::ranges::copy(probe_waivers_, std::back_inserter(evidence.waivers));
  if (scenario.faults.faults.empty()) setbacks_ = setbacks_in(scenario, context.history);
  if (setbacks_) {
    evidence.setbacks = std::move(setbacks_->failures);
    std::ranges::copy(setbacks_->waivers, std::back_inserter(evidence.waivers));
  }
  evidence.convergence = convergence_of(context);
  if (!scenario.faults.faults.empty()) evidence.episodes = result.episodes;
  return evidence;
}

/// Afterwards, the functions and pointers in `evidence` are no longer valid.
void JudgedBarrier::judge(RunContext& context, Evidence& evidence, Time end, scenarios::RunResult& result) {
  const scenarios::Scenario& scenario = simulation().scenario();
  const uint64_t seed = simulation().seed();
  pipeline::Gathered gathered;
  pipeline::InputFingerprints inputs(context.deployment.whole);
  OnTimeRecords on_time(context.deployment);
  int64_t settled = 0;
  evidence.ingest = pipeline::gather_ingest(context.deployment);
  if (context.deployment.whole.complete()) {
    gathered = pipeline::gather(context.deployment);
    evidence.delivery_limit +=
        reading_time(scenario, gathered.output_records + gathered.late_records + gathered.dead_letters);
    const std::vector<CoveredInput> covered = covered_inputs(context.history);
    evidence.deliveries = gather_deliveries(context.deployment, covered, gathered.windows);
    if (context.driver->gave_up()) {
      const Time reading_since = context.driver->reading_since();
      std::ranges::copy(gather_undelivered(context.deployment, covered, gathered, reading_since),
                        std::back_inserter(evidence.deliveries));
      const RunThatGaveUp given_up{context.history, covered, job_outages(evidence), answer_limit(scenario),
                                   reading_since};
      SettledOutput owed = gather_settled(context.deployment, given_up);
      settled = owed.checkpoint;
      evidence.waivers.push_back(settled == 0 ? pipeline::WaiverReason::kNothingCommitted
                                              : pipeline::WaiverReason::kUnfinished);
      gathered.outputs = std::move(owed.outputs);
    } else {
      trace_differences_on_demand(context, seed, gathered);
    }
    evidence.readings = pipeline::gather_readings(
        context.deployment, context.driver->gave_up() ? context.driver->reading_since() : Time::never());
    evidence.controls = pipeline::gather_controls(context.deployment);
    evidence.late = gathered.late;
    if (!context.driver->gave_up()) evidence.sizes = gathered.sizes;
    evidence.name_record = gathered.name_record;
    evidence.input_fingerprint = [&](uint32_t topic, uint32_t partition, uint64_t offset) {
      return inputs.below({topic, partition}, offset);
    };
    evidence.on_time_from = [&](uint32_t topic, uint32_t partition, uint64_t offset) {
      return on_time.earliest_from({topic, partition}, offset);
    };
  } else {
    evidence.waivers.push_back(pipeline::WaiverReason::kLogUnreadable);
  }
  // A test restore would meet the exceptions of the fault-free run, which say nothing about its checkpoint.
  if (std::ranges::count(evidence.waivers, pipeline::WaiverReason::kUserCodeThrows) == 0)
    evidence.restores = probe_->judge(scenario, seed);
  const pipeline::ConsumerEvidence consumer = pipeline::measure_consumer(context.deployment, context.history, end);
  evidence.consumer = &consumer;
  result.consumer = consumer.view;
  const std::vector<Finding> of_log = std::exchange(result.findings, barrier::judge(context.history, evidence));
  result.findings.insert(result.findings.end(), of_log.begin(), of_log.end());
  const std::string promise = pipeline::guarantee_invariant(scenario);
  pipeline::forget_other_promises(pipeline::expected_output(scenario), promise, result.findings);
  if (!gathered.outputs.empty()) {
    pipeline::judge_outputs("key-order", gathered, evidence.waivers, result.findings);
    const bool kept = pipeline::judge_outputs(promise, gathered, evidence.waivers, result.findings);
    if (!context.driver->gave_up() && pipeline::claimed_guarantee(scenario) != "exactly_once")
      pipeline::judge_sink_rows(context.deployment, gathered, pipeline::finding_of(promise, result.findings));
    if (settled != 0 && !kept)
      pipeline::finding_of(promise, result.findings).summary += fmt::format(" up to checkpoint {}", settled);
    if (!kept && promise == "exactly-once") result.story = tell_record_stories(context, seed, gathered.outputs);
  }
  kafka::explain_by_log(log_run(), result.findings);
  attribute_to_settings({scenario, seed, context, evidence, gathered, settled}, result.findings);
  count_records(context, gathered, result.counts);
  std::ranges::move(gathered.caveats, std::back_inserter(result.caveats));
}

void JudgedBarrier::complete(const scenarios::Measurements& measured, scenarios::RunResult& result) {
  const scenarios::Scenario& scenario = simulation().scenario();
  RunContext context(simulation(), deployment().copy);
  Evidence evidence = circumstances(context, result, measured.end);
  judge(context, evidence, measured.end, result);
  result.takeovers = find_takeovers(context.history.outline(), evidence, context.deployment.node_names,
                                    pipeline::engine_of(scenario).consensus.election_timeout);
  const std::vector<std::string> caveats =
      find_caveats(scenario, {context.deployment.plan, context.deployment.node_names, context.history, result.ledger});
  result.caveats.insert(result.caveats.begin(), caveats.begin(), caveats.end());
  std::ranges::move(kafka::log_caveats(log_run()), std::back_inserter(result.caveats));
  if (pipeline::engine_of(scenario).replication.unclean_election)
    name_unclean_losses(context.history, evidence.topology->topic_names, result.ledger);
  add_rescale_caveats(context.history, context.deployment, measured.end, result.details);
  describe_rescales(plans(), context.deployment, measured.end, result.details);
  describe_region_restarts(context.history, context.deployment, result.details);
  const faults::History& outline = context.history.outline();
  const auto tasks = static_cast<uint32_t>(context.deployment.plan.tasks.size());
  result.progress = sample_progress(context, measured.progress, measured.baseline, measured.end);
  result.chronicle.checkpoints = checkpoint_table(outline, tasks, measured.end);
  result.chronicle.topology = topology_of_run(outline, context.deployment);
  result.encounters = find_encounters(outline, result.ledger, tasks);
  count_events(outline, pipeline::engine_of(scenario), result.counts);
  if (!rows_file_.empty()) result.trouble = pipeline::write_rows(context.deployment, rows_file_);
}

}  // namespace

std::unique_ptr<BarrierInstance> deploy_barrier_job(scenarios::Simulation& simulation, const Roster& roster,
                                                    const faults::History& history) {
  return std::make_unique<JudgedBarrier>(simulation, roster, history);
}

}  // namespace wavetank::barrier
