// One run of Kafka Streams on the shared log.

#include <fmt/format.h>

#include <algorithm>

#include "engine/kafka/protocol/events.h"
#include "engine/kafka/protocol/request.h"
#include "engine/kafka_streams/events.h"
#include "engine/kafka_streams/process.h"
#include "scenarios/run/spontaneous_failures.h"
#include "systems/kafka/coordinators/invariants.h"
#include "systems/kafka_streams/caveats.h"
#include "systems/kafka_streams/duplicates.h"
#include "systems/kafka_streams/group_history.h"
#include "systems/kafka_streams/invariants.h"
#include "systems/kafka_streams/output_model.h"
#include "systems/kafka_streams/partition_output.h"
#include "systems/kafka_streams/stream_time.h"
#include "systems/kafka_streams/system.h"
#include "systems/pipeline/checks/gathering.h"
#include "systems/pipeline/run/pipeline_run.h"

namespace wavetank::kafka_streams {
namespace {

/// Also adds the internal topics to the deployment's layout.
Application deploy_application(pipeline::Deployment& deployment, const StreamsConfig& config,
                               engine::RunWitness& witness) {
  const auto first_topic = static_cast<uint32_t>(deployment.plan.topics.size());
  Topology topology = make_topology(deployment.job, config, first_topic);
  engine::Layout& layout = deployment.layout;
  layout.internal_topics = topology.internal_topics;
  kafka::add_coordinator_topics(layout, first_topic + static_cast<uint32_t>(layout.internal_topics.size()),
                                static_cast<uint32_t>(layout.brokers.size()));
  const engine::EngineConfig& shared = pipeline::engine_of(*deployment.scenario);
  return {config, std::move(topology), layout, shared.costs, shared.weight, &witness};
}

/// For each input partition, the largest event time among its first records.
std::function<int64_t(Time)> newest_event_times(const pipeline::Deployment& deployment) {
  return [&deployment, largest = std::vector<std::vector<int64_t>>()](Time at) mutable {
    int64_t newest_ns = INT64_MIN / 2;
    size_t log = 0;
    for (const pipeline::SourceInput& source : deployment.inputs.sources)
      for (uint32_t p = 0; p < source.workload.partitions(); ++p, ++log) {
        if (log == largest.size()) {
          std::vector<int64_t>& times = largest.emplace_back(1, INT64_MIN / 2);
          for (const pipeline::ReadRun& read : deployment.whole.partitions.at({source.topic, p}).runs)
            for (const Record& record : read.span()) times.push_back(std::max(times.back(), record.time_ns));
        }
        const size_t arrived = std::min<size_t>(source.workload.arrived_by(p, at), largest[log].size() - 1);
        newest_ns = std::max(newest_ns, largest[log][arrived]);
      }
    return newest_ns;
  };
}

class KafkaStreamsEngine final : public pipeline::StreamEngine {
 public:
  KafkaStreamsEngine(pipeline::PipelineContext& context, const StreamsConfig& config)
      : StreamEngine(context),

        application_(deploy_application(deployment(), config, witness())),
        history_(application_, &pipeline::input_unit, cluster()),
        failures_(context.simulation, config.session_timeout + config.max_poll_interval + config.transaction_timeout) {}

  void advance(Stage stage) override {
    if (stage == Stage::kDrain) input_ended_ = std::min(input_ended_, cluster().now());
  }

  void describe(Details& details) const override {
    history_.describe(details);
    describe_partition_output(deployment(), details);
  }

  std::string event_text(const Event& event) const override {
    const auto [first, second, third, fourth, fifth] = event.values;
    const auto task = [&, id = static_cast<TaskId>(first)] {
      return fmt::format("task {} ({})", application_.topology.name_of(id), roster().tasks.at(id).back());
    };
    if (kRebalanced.matches(event))
      return fmt::format("thread {} has {} active and {} standby tasks in generation {}", first, fourth, fifth, second);
    if (kTasksLost.matches(event))
      return fmt::format(
          "thread {} lost {} tasks: {}", first, second,
          third == 0 ? "it is no longer in the group" : to_string(static_cast<kafka::KafkaError>(third)));
    if (kTaskRestoring.matches(event)) return fmt::format("{} restores from offset {} to {}", task(), second, third);
    if (kTaskRestored.matches(event)) return fmt::format("{} restored {} records", task(), second);
    if (kTaskRunning.matches(event)) return fmt::format("{} runs from offset {}", task(), second);
    if (kStoreWiped.matches(event)) return fmt::format("the stores of {} were wiped", task());
    return {};
  }

 private:
  std::unique_ptr<Actor> boot(const NodePlace& node) override {
    if (node.role == "preloader") return make_preloader(application_, history_.preloaded());
    return make_instance(application_, node.index + 1, history_.preloaded());
  }

  void translate(const Event& event, std::vector<Milestone>& out) override {
    history_.follow(event, out);
    note_failure(event);
  }

