// Kafka Streams' settings, roles, refusals and search hints.
#include "engine/kafka_streams/adapter/system.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/ranges.h"
#include "engine/common/adapter/advice/startup_caveat.h"
#include "engine/common/adapter/run/stream_system.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/adapter/spec/tunable.h"
#include "engine/common/adapter/workload/partitioning.h"
#include "engine/common/model/operators/log_source.h"
#include "engine/kafka/adapter/coordinators/invariants.h"
#include "engine/kafka/adapter/replication/caveats.h"
#include "engine/kafka/model/protocol/events.h"
#include "engine/kafka_streams/adapter/caveats.h"
#include "engine/kafka_streams/adapter/invariants.h"
#include "engine/kafka_streams/adapter/obsolete_records.h"
#include "engine/kafka_streams/adapter/scale.h"
#include "engine/kafka_streams/model/events.h"
#include "engine/kafka_streams/model/topology.h"
#include "harness/reader/reading.h"
#include "harness/run/spontaneous_failures.h"
#include "wavetank/rare_state.h"

namespace wavetank::kafka_streams {
namespace {

constexpr uint32_t kMaxThreads = 256;
constexpr uint64_t kMaxPreloadBytes = uint64_t{1} << 27;
constexpr ByteSize kMaxEntrySize{256 * 1024};
constexpr ByteSize kMaxCacheSize{uint64_t{1} << 40};

constexpr std::string_view kExample =
    R"(summary: An instance is killed; the others restore its tasks and no result is lost or duplicated.
cluster:
  workers: {count: 3}
job:
  sources:
    events: {partitions: 4}
  operators:
    per_key: {from: events, running_aggregate: {aggregate: sum}}
  sinks:
    totals: {from: per_key}
workload: {rate: 200/s, keys: {count: 100}, duration: 45s}
streams:
  processing_guarantee: exactly_once_v2
  commit_interval: 1s
  session_timeout: 10s
faults:
  # `phase: any` tries different moments of the commit cycle, beginning with the worst.
  - {at: 12s, phase: any, crash: worker-2}
expect:
  late: 0    # a window may drop no record as late
)";

class KafkaStreamsSystem final : public adapter::StreamSystem, public adapter::TunableSystem {
 public:
  std::vector<Section> sections() override {
    std::vector<Section> all = StreamSystem::sections();
    all.push_back({"streams", &streams_options(), &config_, "Settings of Kafka Streams."});
    return all;
  }

  void add_roles(Roster& roster) const override {
    roster.add(worker_role());
    if (config_.preload.entries != 0) roster.add({.name = "preloader", .client = true, .observer = true});
    if (pipeline.job.vertices.empty()) return;
    const Topology topology = make_topology(pipeline.job, config_, 0);
    roster.tasks.resize(topology.tasks + 1);
    for (TaskId task = 1; task <= topology.tasks; ++task) roster.tasks[task] = topology.names_of(task);
  }

  std::string refusal(const engine::VertexSpec& vertex) const override {
    return refusal_of(vertex, config_).value_or("");
  }

  std::vector<SettingProblem> validate() const override {
    std::vector<SettingProblem> problems = duration_problems();
    const bool scaled = pipeline.scale == "auto";
    if (config_.threads == 0 || config_.threads > kMaxThreads)
      problems.push_back({"streams.threads", fmt::format("must be 1 to {}", kMaxThreads)});
    if (config_.max_poll_records == 0) problems.push_back({"streams.max_poll_records", "must be at least 1"});
    if (config_.cache_size > kMaxCacheSize) problems.push_back({"streams.cache_size", "must be at most 1TiB"});
    if (config_.changelog_age < 0_s) problems.push_back({"streams.changelog_age", "must not be negative"});
    if (config_.max_warmups == 0) problems.push_back({"streams.max_warmups", "must be at least 1"});
    if (config_.preload.entry_size > kMaxEntrySize)
      problems.push_back({"streams.preload.entry_size", "must be at most " + format_option(kMaxEntrySize)});
    else if (config_.preload.entries * std::max<uint64_t>(config_.preload.entry_size.bytes, 40) >
             kMaxPreloadBytes * (scaled ? 1024 : 1))
      problems.push_back({"streams.preload.entries",
                          fmt::format("the store of one task would exceed {}", scaled ? "128GiB" : "128MiB"),
                          scaled ? "use more partitions" : "set `scale: auto`"});
    if (config_.costs.restore > CpuTime::of(1_s)) problems.push_back({"streams.costs.restore", "must be at most 1s"});
    if (!machines.replicates_as_kafka())
      problems.push_back({"cluster.brokers.replication", "Kafka Streams needs Kafka's brokers", "use `kafka`"});
    return problems;
  }

