// The settings, the nodes and the registration of `system: active-replicas`.
#include <fmt/format.h>

#include <algorithm>

#include "engine/active_replicas/adapter/invariants.h"
#include "engine/active_replicas/adapter/kind.h"
#include "engine/active_replicas/model/config.h"
#include "engine/active_replicas/model/events.h"
#include "engine/common/adapter/invariants/invariants.h"
#include "engine/common/adapter/run/stream_system.h"
#include "engine/common/adapter/spec/plan_variants.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/log_source.h"
#include "engine/kafka/adapter/replication/caveats.h"
#include "harness/run/spontaneous_failures.h"
#include "wavetank/rare_state.h"

namespace wavetank::active_replicas {
namespace {

constexpr uint32_t kMaxCopies = 3;
/// A cut lists all input partitions in one batch of the log.
constexpr uint64_t kMaxInputPartitions = engine::kMaxBatchBytes / sizeof(engine::Record);

constexpr std::string_view kReplicasExample = R"(cluster:
  zones: [a, b]
  workers: {count: 2, slots: 2}   # for each copy
job:
  sources:
    events: {partitions: 4, out_of_order: 500ms}
  operators:
    per_key: {from: events, window: {tumbling: 1s, aggregate: sum}}
  sinks:
    totals: {from: per_key}
workload: {rate: 2k/s, keys: {count: 500}, duration: 30s}
replicas: {copies: 2}
faults:
  - {at: 12s, power_off: worker-2, for: 8s}
expect:
  output_gap: 2s
  late: 0    # a window may drop no record as late
)";

class ReplicasSystem final : public adapter::StreamSystem {
 public:
  std::vector<Section> sections() override {
    std::vector<Section> all = StreamSystem::sections();
    all.push_back({"replicas", &replicas_options(), &config_, "Active replication of tasks."});
    return all;
  }

  void add_roles(Roster& roster) const override {
    Role workers = worker_role();
    workers.count *= std::clamp(config_.copies, 1U, kMaxCopies);
    roster.add({.name = "coordinator", .count = machines.coordinators}).add(std::move(workers));
    if (!pipeline.job.vertices.empty()) roster.tasks = adapter::names_of_tasks(pipeline.job);
  }

  std::string refusal(const engine::VertexSpec& vertex) const override {
    if (std::string shared = StreamSystem::refusal(vertex); !shared.empty()) return shared;
    if (vertex.kind == engine::VertexKind::kSink && engine::sink_settings(vertex).mode == engine::SinkMode::kUpsert)
      return "active replicas write only to a log, which drops their duplicates; remove `mode: upsert`";
    if (vertex.kind == engine::VertexKind::kSource && engine::source_settings(vertex).idle_timeout != 0_s)
      return "`idle_timeout` depends on each copy's clock, so active replicas would diverge; remove it";
    if (vertex.kind == engine::VertexKind::kSource &&
        engine::offset_reset_of(engine::source_settings(vertex).offset_reset, engine::OffsetReset::kNone) !=
            engine::OffsetReset::kNone)
      return "copies that skip different records would diverge, so `offset_reset` can only be none";
    return {};
  }

  std::vector<SettingProblem> validate() const override {
    std::vector<SettingProblem> problems;
    if (config_.copies < 2 || config_.copies > kMaxCopies)
      problems.push_back({"replicas.copies", "copies must be 2 or 3"});
    if (config_.round_records == 0) problems.push_back({"replicas.round_records", "round_records must be at least 1"});
    for (const auto& [key, value] : {std::pair{"round_interval", config_.round_interval},
                                     {"heartbeat_interval", config_.heartbeat_interval},
                                     {"heartbeat_timeout", config_.heartbeat_timeout}})
      if (value < 1_ms || value > 3600_s)
        problems.push_back({fmt::format("replicas.{}", key), fmt::format("{} must be from 1ms to 1h", key)});
    if (problems.empty() && config_.heartbeat_timeout < 2 * config_.heartbeat_interval)
      problems.push_back({"replicas.heartbeat_timeout",
                          fmt::format("heartbeat_timeout must be at least twice the heartbeat_interval of {}",
                                      format_option(config_.heartbeat_interval))});
    if (!pipeline.job.vertices.empty()) check_job_size(problems);
    return problems;
  }

