// The second worlds of a restore probe.
#include "engine/flink/adapter/verdict/restore_probe.h"

#include <algorithm>

#include "base/ranges.h"
#include "engine/common/adapter/invariants/invariants.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/adapter/verdict/gathering.h"
#include "engine/common/adapter/verdict/ingest_evidence.h"
#include "engine/common/model/events/events.h"
#include "engine/flink/adapter/spec/external_limits.h"
#include "engine/flink/adapter/world/run_context.h"
#include "engine/flink/model/store/catalogue.h"
#include "engine/flink/model/store/stored_objects.h"

namespace wavetank::flink {
namespace {

constexpr int64_t kNeedsNone = -1;

/// Without the attempts that began after the first `traces`, whose numbers a copy of the world uses again.
engine::ArrivalLog arrivals_until(engine::ArrivalLog log, size_t traces, size_t replays) {
  log.resize(traces);
  while (log.replays.size() > replays) log.replays.pop_back();
  return log;
}

/// Runs a world that starts from `disks` to its end, and judges what it has come to from the checkpoint that is to be
/// `restored`, given what that and the newest cover. `ingest` and `archive` are what clients had done by then.
RestoreEvidence try_out(const harness::Scenario& scenario, const adapter::Deployment& original, uint64_t seed,
                        std::shared_ptr<const harness::DiskImages> disks, const adapter::IngestLog& ingest,
                        const adapter::ClientLog& archive, engine::ArrivalLog arrivals,
                        const CoveredTransactions& restored, const CoveredTransactions& newest) {
  RestoreEvidence evidence;
  // The newer output that is written again is taken out below.
  harness::Scenario doubling = scenario;
  adapter::engine_of(doubling).checkpoint.may_double = true;
  // The engine reaches an older checkpoint by rolling back to it.
  adapter::engine_of(doubling).checkpoint.rollback = true;
  // Whatever the scenario asks of its own run, a restore duplicates what the job's sinks and checkpoints allow.
  if (adapter::claimed_guarantee(scenario) != oracle::Guarantee::kExactlyOnce)
    adapter::expected_output(doubling).guarantee = GuaranteeSetting::kAuto;
  // A test restore is like a submission from the checkpoint, which needs no high availability.
  adapter::pipeline_of(doubling).flink_high_availability = "enabled";
  // The copy's coordinator first waits until the lease of the original one has expired.
  doubling.expect.converge_within += table_read_time(scenario) + adapter::engine_of(scenario).failover.lease;
  RunContext context(doubling, seed, {.disks = std::move(disks)}, original);
  context.deployment.ingest = ingest;
  context.deployment.archive = archive;
  context.deployment.arrivals = std::move(arrivals);
  context.driver->skip_convergence();
  context.driver->run(true);
  for (size_t i = 0; i < context.history.size(); ++i) {
    const Event& event = context.history[i];
    const engine::EventKind kind = engine::kind_of(event);
    if (kind != engine::EventKind::kJobDeploying && kind != engine::EventKind::kJobFinished) continue;
    evidence.restored = kind == engine::EventKind::kJobFinished ? kNeedsNone : engine::checkpoint_of(event);
    break;
  }
  // A transaction can also expire while the copy starts.
  for (size_t i = 0; i < context.history.size(); ++i)
    evidence.aborted |= engine::kind_of(context.history[i]) == engine::EventKind::kCommitSkipped;
  evidence.trouble = context.driver->convergence().missing;
  if (context.driver->act() != harness::RunDriver::Act::kDone) {
    if (evidence.trouble.empty()) evidence.trouble = "the reason is unknown";
    return evidence;
  }
  // A job that was over does not write again what would be taken out.
  if (evidence.restored == kNeedsNone) return evidence;
  take_out_newer_output(context.deployment, context.history, restored, newest);
  adapter::Gathered gathered = adapter::gather(context.deployment);
  evidence.findings.push_back(adapter::judge_alone(adapter::check_ingest(adapter::gather_ingest(context.deployment))));
  for (const auto& [sink, output] : gathered.outputs)
    evidence.findings.push_back(adapter::judge_alone(adapter::check_guarantee(output)));
  return evidence;
}

}  // namespace

RestoreProbe::RestoreProbe(harness::SimulatedWorld& world, const adapter::Deployment& deployment, uint64_t seed,
                           bool every_moment)
    : world_(world),
      deployment_(deployment),
      random_(Random(seed).child("restore-probe")),
      every_moment_(every_moment) {}

void RestoreProbe::observe(const Event& event) {
  if (std::ranges::binary_search(deployment_.foreign_nodes, event.node)) return;
  transactions_.observe(event);
  Kind kind = kCompleted;
  switch (engine::kind_of(event)) {
    case engine::EventKind::kCheckpointSubsumed:
    case engine::EventKind::kCheckpointUnreadable:
    case engine::EventKind::kCheckpointRolledBack:
      std::erase(retained_, engine::checkpoint_of(event));
      return;
    case engine::EventKind::kJobTakenOver:
    case engine::EventKind::kJobDeploying:
      // Whoever led before may have died, or slept, before it said that this one is complete.
      if (const int64_t newest = engine::checkpoint_of(event); newest > (retained_.empty() ? 0 : retained_.back()))
        retained_.push_back(newest);
      return;
    case engine::EventKind::kJobFinished:
      retained_.clear();
      return;
    case engine::EventKind::kCheckpointCompleted:
      if (event.phase != 0) return;
      retained_.push_back(engine::checkpoint_of(event));
      break;
    case engine::EventKind::kCheckpointTriggered:
      kind = kTriggered;
      break;
    case engine::EventKind::kStoreHolds:
      kind = kStoreChanged;
      break;
    case engine::EventKind::kSinkCommitted:
      kind = kCommitted;
      break;
    default:
      return;
  }
  if (retained_.empty()) return;
  ++seen_[kind];
  // The nth of them replaces the one chosen so far with probability 1/n.
  if (!every_moment_ && random_.below(seen_[kind]) != 0) return;
  if (!every_moment_) moments_[kind].clear();
  moments_[kind].push_back({event.at, retained_, world_.copy_disks(), deployment_.ingest, deployment_.archive,
                            deployment_.arrivals.size(), deployment_.arrivals.replays.size()});
}

std::vector<RestoreProbe::Moment> RestoreProbe::chosen_moments() const {
  std::vector<Moment> chosen;
  for (const std::vector<Moment>& moments : moments_) chosen.insert(chosen.end(), moments.begin(), moments.end());
  if (every_moment_ || chosen.empty()) {
    ranges::stable_sort(chosen, {}, &Moment::at);
    return chosen;
  }
  Random random = random_.child("kind");
  return {chosen[random.below(chosen.size())]};
}

std::shared_ptr<const harness::DiskImages> RestoreProbe::disks_for(const Moment& moment, int64_t checkpoint) const {
  std::shared_ptr<const harness::DiskImages> disks = moment.disks;
  const auto& nodes = world_.cluster().nodes();
  for (NodeId node = 0; node < nodes.size(); ++node) {
    if (nodes[node].role != "store") continue;
    disks = disks->without(node, [&](std::string_view file) {
      const auto of = static_cast<int64_t>(engine::flink::checkpoint_of_manifest(engine::flink::object_in_file(file)));
      return of > checkpoint;
    });
  }
  return disks;
}

bool RestoreProbe::aborted_before(const Moment& moment, int64_t checkpoint,
                                  const std::map<int64_t, uint64_t>& producers) const {
  for (const auto& [task, producer] : producers)
    for (const TransactionHistory::Range& range :
         transactions_.chain_of(checkpoint, task).value_or(std::vector<TransactionHistory::Range>{}))
      for (uint64_t number = range.first; number <= range.last; ++number)
        if (transactions_.aborted(producer, number) <= moment.at) return true;
  return false;
}

std::vector<RestoreEvidence> RestoreProbe::judge(const harness::Scenario& scenario, uint64_t seed) const {
  std::vector<RestoreEvidence> all;
  const size_t most = std::max<size_t>(adapter::engine_of(scenario).checkpoint.retained, 1);
  const std::map<int64_t, uint64_t> producers = sink_producers(adapter::job_of(scenario), deployment_.plan);
  for (const Moment& moment : chosen_moments())
    // As a checkpoint completes there may be one too many, which a coordinator that starts anew does not count any
    // more.
    for (size_t i = moment.retained.size() - std::min(most, moment.retained.size()); i < moment.retained.size(); ++i) {
      const int64_t checkpoint = moment.retained[i];
      RestoreEvidence evidence;
      if (aborted_before(moment, checkpoint, producers))
        evidence.aborted = true;
      else
        evidence = try_out(scenario, deployment_, seed, disks_for(moment, checkpoint), moment.ingest, moment.archive,
                           arrivals_until(deployment_.arrivals, moment.arrival_traces, moment.replay_traces),
                           transactions_.covered_by(checkpoint), transactions_.covered_by(moment.retained.back()));
      evidence.checkpoint = checkpoint;
      if (evidence.restored == kNeedsNone) evidence.restored = checkpoint;
      evidence.at = moment.at;
      all.push_back(std::move(evidence));
    }
  return all;
}

}  // namespace wavetank::flink
