// Giving each invariant of the barrier engine its inputs.
#include "engine/flink/adapter/run/job_checks.h"

#include <fmt/format.h>

#include "base/ranges.h"
#include "engine/common/adapter/invariants/invariants.h"
#include "engine/common/adapter/verdict/output_findings.h"
#include "engine/common/adapter/verdict/readings.h"
#include "engine/common/model/kafka_config.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/oracle/rows/row_difference.h"
#include "engine/flink/adapter/caveats/discovery_caveat.h"
#include "engine/flink/adapter/invariants/invariants.h"
#include "engine/flink/adapter/report/record_story.h"
#include "engine/flink/adapter/verdict/circumstances.h"
#include "engine/flink/adapter/verdict/declared_services.h"
#include "engine/flink/adapter/verdict/deliveries.h"
#include "engine/flink/adapter/verdict/deploy_savepoints.h"
#include "engine/flink/adapter/verdict/on_time_records.h"
#include "engine/flink/adapter/verdict/result_inputs.h"
#include "engine/flink/adapter/verdict/settled_output.h"
#include "engine/kafka/adapter/replication/log.h"
#include "harness/run/named_invariants.h"
#include "harness/run/probe_sample.h"

namespace wavetank::flink {

RunContext& JobChecks::run_context() {
  return run_context_ ? *run_context_ : run_context_.emplace(context_.simulation, context_.deployment.copy);
}

void JobChecks::prepare(const harness::RunOptions& options) {
  const harness::Scenario& scenario = context_.simulation.scenario();
  const uint64_t seed = context_.simulation.seed();
  probe_ = std::make_unique<RestoreProbe>(context_.simulation.world(), context_.deployment, seed, options.probe_every);
  // Where the job is expected not to come back, it may not from a checkpoint either: a disk may be lost.
  // The test restore of a large job would cost more than its run.
  const bool sampled =
      adapter::pipeline_of(scenario).scale != "auto" && harness::is_sampled_for_probe(scenario, seed, options);
  const bool chosen = options.probe_restore || (sampled && ranges::count(scenario.expect.violated, "convergence") == 0);
  // All disks as they would be if every machine lost power: where brokers do not sync, nobody promises anything then.
  const bool durable =
      adapter::machines_of(scenario).replicates_as_kafka()
          ? adapter::kafka_of(scenario).flush_interval == 0_s && adapter::kafka_of(scenario).acks == "all" &&
                !adapter::kafka_of(scenario).unclean_election
          : adapter::machines_of(scenario).replicas == 1 || adapter::engine_of(scenario).replication.fsync == "each";
  // The copy could need input that retention deletes while it starts.
  const bool input_kept =
      !adapter::engine_of(scenario).retention.bounded() || adapter::engine_of(scenario).retention.waits_for_job;
  if (durable && input_kept && chosen) context_.simulation.cluster().watch(probe_.get());
  if (sampled && !chosen) probe_waivers_.push_back(adapter::WaiverReason::kNoConvergenceExpected);
  if (chosen && !durable) probe_waivers_.push_back(adapter::WaiverReason::kNoFsync);
  if (chosen && !input_kept) probe_waivers_.push_back(adapter::WaiverReason::kRetentionIgnoresJob);
}

std::unique_ptr<adapter::OutputModel> JobChecks::output_model(const adapter::ReadBack& run) {
  adapter::Deployment& deployment = context_.deployment;
  *gathered_ = adapter::gather(deployment);
  const std::vector<CoveredInput> covered = covered_inputs(context_.history);
  deliveries_ = gather_deliveries(deployment, covered, gathered_->windows);
  adapter::OutputScope scope;
  if (run.finished) {
    trace_differences_on_demand(run_context(), context_.simulation.seed(), *gathered_);
  } else {
    std::ranges::copy(gather_undelivered(deployment, covered, *gathered_, run.reading_since),
                      std::back_inserter(deliveries_));
    SettledOutput owed =
        gather_settled(deployment, {context_.history, covered, uptime_of(run.availability, service::kJob).outages(),
                                    answer_limit(scenario()), run.reading_since});
    settled_ = owed.checkpoint;
    gathered_->outputs = std::move(owed.outputs);
    scope.waivers = {settled_ == 0 ? adapter::WaiverReason::kNothingCommitted : adapter::WaiverReason::kUnfinished};
    if (settled_ != 0) scope.text = fmt::format(" up to checkpoint {}", settled_);
  }
  return adapter::reference_model(deployment, gathered_, adapter::ReplayedRows::kOfFailedAttempts, std::move(scope));
}

DeliveryInputs JobChecks::delivery_inputs() const {
  const adapter::OutputTotals& totals = gathered_->totals;
  return {deliveries_, delivery_limit(scenario()) +
                           reading_time(scenario(), totals.output_records + totals.late_records + totals.dead_letters)};
}

UndisturbedInputs JobChecks::undisturbed_inputs() const {
  return {.setbacks = setbacks_ ? std::optional(setbacks_->failures) : std::nullopt,
          .calm = scenario().expect.recovery_time.calm,
          .checkpoint_timeout = adapter::engine_of(scenario()).checkpoint.timeout,
          .heartbeats = heartbeat_limits(scenario())};
}

std::vector<NamedInvariant> JobChecks::invariants(const adapter::ReadBack& run) {
  topology_ = topology_of(context_.deployment);
  topology_.plans = plans_of(context_.deployment, context_.history);
  if (scenario().faults.faults.empty()) setbacks_ = setbacks_in(scenario(), context_.history);
  adapter::WaiverReasons waivers = run.waivers;
  std::ranges::copy(probe_waivers_, std::back_inserter(waivers));
  if (setbacks_) std::ranges::copy(setbacks_->waivers, std::back_inserter(waivers));

  std::vector<NamedInvariant> all;
  add_log_invariants(run, waivers, all);
  add_protocol_invariants(run, waivers, all);
  const std::vector<faults::LedgerEntry>& ledger = context_.simulation.injector()->ledger();
  if (requests_savepoint(ledger))
    all.push_back(harness::final_invariant(kDeploySavepoint, [this, &ledger](const Availability&) {
      return judge_deploy_savepoints(ledger, context_.history, adapter::engine_of(scenario()).checkpoint.timeout);
    }));
  // A test restore would meet the exceptions of the fault-free run, which say nothing about its checkpoint.
  const bool throws = ranges::count(waivers, adapter::WaiverReason::kUserCodeThrows) != 0;
  all.push_back(check_restorable(
      throws ? std::vector<RestoreEvidence>() : probe_->judge(scenario(), context_.simulation.seed()), waivers));
  return all;
}

/// Those that read the final log.
void JobChecks::add_log_invariants(const adapter::ReadBack& run, const adapter::WaiverReasons& waivers,
                                   std::vector<NamedInvariant>& all) const {
  const adapter::Deployment& deployment = context_.deployment;
  const engine::EngineConfig& config = adapter::engine_of(scenario());
  std::vector<adapter::ControlEvidence> controls;
  InputLog input;
  OnTimeFrom on_time_from;
  if (run.log_read) {
    controls = adapter::gather_controls(deployment);
    input.name_record = gathered_->name_record;
    input.input_fingerprint = [sums = adapter::InputFingerprints(deployment.whole)](uint32_t topic, uint32_t partition,
                                                                                    uint64_t offset) mutable {
      return sums.below({topic, partition}, offset);
    };
    on_time_from = [records = OnTimeRecords(deployment)](uint32_t topic, uint32_t partition, uint64_t offset) mutable {
      return records.earliest_from({topic, partition}, offset);
    };
  }
  const harness::InvariantDescription order = adapter::key_order_description();
  all.push_back(harness::final_invariant({order.name, order.sentence}, [this, order, waivers](const Availability&) {
    return adapter::judge_sinks(order, adapter::check_key_order, gathered_->outputs, waivers);
  }));
  all.push_back(check_transaction_outcome(controls, waivers));
  constexpr Duration kLongerThanAnyRun = 3600_s * 24 * 3650;
  const bool keeps_commits =
      ranges::any_of(adapter::job_of(context_.simulation.scenario()).vertices, engine::keeps_pending_commits);
  all.push_back(
      check_transactions_ended({controls, context_.simulation.driver().convergence(),
                                keeps_commits ? kLongerThanAnyRun : config.transaction_timeout, worker_silence(config)},
                               waivers));
  all.push_back(check_fencing(std::move(controls), waivers));
  all.push_back(check_watermark(topology_, std::move(on_time_from), waivers));
  all.push_back(check_delivery(delivery_inputs(), waivers));
  all.push_back(adapter::check_late_verdicts(gathered_->late, gathered_->name_record, waivers));
  all.push_back(check_consistent_cut(topology_, std::move(input), waivers));
}

/// Those that read only events.
void JobChecks::add_protocol_invariants(const adapter::ReadBack& run, const adapter::WaiverReasons& waivers,
                                        std::vector<NamedInvariant>& all) const {
  const adapter::Deployment& deployment = context_.deployment;
  const engine::EngineConfig& config = adapter::engine_of(scenario());
  const CheckpointPace pace = pace_of(config);
  const HeartbeatLimits heartbeats = heartbeat_limits(scenario());
  const Damage damage = damage_of(deployment.layout, *context_.simulation.injector());
  all.push_back(check_commit_after_checkpoint());
  all.push_back(check_checkpoint_liveness({pace, retries_without_faults(scenario()), longest_discovery(scenario())}));
  all.push_back(check_undisturbed(undisturbed_inputs(), waivers));
  all.push_back(check_newest_checkpoint({pace.rollback, damage.stores_sound}));
  all.push_back(check_bounded_buffers(buffers_of(scenario())));
  all.push_back(check_credit_conservation(topology_, config.channel.credits));
  all.push_back(check_channel_progress(topology_, {channel_limits_of(deployment), pace, heartbeats.lossy}));
  all.push_back(check_worker_lives(heartbeats));
  all.push_back(check_replicated_log(replication_of(scenario(), damage)));
  all.push_back(check_older_attempts(worker_silence(config)));
  all.push_back(check_worker_slots(topology_));
  all.push_back(check_prompt_restart({deployment.plan.slots, restart_limit(scenario())}));
  all.push_back(check_rescaling(topology_.plans.get()));
  all.push_back(check_held_channels(longest_work(deployment)));
  all.push_back(check_stored_objects(topology_, {adapter::machines_of(scenario()).stores, damage.stores_sound, pace,
                                                 heartbeats.lossy ? delivery_inputs().delivery_limit : 0_s}));
  all.push_back(check_retention(topology_, retention_of(scenario()), run.availability, waivers));
}

std::vector<harness::ToldLine> JobChecks::record_stories(std::span<const Finding> findings) {
  const auto finding =
      ranges::find(findings, oracle::invariant_of(oracle::Guarantee::kExactlyOnce), &Finding::invariant);
  const auto differs = [](const auto& sink) { return !oracle::compare_rows(sink.second).empty(); };
  if (finding == findings.end() || finding->verdict != Verdict::kViolated ||
      ranges::none_of(gathered_->outputs, differs))
    return {};
  return tell_record_stories(run_context(), context_.simulation.seed(), gathered_->outputs);
}

Causes JobChecks::find_causes(const adapter::ReadBack& run, std::span<const Finding> findings) {
  const kafka::LogRun log{context_.deployment.layout, context_.deployment.plan, context_.history};
  std::vector<std::string> open;
  for (const Finding& finding : findings)
    if (finding.verdict == Verdict::kViolated && finding.setting.empty() && !kafka::explain_by_log(log, finding))
      open.push_back(finding.invariant);
  if (open.empty()) return {};
  return attribute_to_settings({scenario(), context_.simulation.seed(), run_context(), run.availability, *gathered_,
                                settled_, delivery_inputs(), undisturbed_inputs()},
                               std::move(open));
}

}  // namespace wavetank::flink