  std::vector<SettingProblem> advice() const override {
    std::vector<SettingProblem> problems;
    if (config_.standbys >= machines.workers.count)
      problems.push_back({"streams.standbys",
                          "an instance holds at most one copy of a task, so some standbys never run",
                          "use fewer standbys than cluster.workers.count"});
    const Topology topology = make_topology(pipeline.job, config_, 0);
    for (const Subtopology& subtopology : topology.subtopologies)
      for (const OperatorNode& node : subtopology.operators)
        if (const engine::VertexSpec& vertex = topology.job.vertices[node.vertex];
            node.kind != OperatorNode::kStateless && vertex.parallelism > subtopology.tasks)
          problems.push_back(
              {fmt::format("job.operators.{}.parallelism", vertex.name),
               fmt::format("its input is partitioned by key, so Kafka Streams runs it in {} tasks", subtopology.tasks),
               "give the source more partitions"});
    if (config_.static_membership && config_.leave_on_close)
      problems.push_back({"streams.leave_on_close", "a static member does not leave its group when it closes"});
    return problems;
  }

  std::vector<harness::IgnoredKey> ignored_keys(const harness::Scenario& scenario) const override {
    std::vector<harness::IgnoredKey> keys = StreamSystem::ignored_keys(scenario);
    if (guarantee() != oracle::Guarantee::kExactlyOnce)
      keys.push_back(
          {"job.sinks.*.mode", "without streams.processing_guarantee: exactly_once_v2", "", "transactional"});
    if (!adapter::starts_warm(scenario))
      keys.push_back({"streams.changelog_age", "with a cold start", "the changelogs begin empty"});
    return keys;
  }

  SearchHints hints() const override {
    return {.timeout = config_.session_timeout,
            .excluded_faults = {"replace", "corrupt_disk", "misread_disk", "second_instance"},
            .expendable = expendable_workers()};
  }

  oracle::Guarantee guarantee() const override {
    return config_.exactly_once() ? oracle::Guarantee::kExactlyOnce : oracle::Guarantee::kAtLeastOnce;
  }
  std::optional<faults::Cycle> cycle() const override {
    return faults::Cycle{"commit", commit_interval(), kCommit.name, kCommit.name, kCommit.name, kDone, true};
  }
  Duration commit_interval() const override { return config_.effective_commit_interval(); }
  std::string_view commit_interval_key() const override { return "streams.commit_interval"; }
  std::vector<RareState> engine_rare_states() const override {
    return {
        {.name = "closed-while-restoring",
         .sentence = "A task is closed before it has restored its stores.",
         .on = {"streams.task-closed"},
         .after = {"streams.task-restoring"},
         .until = {"streams.task-running"},
         .per = "task"},
        {.name = "tasks-lost-during-commit",
         .sentence = "A thread loses its tasks in the middle of a commit.",
         .on = {"streams.tasks-lost"},
         .after = {"streams.commit begun"},
         .until = {"streams.commit done", "streams.instance-started"},
         .per = "node"},
        {.name = "coordinator-moves-before-markers",
         .sentence = "A coordinator loads its log while a decided transaction lacks markers.",
         .on = {"coordinator.loaded"},
         .after = {"transaction.decided"},
         .until = {"transaction.completed"},
         .per = "producer"},
        {.name = "restore-after-compaction",
         .sentence = "A task restores after a log was compacted.",
         .on = {"streams.task-restoring"},
         .after = {"log.compacted"}},
    };
  }
  std::unique_ptr<Instance> deploy(Run& run) const override { return make_run(run, config_); }

  adapter::ScaleRules scale_rules() const override { return scale_rules_of(*this, config_); }
  double busy_share(const harness::Scenario& scenario, std::span<const double> rates) const override {
    return busy_share_of(scenario, config_, rates);
  }
  /// The default time to converge must allow for full restores.
  void fit_engine_costs(harness::Reading& reading, std::span<const std::string> /*overrides*/,
                        const Reread& /*reread*/) const override {
    harness::Scenario& scenario = reading.scenario();
    if (adapter::starts_warm(scenario) && reading.find("expect.converge_within") == nullptr)
      scenario.expect.converge_within += 1_s * (time_for_obsolete_records(scenario, config_) / 1_s);
  }
  /// Each seed starts at another phase of the commits and heartbeats.
  void apply_scale(harness::Scenario& scenario, uint64_t seed) override {
    if (scenario.warm_up == 0_s) return;
    fill_stream_joins(scenario, config_);
    const auto cycle = static_cast<uint64_t>(std::max(commit_interval(), config_.heartbeat_interval).ns);
    scenario.warm_up = scenario.warm_up - Duration{static_cast<int64_t>(Random(seed).child("warm-up").below(cycle))};
  }

