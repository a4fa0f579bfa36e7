// One run of Storm: its processes, milestones and stages, and the judging of its output.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/ranges.h"
#include "engine/common/adapter/run/pipeline_run.h"
#include "engine/common/adapter/scale/scale.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/adapter/verdict/output_counts.h"
#include "engine/common/adapter/workload/partitioning.h"
#include "engine/common/model/checksums.h"
#include "engine/storm/adapter/caveats.h"
#include "engine/storm/adapter/invariants.h"
#include "engine/storm/adapter/system.h"
#include "engine/storm/adapter/verdict.h"
#include "engine/storm/model/events.h"
#include "harness/run/named_invariants.h"
#include "harness/run/spontaneous_failures.h"

namespace wavetank::storm {
namespace {

/// Partial and repeated results cannot be compared with one expected output, so each input record is tallied.
class TallyModel final : public adapter::OutputModel {
 public:
  TallyModel(const OutputFacts& facts, const StormConfig& config, adapter::OutputTotals totals, std::set<uint64_t> late)
      : facts_(facts), config_(config), totals_(std::move(totals)), late_(std::move(late)) {}

  Finding judge(oracle::Guarantee promised) const override { return judge_guarantee(facts_, config_, promised); }
  const adapter::OutputTotals& totals() const override { return totals_; }
  adapter::AbsentRows absent_rows(bool /*may_lack*/) const override {
    adapter::AbsentRows absent{.all_late = true};
    for (const uint64_t fingerprint : late_) absent.late.push_back({.fingerprint = fingerprint});
    for (const auto& [sink, tally] : facts_.sinks)
      for (const auto& [fingerprint, loss] : tally.lost)
        (loss == Loss::kLate ? absent.late : absent.missing).push_back({.fingerprint = fingerprint});
    return absent;
  }

 private:
  const OutputFacts& facts_;
  const StormConfig& config_;
  adapter::OutputTotals totals_;
  std::set<uint64_t> late_;  // fingerprints
};

Duration time_to_notice_fault(const StormConfig& config) {
  return config.message_timeout * 2 + config.nimbus.task_timeout + config.nimbus.monitor_interval +
         config.worker.refresh_interval + config.worker.startup;
}

class StormEngine final : public adapter::StreamEngine {
 public:
  StormEngine(adapter::PipelineContext& context, const StormConfig& config)
      : StreamEngine(context), failures_(context.simulation, time_to_notice_fault(config)) {
    setup_.config = config;
    setup_.timers = engine::TimerPhases(context.simulation.seed());
    setup_.engine = adapter::engine_of(scenario());
    setup_.job = adapter::with_added_partitions(scenario(), deployment().job);
    setup_.input_topics = adapter::input_topics(scenario());
    setup_.nimbuses = roster().nodes_of("coordinator");
    setup_.supervisors = roster().nodes_of("worker");
    setup_.store = roster().nodes_of("store").at(0);
    setup_.topology = make_topology(setup_.job, config, static_cast<uint32_t>(setup_.supervisors.size()));
    deployment().layout.internal_topics.push_back({setup_.topology.offsets_topic, "spout-offsets"});
    setup_.layout = deployment().layout;
    setup_.log = &log_;
    workers_.resize(setup_.topology.workers);
    facts_.name_record = [this](uint64_t fingerprint) { return adapter::name_record(deployment(), fingerprint); };
    for (const adapter::SourceInput& input : deployment().inputs.sources)
      if (adapter::workload_of(scenario(), input.source).bounded) bounded_.push_back(&input);
    facts_.name_key = adapter::key_names(deployment());
  }

  std::string event_text(const Event& event) const override {
    const auto task = [&] { return setup_.topology.task_name(static_cast<uint32_t>(event.values[0])); };
    if (kSpoutTimedOut.matches(event)) return fmt::format("{} tuples of {} time out", event.values[1], task());
    if (kSpoutOpened.matches(event)) return fmt::format("{} starts from its committed offsets", task());
    if (kStateRolledBack.matches(event)) return fmt::format("{} rolls back {} tuples", task(), event.values[1]);
    if (!kWorkerReassigned.matches(event)) return {};
    return fmt::format("Nimbus assigns worker {} to {}", event.values[0], roster().nodes.at(event.values[2]).name);
  }

  void describe(Details& details) const override {
    const int64_t weight = adapter::scaled_weight(scenario());
    details.counters.insert(details.counters.end(), {{"tuples emitted", emitted_ * weight},
                                                     {kTimedOutCounter, timed_out_ * weight},
                                                     {"tuples replayed", replayed_ * weight},
                                                     {"late tuples", late_ * weight},
                                                     {"worker reassignments", reassignments_}});
    if (!setup_.config.acking) return;
    details.series = {{"replayed tuples", "tuples", replays_}};
    for (Details::Point& point : details.series.front().points) point.value *= weight;
  }