  void note_failure(const Event& event) {
    const auto slow_poll = [] {
      return Cause{"streams.max_poll_records",
                   "A thread needed longer than streams.max_poll_interval for the records of one poll, and was removed "
                   "from the group. The next owner gets the same backlog, which can cause a rebalance storm. Lower "
                   "streams.max_poll_records, or raise streams.max_poll_interval."};
    };
    if (kafka::kTransactionTimedOut.matches(event))
      failures_.add(event.at, {"a transaction timed out",
                               {"streams.transaction_timeout",
                                "A transaction stayed open for longer than streams.transaction_timeout. Raise it, or "
                                "lower streams.commit_interval."}});
    else if (kafka::kMemberExpired.matches(event) && Duration{event.values[3]} >= application_.config.session_timeout)
      failures_.add(event.at, {"a member's session expired",
                               {"streams.session_timeout",
                                "Heartbeats took longer than streams.session_timeout to arrive. Raise it."}});
    else if (kTasksLost.matches(event) && event.values[1] != 0)
      failures_.add(event.at, {fmt::format("{}: {}", roster().nodes[event.node].name, event_text(event)), slow_poll()});
  }

  std::string missing(Stage stage) override {
    if (stage == Stage::kDrain) return history_.not_finished();
    if (std::string reason = history_.not_running(); !reason.empty()) return reason;
    read_.follow(context().history);
    if (const auto read = static_cast<uint64_t>(read_.total()); read < input_records())
      return fmt::format("the tasks have processed {} of {} records", read, input_records());
    return {};
  }

  std::vector<NamedInvariant> invariants(const pipeline::ReadBack& /*run*/) override {
    std::vector<NamedInvariant> all = task_invariants();
    all.push_back(failures_.invariant());
    std::ranges::move(kafka::coordinator_invariants(application_.layout, application_.config.transaction_timeout),
                      std::back_inserter(all));
    return all;
  }

  std::vector<NamedInvariant> task_invariants() {
    if (!deployment().whole.complete()) return make_invariants(application_, std::nullopt);
    LogEvidence evidence{{}, newest_event_times(deployment()), input_ended_, history_.not_finished().empty()};
    evidence.unjustified_watermarks = unjustified_watermarks(
        application_.topology, witness().surviving(application_.config.exactly_once() ? 0 : UINT64_MAX));
    for (const auto& [partition, read] : deployment().whole.partitions)
      for (const pipeline::ReadRun& rows : read.runs)
        if (!deployment().plan.topics.at(partition.topic).input)
          evidence.output_rows[{rows.run.producer, rows.run.transaction & UINT32_MAX}] += rows.run.count;
    return make_invariants(application_, std::move(evidence));
  }

  std::unique_ptr<pipeline::OutputModel> output_model(const pipeline::ReadBack& run) override {
    if (!run.finished) return nullptr;
    return make_output_model(deployment(), application_, witness(), history_.restarts() != 0);
  }

  void report(const pipeline::ReadBack& /*run*/, std::span<const Finding> /*findings*/,
              scenarios::RunReport& out) override {
    out.counts.restarts = history_.restarts();
    if (out.counts.late_records != 0)
      out.caveats.emplace_back(
          "Kafka Streams dropped records as late. After a repartition topic, stream time follows the fastest upstream "
          "task, so a backlog misses its windows: that of a recovery, and that of the first rebalance, also without "
          "faults. Raise streams.grace above the recovery time; kafka.initial_rebalance_delay: 0s shortens the first "
          "rebalance. An input topic that is partitioned by key needs no repartition topic, but is not simulated.");
    add_caveats(application_, history_, roster().nodes_of("worker").size(), out.details);
  }

  std::optional<Cause> explain(const Finding& violation) const override {
    if (std::optional<Cause> cause = failures_.explain(violation)) return cause;
    if (application_.config.exactly_once()) return {};
    if (violation.invariant == "exactly-once" && history_.restarts() != 0)
      return Cause{"streams.processing_guarantee",
                   "Under at_least_once a task's new owner repeats everything since the last commit. Set "
                   "streams.processing_guarantee to exactly_once_v2."};
    if (violation.invariant == "at-least-once" && history_.zombie_wrote())
      return Cause{"streams.processing_guarantee",
                   "A thread that had lost its task overwrote the changelog with older state, which a later owner "
                   "restored. Only streams.processing_guarantee: exactly_once_v2 fences such writes."};
    return {};
  }

  faults::ProgressCurve read_;
  Application application_;
  GroupHistory history_;
  scenarios::SpontaneousFailures failures_;
  Time input_ended_ = Time::never();
};

}  // namespace

std::unique_ptr<Instance> make_run(Run& run, const StreamsConfig& config) {
  return pipeline::deploy_pipeline<KafkaStreamsEngine>(run, config);
}

}  // namespace wavetank::kafka_streams
