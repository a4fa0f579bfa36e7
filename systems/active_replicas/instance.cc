// Deploying the roles, and judging a run.
#include "systems/active_replicas/instance.h"

#include <algorithm>
#include <map>
#include <set>

#include "engine/active_replicas/arrival_merger.h"
#include "engine/active_replicas/events.h"
#include "engine/active_replicas/roles.h"
#include "engine/checksums.h"
#include "scenarios/result.h"
#include "systems/active_replicas/invariants.h"
#include "systems/active_replicas/job_tracker.h"
#include "systems/barrier/evidence/invariant.h"
#include "systems/pipeline/checks/gathering.h"
#include "systems/pipeline/run/instance.h"

namespace wavetank::active_replicas {
namespace {

class ReplicasInstance final : public pipeline::StreamInstance {
 public:
  ReplicasInstance(Run& run, const ReplicasConfig& config)
      : StreamInstance(run),
        cluster_run_(run),
        arrivals_(deployment().arrivals),
        job_(make_job(config)),
        facts_(make_facts()),
        tracker_(facts_, &pipeline::partition_unit),
        copies_(facts_) {}

  void describe(Details& details) const override { tracker_.describe(cluster_run_.cluster().now(), details); }
  std::string event_text(const Event& event) const override { return tracker_.text_of(event); }

 private:
  Job make_job(const ReplicasConfig& config) {
    engine::Layout& layout = deployment().layout;
    const auto order_topic = static_cast<uint32_t>(deployment().plan.topics.size());
    layout.internal_topics.push_back({order_topic, "order-log"});
    const engine::EngineConfig& shared = pipeline::engine_of(scenario());
    Job job{.spec = deployment().job,
            .plan = deployment().plan,
            .replicas = config,
            .costs = shared.costs,
            .weight = shared.weight,
            .request = shared.request,
            .layout = layout,
            .coordinators = roster().nodes_of("coordinator"),
            .order_log = {order_topic, 0},
            .arrivals = &arrivals_};
    std::map<std::string, uint32_t> zones;
    for (const NodeId node : roster().nodes_of("worker")) {
      const uint32_t zone = zones.try_emplace(roster().nodes[node].zone, zones.size()).first->second;
      job.workers.push_back({node, zone, pipeline::machines_of(scenario()).workers.slots});
    }
    return job;
  }

  JobFacts make_facts() const {
    JobFacts facts{&job_, deployment().node_names, deployment().task_names(), job_.layout.brokers};
    facts.log_nodes.insert(facts.log_nodes.end(), job_.layout.controllers.begin(), job_.layout.controllers.end());
    return facts;
  }

  std::unique_ptr<Actor> boot_engine(const NodePlace& node) override {
    return engine::behind_checksums(node.role == "worker" ? make_worker(job_) : make_coordinator(job_));
  }

  void follow(const Event& event, std::vector<Milestone>& out) override {
    tracker_.follow(event, out);
    copies_.observe(event);
  }

  /// A run goes on until the lost copies are rebuilt, but the invariant decides whether they had to be.
  std::string missing(Stage stage) override {
    if (stage == Stage::kDrain) return tracker_.unwritten();
    Cluster& cluster = cluster_run_.cluster();
    converging_since_ = std::min(converging_since_, cluster.now());
    if (std::string unprocessed = tracker_.unprocessed(input_records()); !unprocessed.empty()) return unprocessed;
    const auto running = [&](NodeId node) { return cluster.state(node) == NodeState::kUp; };
    if (std::string restoring = copies_.restoring(running); !restoring.empty()) return restoring;
    const Duration patience = std::min(repair_time(job_.replicas), scenario().expect.converge_within / 2);
    return cluster.now() <= converging_since_ + patience ? copies_.shortfall(running) : "";
  }

  std::vector<NamedInvariant> engine_invariants() override {
    std::vector<NamedInvariant> all;
    all.push_back(copies_agree(facts_));
    all.push_back(failure_masked(facts_));
    all.push_back(redundancy_restored(facts_));
    return all;
  }

  /// Late records and arrival orders are recorded as in a barrier job that never restarts.
  pipeline::Gathered gather_output(scenarios::RunCounts& counts) override {
    pipeline::Gathered gathered = pipeline::gather(deployment());
    for (auto& [sink, output] : gathered.outputs) output.rewrites = false;
    counts.output_records = gathered.output_records;
    counts.late_records = gathered.late_records;
    std::set<uint64_t> refused;
    for (const pipeline::LateEvidence& late : gathered.late) {
      if (late.of_input) refused.insert(late.fingerprint);
      counts.late_by = std::max(counts.late_by, Duration{late.watermark_ns - late.window_end_ns + 1});
    }
    counts.late_inputs = refused.size();
    return gathered;
  }

  void annotate(const pipeline::Gathered* gathered, scenarios::RunResult& result) override {
    result.counts.reread_records = tracker_.replayed_records();
    barrier::Evidence evidence;
    if (gathered != nullptr) {
      evidence.late = gathered->late;
      evidence.name_record = gathered->name_record;
    }
    result.findings.push_back(barrier::judge(*barrier::find_invariant("late-verdicts"), faults::History(), evidence));
  }

  Run& cluster_run_;
  ArrivalMerger arrivals_;
  Job job_;
  JobFacts facts_;
  JobTracker tracker_;
  CopyTable copies_;
  Time converging_since_ = Time::never();
};

}  // namespace

std::unique_ptr<Instance> make_instance(Run& run, const ReplicasConfig& config) {
  return std::make_unique<ReplicasInstance>(run, config);
}

}  // namespace wavetank::active_replicas