 private:
  /// The newest generation of a worker.
  struct WorkerState {
    int64_t generation = 1;
    NodeId node = kNoNode;  ///< kNoNode: it has not started
    uint32_t incarnation = 0;
  };

  std::unique_ptr<Actor> boot(const NodePlace& node) override {
    const bool first = booted_.insert(node.id).second;
    return engine::behind_checksums(node.role == "coordinator" ? make_nimbus(setup_)
                                    : node.role == "worker"    ? make_supervisor(setup_, first)
                                                               : make_state_store());
  }

  void translate(const Event& event, std::vector<Milestone>& out) override {
    const auto subject = static_cast<uint32_t>(event.values[0]);
    if (kSpoutProgress.matches(event)) {
      const engine::PartitionId id{setup_.topology.of(subject).topic, static_cast<uint32_t>(event.values[1])};
      if (is_newest(subject, event)) out.push_back({Milestone::kRead, adapter::input_unit(id), 0, event.values[2]});
    }
    if (kBoltWritten.matches(event)) out.push_back({Milestone::kCommitted});
    if (kWorkerTimedOut.matches(event)) out.push_back({Milestone::kSuspected});
    if (kWorkerReassigned.matches(event)) reassigned(subject, event, out);
    if (kWorkerStarted.matches(event)) started(subject, event, out);
    if (kExecutorFinished.matches(event) && is_newest(subject, event)) finished_.insert(subject);
    if (!bounded_.empty() && bounded_source_sent()) end_of_input_.seal();
    if (kSpoutEmitted.matches(event)) count_emission(event);
    if (kSpoutTimedOut.matches(event)) timed_out_ += event.values[1];
    if (kSpoutTimedOut.matches(event)) last_timeout_ = event.at;
    if (kSpoutAckedLate.matches(event)) last_late_ack_ = event.at;
    if (kSpoutTimedOut.matches(event)) failures_.add(event.at, {event_text(event), timeout_cause()});
    if (kWorkerTimedOut.matches(event))
      failures_.add(event.at,
                    {"Nimbus missed a worker's heartbeats",
                     {"storm.nimbus.task_timeout", "Heartbeats took too long. Raise storm.nimbus.task_timeout."}});
    if (kTuplesLate.matches(event)) late_ += event.values[1];
    met_.observe(event, setup_.topology);
  }

  void advance(Stage stage) override {
    if (stage == Stage::kDrain) end_of_input_.seal();
  }

  /// The clients seal a bounded source as soon as they have sent it, also while faults are active.
  bool bounded_source_sent() const {
    return ranges::any_of(bounded_, [&](const adapter::SourceInput* input) {
      for (uint32_t partition = 0; partition < input->workload.partitions(); ++partition) {
        const auto progress = deployment().ingest.find({input->topic, partition});
        if (progress == deployment().ingest.end() || progress->second.sent < input->workload.count(partition))
          return false;
      }
      return true;
    });
  }

  bool is_newest(uint32_t task, const Event& event) const {
    return workers_[setup_.topology.worker_of(task)].node == event.node;
  }

  bool runs(const WorkerState& worker) const {
    return worker.node != kNoNode && cluster().state(worker.node) != NodeState::kDown &&
           cluster().incarnation(worker.node) == worker.incarnation;
  }

  void reassigned(uint32_t worker, const Event& event, std::vector<Milestone>& out) {
    if (event.values[1] <= workers_[worker].generation) return;
    ++reassignments_;
    facts_.overlap |= runs(workers_[worker]);
    workers_[worker] = {event.values[1]};
    for (uint32_t task = worker + 1; task <= setup_.topology.tasks(); task += setup_.topology.workers)
      out.push_back({Milestone::kDetected, task, static_cast<uint32_t>(event.values[1])});
  }

  void started(uint32_t worker, const Event& event, std::vector<Milestone>& out) {
    const bool restarted = event.values[1] > 1 || event.values[2] > 1;
    if (restarted) end_of_input_.repeat();
    if (event.values[1] < workers_[worker].generation) {
      facts_.overlap = true;
      return;
    }
    workers_[worker] = {event.values[1], event.node, static_cast<uint32_t>(event.values[2])};
    if (restarted)
      met_.worker_restarts(event.at, ranges::all_of(workers_, [&](const auto& each) { return runs(each); }));
    for (uint32_t task = worker + 1; task <= setup_.topology.tasks(); task += setup_.topology.workers) {
      finished_.erase(task);
      out.push_back({Milestone::kAssigned, task, static_cast<uint32_t>(event.values[1])});
      out.push_back({Milestone::kServing, task, static_cast<uint32_t>(event.values[1])});
    }
  }