  SearchHints hints() const override {
    SearchHints hints{.timeout = config_.heartbeat_timeout,
                      .excluded_faults = {"replace", "corrupt_disk", "misread_disk", "second_instance"}};
    for (uint32_t worker = 1; worker <= machines.workers.count * std::min(config_.copies, kMaxCopies); ++worker)
      hints.expendable.push_back(fmt::format("worker-{}", worker));
    return hints;
  }

  oracle::Guarantee guarantee() const override { return oracle::Guarantee::kExactlyOnce; }
  Duration commit_interval() const override { return config_.round_interval; }
  std::string_view commit_interval_key() const override { return "replicas.round_interval"; }
  std::vector<RareState> engine_rare_states() const override {
    return {
        {.name = "copy-lost-during-rebuild",
         .sentence = "A slot loses a copy while another one is rebuilt.",
         .on = {"replicas.copy-lost"},
         .after = {"replicas.copy-placed"},
         .until = {"replicas.copy-rebuilt", "replicas.job-started"},
         .per = "slot"},
        {.name = "takeover-during-rebuild",
         .sentence = "A coordinator takes over while a copy is rebuilt.",
         .on = {"replicas.leader-started"},
         .after = {"replicas.copy-placed"},
         .until = {"replicas.copy-rebuilt", "replicas.job-started"},
         .per = "slot"},
        {.name = "rebuilt-copy-donates",
         .sentence = "A worker with a rebuilt copy offers its state to another one.",
         .on = {"replicas.state-offered"},
         .after = {"replicas.state-restored"},
         .until = {"replicas.worker-started"},
         .per = "node"},
    };
  }
  std::unique_ptr<Instance> deploy(Run& run) const override { return make_instance(run, config_); }

 private:
  void check_job_size(std::vector<SettingProblem>& problems) const {
    const engine::Plan plan = engine::make_plan(pipeline.job);
    const uint64_t slots = uint64_t{machines.workers.count} * machines.workers.slots;
    if (slots != 0 && slots < plan.slots)
      problems.push_back(
          {"cluster.workers",
           fmt::format("each copy of the job needs {} slots, but its workers have {}", plan.slots, slots),
           "raise cluster.workers.count or cluster.workers.slots"});
    uint64_t partitions = 0;
    for (const engine::TopicPlan& topic : plan.topics) partitions += topic.input ? topic.partitions : 0;
    if (partitions > kMaxInputPartitions)
      problems.push_back({"job.sources", fmt::format("active replicas read at most {} partitions, but the job has {}",
                                                     kMaxInputPartitions, partitions)});
  }

  ReplicasConfig config_;
};

}  // namespace

SystemKind active_replicas_kind() {
  SystemKind kind = system_kind<ReplicasSystem>("active-replicas", event_types(), message_types());
  kind.summary = "Two or three copies of each task process the same input, so losing one causes no output gap.";
  kind.traits = &system_traits();
  kind.example = kReplicasExample;
  kind.differences = kafka::log_difference_names();
  kind.invariants = {
      {kCopiesAgree, kCopiesAgreeSentence,
       "Each copy reports a hash of its output, sequence numbers and watermark after every round, and of its "
       "operators' state after every 64th. Rebuilt and replaying copies are compared too.\n\n"
       "It is usually broken by a decision that depends on timing, or by state that a snapshot omits."},
      {kFailureMasked, kFailureMaskedSentence,
       "A copy counts from when it has caught up until a fault touches its worker. While every task has such a copy "
       "and the brokers are undisturbed, a round may stall for one second, two retransmission timeouts and twice its "
       "fault-free time.\n\n"
       "It is usually broken by waiting for a dead copy, or by giving up a live one."},
      {kRedundancy, kRedundancySentence,
       "At the end of the run, no free slot could give a task a missing copy or move one out of a shared zone. The "
       "check is not exercised if a coordinator had too little undisturbed time for that."},
      name_of(adapter::late_verdicts_description())};
  kind.invariants.push_back(harness::SpontaneousFailures::kInvariant);
  adapter::add_shared_vocabulary(kind);
  return kind;
}

}  // namespace wavetank::active_replicas
