// A plain consumer's settings, roles, refusals and search hints.
#include "engine/kafka_consumer/adapter/system.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "engine/common/adapter/run/stream_system.h"
#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/scale/scale.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/common/model/operators/registry.h"
#include "engine/kafka/adapter/coordinators/invariants.h"
#include "engine/kafka/adapter/replication/caveats.h"
#include "engine/kafka/model/protocol/events.h"
#include "engine/kafka/model/protocol/group_heartbeat.h"
#include "engine/kafka_consumer/adapter/caveats.h"
#include "engine/kafka_consumer/adapter/ownership.h"
#include "engine/kafka_consumer/model/events.h"
#include "harness/reader/reading.h"
#include "harness/run/spontaneous_failures.h"
#include "wavetank/rare_state.h"

namespace wavetank::kafka_consumer {
namespace {

constexpr std::string_view kStarter =
    R"(summary: A consumer is killed; the others take over its partitions and no record is lost.
cluster:
  workers: {count: 3}
job:
  sources:
    orders: {partitions: 6}
  operators:
    handle: {from: orders, map: {cost: 2ms}}
  sinks:
    shipments: {from: handle}
workload: {rate: 50/s, keys: {count: 100}, duration: 45s}
consumer:
  commit: auto  # or before_processing, after_processing, transaction
  max_poll_records: 500
  session_timeout: 10s
faults:
  # `phase: any` tries different moments of the commit cycle, beginning with the worst.
  - {at: 12s, phase: any, crash: worker-2}
expect:
  at_least_once: true  # exactly_once also rejects duplicates
)";

/// How many members of the busiest worker have a partition. If some stay idle, their random ids decide which, so this
/// is the geometric mean of an even spread and a full worker.
double active_members(uint32_t members, uint32_t partitions, uint32_t workers) {
  const double even = std::min(members, (partitions - 1) / workers + 1);
  const double full = std::min(members, partitions);
  double mean = full;
  for (int step = 0; step < 8; ++step) mean = (mean + even * full / mean) / 2;  // a square root without libm
  return mean;
}

/// From its table of properties. A request's timeout is socket.timeout.ms, or less if the records expire sooner.
void use_librdkafka_defaults(ConsumerConfig& config, engine::KafkaConfig& kafka, Duration delivery_timeout) {
  config.max_poll_records = 1;
  config.idempotence = false;
  config.isolation_level = "read_committed";
  kafka.request_timeout = std::clamp(delivery_timeout, 1_ms, 60_s);
  kafka.delivery_timeout = 300_s;
  kafka.reconnect_backoff = 100_ms;
  kafka.reconnect_backoff_max = 10_s;
  kafka.connection_setup_timeout = 30_s;
}

class KafkaConsumerSystem final : public adapter::StreamSystem {
 public:
  std::vector<Section> sections() override {
    std::vector<Section> all = StreamSystem::sections();
    all.push_back({"consumer", &consumer_options(), &config_, "Settings of an application with a Kafka consumer."});
    return all;
  }

  bool read(harness::Reading& reading) override {
    if (const harness::Node* const client = reading.find("consumer.client");
        client != nullptr && client->text == "librdkafka") {
      Duration delivery_timeout = 300_s;
      // A malformed value is reported with the other keys.
      if (const harness::Node* const given = reading.find("kafka.delivery_timeout"))
        std::ignore = parse_option(given->text, delivery_timeout);
      use_librdkafka_defaults(config_, kafka, delivery_timeout);
    }
    return StreamSystem::read(reading);
  }
  void adjust_defaults(harness::Scenario& defaults) const override {
    StreamSystem::adjust_defaults(defaults);
    auto& system = dynamic_cast<KafkaConsumerSystem&>(*defaults.system.get());
    if (config_.librdkafka()) use_librdkafka_defaults(system.config_, system.kafka, kafka.delivery_timeout);
  }

  /// The units are the initial partitions of the sources, from 1.
  void add_roles(Roster& roster) const override {
    roster.add(worker_role());
    if (pipeline.job.vertices.empty()) return;
    roster.tasks.resize(1);
    for (const engine::TopicPlan& topic : engine::make_plan(pipeline.job).topics)
      for (uint32_t partition = 0; topic.input && partition < topic.partitions; ++partition)
        roster.tasks.push_back({fmt::format("{}/{}", topic.vertex, partition)});
  }

  std::string refusal(const engine::VertexSpec& vertex) const override {
    if (engine::type_of_vertex(vertex).keyed)
      return fmt::format("a plain consumer has no state for the operator `{}`; use system: kafka-streams", vertex.type);
    if (engine::is_fallible(vertex) && !engine::is_lookup(vertex)) return {};
    return StreamSystem::refusal(vertex);
  }

  adapter::ScaleRules scale_rules() const override {
    adapter::ScaleRules rules = StreamSystem::scale_rules();
    rules.largest_weight = config_.await_each_record ? 1 : std::max(config_.max_poll_records / 10, 1U);
    rules.weight_limit = config_.await_each_record ? "consumer.await_each_record" : "consumer.max_poll_records";
    return rules;
  }