  void count_emission(const Event& event) {
    emitted_ += event.values[3];
    if (event.values[4] != 0) {
      replayed_ += event.values[3];
      end_of_input_.repeat();
    }
    if (replays_.empty() || event.at >= replays_.back().at + std::max(1_s, (event.at - Time{}) / 100))
      replays_.push_back({event.at, 0});
    replays_.back().value = replayed_;
  }

  Duration reaction_time() const override { return time_to_notice_fault(setup_.config); }

  std::string missing(Stage stage) override {
    for (size_t worker = 0; worker < workers_.size(); ++worker)
      if (!runs(workers_[worker])) return fmt::format("Storm's worker {} is not running", worker);
    if (stage != Stage::kDrain) return {};
    for (const ComponentKind kind : {ComponentKind::kSpout, ComponentKind::kSink})
      for (uint32_t task = 1; task <= setup_.topology.tasks(); ++task)
        if (setup_.topology.of(task).kind == kind && !finished_.contains(task))
          return fmt::format("{} still has tuples to process", setup_.topology.task_name(task));
    return {};
  }

  std::vector<NamedInvariant> invariants(const adapter::ReadBack& /*run*/) override {
    std::vector<NamedInvariant> all = protocol_invariants(setup_);
    all.push_back(failures_.invariant());
    all.push_back(
        harness::final_invariant(kValidResults, [this](const Availability&) { return judge_validity(facts_); }));
    return all;
  }

  std::vector<Service> services() const override {
    const NimbusConfig& nimbus = setup_.config.nimbus;
    const Duration replay = setup_.config.message_timeout * 2;
    std::vector<Service> all{
        {.name = "nimbus",
         .nodes = setup_.nimbuses,
         .needs = static_cast<uint32_t>(setup_.nimbuses.size() / 2 + 1),
         .failover = nimbus.session_timeout},
        {.name = "workers",
         .nodes = setup_.supervisors,
         .failover = nimbus.task_timeout + nimbus.monitor_interval + setup_.config.worker.refresh_interval,
         .recovery = setup_.config.worker.startup,
         .retry = replay}};
    if (setup_.config.state.durable()) all.push_back({.name = "store", .nodes = {setup_.store}, .retry = replay});
    return all;
  }

  /// Calls `use(partition, run)` for everything that was read back from a spout's or a sink's topic.
  template <class Use>
  void for_each_run(const Component& component, Use use) const {
    for (uint32_t partition = 0; partition < component.partitions; ++partition)
      for (const adapter::ReadRun& run : deployment().whole.partitions.at({component.topic, partition}).runs)
        use(partition, run);
  }

  void tally_sink(const Derivation& derivation, uint32_t sink, adapter::OutputTotals& totals) {
    const Component& component = setup_.topology.components[sink];
    std::vector<CommittedRows> committed;
    uint64_t late_output = 0;
    for_each_run(component, [&](uint32_t /*partition*/, const adapter::ReadRun& run) {
      committed.push_back({run.run.lane, run.span()});
      (run.run.lane == engine::Lane::kResults ? totals.output_records : late_output) += run.run.count;
      facts_.rows += run.run.count;
    });
    Tally sum = tally(derivation, setup_.topology, sink, committed);
    facts_.invalid.insert(facts_.invalid.end(), sum.invalid.begin(), sum.invalid.end());
    // Without a late tuple stream, late records are in no output, but `expect.late` must count them.
    // With one, it must not count the replayed copies of records that a window has.
    const auto as_late = [](const auto& lost) { return lost.second == Loss::kLate; };
    const uint64_t dropped = sum.dropped + static_cast<uint64_t>(ranges::count_if(sum.lost, as_late));
    totals.late_records += sum.late_rows + dropped;
    for (adapter::SizeEvidence& size : totals.sizes)
      if (size.kind == adapter::SizeEvidence::Kind::kLate && (size.sink == component.name || size.sink.empty()))
        size.count = size.count - late_output + sum.late_rows + dropped;
    facts_.sinks.emplace_back(component.name, std::move(sum));
  }