  std::vector<std::string> tuning_parameters() const override {
    const bool stateful =
        config_.preload.entries != 0 || ranges::any_of(pipeline.job.vertices, [](const engine::VertexSpec& vertex) {
          return engine::type_of_vertex(vertex).keyed;
        });
    std::vector<std::string> parameters = {
        config_.exactly_once() ? "streams.commit_interval=100ms,1s,5s" : "streams.commit_interval=1s,5s,30s",
        "streams.session_timeout=10s,20s,45s"};
    if (stateful && machines.workers.count > 1) parameters.emplace_back("streams.standbys=0,1");
    return parameters;
  }
  std::string unmeasured_costs() const override {
    return "The costs of a commit were never measured on Kafka Streams: the CPU time of flushing its caches and "
           "stores, "
           "and the load of its transactions on the brokers. Short intervals may cost more than shown.";
  }
  engine::HeartbeatConfig failure_detection() const override {
    return {.interval = config_.heartbeat_interval, .timeout = config_.session_timeout};
  }

 private:
  std::vector<SettingProblem> duration_problems() const {
    std::vector<SettingProblem> problems;
    adapter::require_duration(problems, "streams.commit_interval", commit_interval(), 1_ms);
    adapter::require_duration(problems, "streams.session_timeout", config_.session_timeout, 100_ms);
    adapter::require_duration(problems, "streams.heartbeat_interval", config_.heartbeat_interval, 10_ms);
    adapter::require_duration(problems, "streams.max_poll_interval", config_.max_poll_interval, 100_ms);
    adapter::require_duration(problems, "streams.transaction_timeout", config_.transaction_timeout, 10_ms);
    adapter::require_duration(problems, "streams.probing_interval", config_.probing_interval, 60_s);
    adapter::require_duration(problems, "streams.task_timeout", config_.task_timeout, 0_s);
    adapter::require_duration(problems, "streams.linger", config_.linger, 0_s);
    adapter::require_duration(problems, "streams.grace", config_.grace, 0_s);
    adapter::require_duration(problems, "streams.startup.process", config_.startup.process, 0_s);
    adapter::require_duration(problems, "streams.startup.first_tasks", config_.startup.first_tasks, 0_s);
    if (config_.session_timeout <= config_.heartbeat_interval)
      problems.push_back({"streams.session_timeout", "must be longer than streams.heartbeat_interval, which is " +
                                                         to_string(config_.heartbeat_interval)});
    if (config_.exactly_once() && config_.transaction_timeout < commit_interval())
      problems.push_back({"streams.commit_interval",
                          "Kafka Streams refuses a commit interval above streams.transaction_timeout, which is " +
                              to_string(config_.transaction_timeout)});
    return problems;
  }

  StreamsConfig config_;
};

}  // namespace

SystemKind kafka_streams_kind() {
  std::vector<EventType> events = streams_events();
  std::ranges::copy(kafka::coordinator_events(), std::back_inserter(events));
  std::vector<MessageName> messages = streams_messages();
  std::ranges::copy(kafka::coordinator_messages(), std::back_inserter(messages));
  SystemKind kind = system_kind<KafkaStreamsSystem>("kafka-streams", std::move(events), std::move(messages));
  kind.summary = "Kafka Streams: a consumer group of instances whose stores are backed by changelogs.";
  kind.differences = kafka::log_difference_names();
  kind.differences.insert(kind.differences.end(),
                          {adapter::kKafkaTimeoutLimits, adapter::kRocksDbDiskError, kChangelogWeight,
                           kFinalResultInFlight, kUncommittedStore, kReopenedUpdates, kSharedJoins, kCopartitioning,
                           kStaleEndOffset, adapter::kAddedPartitions, adapter::kProcessStartup});
  kind.invariants = invariant_names();
  kind.invariants.push_back(harness::SpontaneousFailures::kInvariant);
  std::ranges::copy(kafka::coordinator_invariant_names(), std::back_inserter(kind.invariants));
  kind.traits = &system_traits();
  kind.example = kExample;
  adapter::add_shared_vocabulary(kind);
  return kind;
}

}  // namespace wavetank::kafka_streams