  /// Each member has one thread, which runs the whole job for its partitions.
  double busy_share(const harness::Scenario& scenario, std::span<const double> rates) const override {
    double cores = 0;
    for (size_t i = 0; i < rates.size(); ++i)
      if (const engine::VertexSpec& vertex = pipeline.job.vertices[i]; vertex.kind != engine::VertexKind::kSink) {
        const CpuTime own = engine::own_cost(vertex);
        cores += rates[i] * static_cast<double>((own.ps != 0 ? own : engine.costs.per_record).ps) / 1e12;
      }
    uint32_t partitions = 1;
    for (const adapter::SourceShape& source : adapter::source_shapes(scenario))
      partitions = std::max(partitions, source.partitions);
    const uint32_t threads = std::max(config_.concurrency, 1U);
    const uint32_t most = (partitions - 1) / (machines.workers.count * threads) + 1;
    const double sharing =
        std::max(1.0, active_members(threads, partitions, machines.workers.count) / machines.workers.cores);
    return cores * most / partitions * sharing * 1000 / adapter::slowest_speed_permille(machines.workers);
  }

  std::vector<SettingProblem> validate() const override {
    std::vector<SettingProblem> problems = duration_problems();
    if (config_.max_poll_records == 0) problems.push_back({"consumer.max_poll_records", "must be at least 1"});
    if (config_.concurrency < 1 || config_.concurrency > 256)
      problems.push_back({"consumer.concurrency", "must be from 1 to 256"});
    if (config_.await_each_record && !config_.await_sends)
      problems.push_back(
          {"consumer.await_each_record", "contradicts consumer.await_sends: false", "remove one of them"});
    if (config_.await_each_record && engine.weight.record > 1)
      problems.push_back({"consumer.await_each_record",
                          "a simulated record cannot stand for several that are awaited one by one",
                          "remove engine.weight.record"});
    if (!machines.replicates_as_kafka())
      problems.push_back({"cluster.brokers.replication", "a consumer group needs Kafka's brokers", "use `kafka`"});
    if (config_.commit_mode() != CommitMode::kTransaction) return problems;
    if (config_.handoff_queue != 0)
      problems.push_back({"consumer.handoff_queue", "a transaction cannot cover records that another thread processes",
                          "use 0, or another consumer.commit"});
    if (config_.commit_on_revoke)
      problems.push_back({"consumer.commit_on_revoke", "with consumer.commit: transaction, only transactions commit",
                          "remove consumer.commit_on_revoke"});
    for (const std::string& sink : sinks_in_mode(engine::SinkMode::kPlain))
      problems.push_back({fmt::format("job.sinks.{}.mode", sink),
                          "with consumer.commit: transaction, the producer writes every topic in transactions",
                          "remove `mode`"});
    return problems;
  }

  std::vector<SettingProblem> advice() const override {
    std::vector<SettingProblem> problems;
    if (!config_.classic() && config_.assignment_strategy != ConsumerConfig{}.assignment_strategy)
      problems.push_back({"consumer.partition_assignment_strategy",
                          "has no effect with consumer.group_protocol: consumer, and Kafka's client rejects it"});
    if (config_.stores_before_processing() && !config_.lacks_commit_timer())
      problems.push_back(
          {"consumer.client",
           "records can be lost: librdkafka's timer also commits the record in progress, so a crash just "
           "after a commit loses it",
           "set consumer.auto_offset_store (enable.auto.offset.store) to false, and store each offset "
           "after processing"});
    if (config_.commit_mode() == CommitMode::kTransaction)
      for (const std::string& sink : sinks_in_mode(engine::SinkMode::kUpsert))
        problems.push_back({fmt::format("job.sinks.{}.mode", sink),
                            "a Kafka transaction does not cover writes to a database, so they can be repeated"});
    return problems;
  }

  std::vector<harness::IgnoredKey> ignored_keys(const harness::Scenario& scenario) const override {
    std::vector<harness::IgnoredKey> keys = StreamSystem::ignored_keys(scenario);
    if (!config_.librdkafka()) keys.push_back({"consumer.auto_offset_store", "without consumer.client: librdkafka"});
    if (guarantee() != oracle::Guarantee::kExactlyOnce && guarantee() != oracle::Guarantee::kUpsert)
      keys.push_back({"job.sinks.*.mode", "without consumer.commit: transaction", "", "transactional"});
    return keys;
  }

  SearchHints hints() const override {
    return {.timeout = config_.session_timeout,
            .excluded_faults = {"replace", "corrupt_disk", "misread_disk", "second_instance"},
            .expendable = expendable_workers()};
  }