  std::unique_ptr<adapter::OutputModel> output_model(const adapter::ReadBack& read_back) override {
    if (!read_back.finished) return nullptr;
    std::vector<oracle::InputPartition> input;
    for (const Component& spout : setup_.topology.components)
      if (spout.kind == ComponentKind::kSpout)
        for_each_run(spout, [&](uint32_t partition, const adapter::ReadRun& run) {
          input.push_back({spout.name, partition, run.span()});
          facts_.records += run.run.count;
        });
    const Derivation derivation = derive(setup_.job, setup_.topology, input, log_, end_of_input_);
    met_.bounds_matter = adapter::expects_results(scenario()) && bounds_change_results(derivation, setup_.topology);
    facts_.invalid = derivation.invalid;
    adapter::OutputTotals totals;
    totals.sizes = adapter::expected_sizes(deployment());
    for (const uint32_t vertex : setup_.topology.order)
      if (setup_.topology.components[vertex].kind == ComponentKind::kSink) tally_sink(derivation, vertex, totals);
    std::set<uint64_t> late;
    for (const auto& [sink, sum] : facts_.sinks) late.insert(sum.late.begin(), sum.late.end());
    totals.late_inputs = late.size();
    return std::make_unique<TallyModel>(facts_, setup_.config, std::move(totals), std::move(late));
  }

  /// Why tuples time out if no fault holds them up.
  Cause timeout_cause() const {
    const bool windows = ranges::count(setup_.topology.components, ComponentKind::kWindow, &Component::kind) != 0;
    if (setup_.config.max_spout_pending == 0)
      return {"storm.message_timeout",
              "A replay storm: tuple trees complete after their timeout, and their replays lengthen the queues. "
              "Raise storm.message_timeout, or set storm.max_spout_pending."};
    if (windows)
      return {"storm.max_spout_pending",
              "A window acknowledges tuples only when later ones arrive, and the spouts may not emit these. Raise "
              "storm.max_spout_pending above the records of two windows."};
    return {"storm.max_spout_pending",
            "A replay storm: tuples time out in the queues, and their replays lengthen the queues. Lower "
            "storm.max_spout_pending to the tuples that the topology completes well within storm.message_timeout."};
  }

  /// Also names the setting if the run ended while timeouts alone kept the topology from finishing.
  adapter::JobCourse course(const adapter::ReadBack& run) const override {
    adapter::JobCourse job = StreamEngine::course(run);
    job.reopens_windows = true;
    return job;
  }

  std::optional<adapter::LossExposure> loss_exposure() const override {
    return exposure_to_loss(setup_.config, setup_.topology);
  }

  std::optional<Cause> explain(const Finding& violation) const override {
    if (std::optional<Cause> cause = failures_.explain(violation)) return cause;
    const auto recent = [&](std::optional<Time> at) {
      return at && cluster().now() - *at <= setup_.config.message_timeout * 2 + 15_s;
    };
    if (violation.invariant != "convergence" || !recent(last_timeout_)) return {};
    const bool windows = ranges::count(setup_.topology.components, ComponentKind::kWindow, &Component::kind) != 0;
    if (!recent(last_late_ack_) && (!windows || setup_.config.max_spout_pending == 0)) return {};
    return timeout_cause();
  }

  void report(const adapter::ReadBack& run, std::span<const Finding> findings, harness::RunReport& out) override {
    out.counts.reread_records = std::max<uint64_t>(emitted_, input_records()) - input_records();
    add_caveats({setup_, scenario(), met_, context().history.node_marks(), out.ledger, cluster().now(), run.finished},
                out.details);
    if (out.counts.unread) return;
    const Finding& guarantee = *ranges::find(findings, adapter::guarantee_invariant(scenario()), &Finding::invariant);
    const uint64_t weight = adapter::scaled_weight(scenario());
    out.details.counters.push_back({"records lost", static_cast<int64_t>(guarantee.lost * weight)});
    out.details.counters.push_back({"records duplicated", static_cast<int64_t>(guarantee.doubled * weight)});
    for (const auto& [sink, sum] : facts_.sinks)
      if (sum.diverted != 0)
        out.add_caveat(
            {.id = "diverted-to-late-output",
             .text = fmt::format(
                 "The window results in {} lack {} records that were on time in their partition. They reached the bolt "
                 "behind its watermark, as replayed tuples do, and are only in the late output.",
                 sink, sum.diverted * weight)});
  }

  harness::SpontaneousFailures failures_;
  Setup setup_;
  TupleLog log_;
  EndOfInput end_of_input_{log_};
  Exposure met_;
  OutputFacts facts_;
  std::set<NodeId> booted_;
  std::vector<WorkerState> workers_;
  std::vector<const adapter::SourceInput*> bounded_;
  std::set<uint32_t> finished_;  // tasks
  std::vector<Details::Point> replays_;
  std::optional<Time> last_timeout_;
  std::optional<Time> last_late_ack_;
  int64_t emitted_ = 0;
  int64_t replayed_ = 0;
  int64_t timed_out_ = 0;
  int64_t late_ = 0;
  int64_t reassignments_ = 0;
};

}  // namespace

std::unique_ptr<Instance> make_instance(Run& run, const StormConfig& config) {
  return adapter::deploy_pipeline<StormEngine>(run, config);
}

}  // namespace wavetank::storm