  /// What the commit mode is chosen for. Other settings, such as a handoff queue, can break it.
  oracle::Guarantee guarantee() const override {
    if (config_.commit_mode() == CommitMode::kBefore) return oracle::Guarantee::kAtMostOnce;
    const bool writes_topic =
        !sinks_in_mode(engine::SinkMode::kTransactional).empty() || !sinks_in_mode(engine::SinkMode::kPlain).empty();
    if (writes_topic && config_.commit_mode() != CommitMode::kTransaction) return oracle::Guarantee::kAtLeastOnce;
    return sinks_in_mode(engine::SinkMode::kUpsert).empty() ? oracle::Guarantee::kExactlyOnce
                                                            : oracle::Guarantee::kUpsert;
  }
  /// Output does not wait for a periodic commit.
  std::optional<faults::Cycle> cycle() const override {
    if (config_.commit_mode() == CommitMode::kAuto && config_.lacks_commit_timer()) return std::nullopt;
    const Duration length = config_.commit_mode() == CommitMode::kAuto ? config_.auto_commit_interval : 0_s;
    const std::string_view commit = kOffsetCommit.name;
    return faults::Cycle{"commit", length, commit, commit, commit, kDone, true, config_.commits_early()};
  }
  Duration commit_interval() const override { return config_.linger; }
  std::string_view commit_interval_key() const override { return {}; }
  std::vector<RareState> engine_rare_states() const override {
    return {
        {.name = "lost-with-uncommitted-records",
         .sentence = "A member loses a partition before it commits what it has processed.",
         .on = {"consumer.released lost"},
         .after = {"consumer.processed"},
         .until = {"consumer.commit done", "consumer.started"},
         .per = "node"},
        {.name = "commit-covers-unfinished-record",
         .sentence = "A background commit covers a record whose results are not safe yet.",
         .on = {"consumer.commit-ahead"}},
        {.name = "commit-fails-during-rebalance",
         .sentence = "A commit fails while the group rebalances.",
         .on = {"consumer.commit failed"},
         .after = {"group.rebalancing"},
         .until = {"group.stable"}},
        {.name = "coordinator-moves-during-rebalance",
         .sentence = "A coordinator loads its log while the group rebalances.",
         .on = {"coordinator.loaded"},
         .after = {"group.rebalancing"},
         .until = {"group.stable"}},
    };
  }
  std::unique_ptr<Instance> deploy(Run& run) const override { return make_run(run, config_); }

 private:
  std::vector<std::string> sinks_in_mode(engine::SinkMode mode) const {
    std::vector<std::string> names;
    for (const engine::VertexSpec& vertex : pipeline.job.vertices)
      if (vertex.kind == engine::VertexKind::kSink && engine::sink_settings(vertex).mode == mode)
        names.push_back(vertex.name);
    return names;
  }

  std::vector<SettingProblem> duration_problems() const {
    std::vector<SettingProblem> problems;
    const Duration heartbeat = config_.effective_heartbeat_interval();
    if (!config_.lacks_commit_timer())
      adapter::require_duration(problems, "consumer.auto_commit_interval", config_.auto_commit_interval, 10_ms);
    adapter::require_duration(problems, "consumer.session_timeout", config_.session_timeout, 100_ms);
    adapter::require_duration(problems, "consumer.heartbeat_interval", heartbeat, 10_ms);
    adapter::require_duration(problems, "consumer.max_poll_interval", config_.max_poll_interval, 100_ms);
    adapter::require_duration(problems, "consumer.transaction_timeout", config_.transaction_timeout, 10_ms);
    adapter::require_duration(problems, "consumer.linger", config_.linger, 0_s);
    adapter::require_duration(problems, "consumer.restart_delay", config_.restart_delay, 100_ms);
    adapter::require_duration(problems, "consumer.startup", config_.startup, 0_s);
    adapter::require_duration(problems, "consumer.revoke_time", config_.revoke_time, 0_s);
    adapter::require_duration(problems, "consumer.assign_time", config_.assign_time, 0_s);
    adapter::require_duration(problems, "consumer.blocking_call", config_.blocking_call, 0_s);
    if (config_.session_timeout <= heartbeat)
      problems.push_back({"consumer.session_timeout",
                          "must be longer than consumer.heartbeat_interval, which is " + to_string(heartbeat)});
    if (config_.linger >= kafka.delivery_timeout)
      problems.push_back({"consumer.linger", "must be shorter than kafka.delivery_timeout, which is " +
                                                 to_string(kafka.delivery_timeout)});
    return problems;
  }

  ConsumerConfig config_;
};

}  // namespace

SystemKind kafka_consumer_kind() {
  std::vector<EventType> events = consumer_events();
  std::ranges::copy(kafka::coordinator_events(), std::back_inserter(events));
  std::vector<MessageName> messages = kafka::coordinator_messages();
  for (const std::string_view name : {kafka::ConsumerHeartbeat::kName, kafka::ConsumerAssignment::kName})
    messages.push_back({.name = name, .frequent = true});
  SystemKind kind = system_kind<KafkaConsumerSystem>("kafka-consumer", std::move(events), std::move(messages));
  kind.summary = "A Kafka consumer group whose members poll, process, and write to a topic or a database.";
  kind.differences = kafka::log_difference_names();
  std::ranges::copy(difference_names(), std::back_inserter(kind.differences));
  kind.invariants = {kPartitionOwnership, harness::SpontaneousFailures::kInvariant};
  std::ranges::copy(kafka::coordinator_invariant_names(), std::back_inserter(kind.invariants));
  kind.traits = &system_traits();
  kind.example = kStarter;
  adapter::add_shared_vocabulary(kind);
  return kind;
}

}  // namespace wavetank::kafka_consumer
