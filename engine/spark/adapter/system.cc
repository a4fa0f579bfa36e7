// Spark's settings, roles, refusals and search hints.
#include "engine/spark/adapter/system.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/ranges.h"
#include "engine/common/adapter/run/stream_system.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/adapter/spec/tunable.h"
#include "engine/common/adapter/workload/partitioning.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/kafka/adapter/replication/caveats.h"
#include "engine/spark/adapter/analysis.h"
#include "engine/spark/adapter/caveats.h"
#include "engine/spark/adapter/invariants.h"
#include "engine/spark/adapter/scale.h"
#include "engine/spark/model/config.h"
#include "engine/spark/model/events.h"
#include "engine/spark/model/heap.h"
#include "engine/spark/model/stages.h"
#include "harness/reader/reading.h"
#include "harness/run/spontaneous_failures.h"
#include "wavetank/rare_state.h"

namespace wavetank::spark {
namespace {

constexpr uint32_t kMaxShufflePartitions = 2000;

constexpr std::string_view kExample =
    R"(summary: An executor is killed; its tasks run again and no result is lost or duplicated.
cluster:
  workers: {count: 3, cores: 2}
job:
  sources:
    events: {partitions: 4, out_of_order: 500ms}
  operators:
    per_key: {from: events, window: {tumbling: 5s, aggregate: sum}, parallelism: 4}
  sinks:
    totals: {from: per_key, mode: transactional}   # idempotent by batch; `plain` is Spark's Kafka sink
workload: {rate: 1k/s, keys: {count: 100}, duration: 30s, out_of_order: 400ms}
spark:
  trigger: 2s
faults:
  # `phase: any` tries different moments of the batch cycle, beginning with the worst.
  - {at: 12s, phase: any, crash: worker-2, for: 3s}
expect:
  late: 0    # a window may drop no record as late
)";

class SparkSystem final : public adapter::StreamSystem, public adapter::TunableSystem {
 public:
  std::vector<Section> sections() override {
    std::vector<Section> all = StreamSystem::sections();
    all.push_back({"spark", &config_options(), &config_, "Settings of Spark Structured Streaming."});
    return all;
  }

  void add_roles(Roster& roster) const override {
    roster.add({.name = "coordinator", .count = machines.coordinators, .redundancy = Redundancy::kInterchangeable})
        .add(worker_role())
        .add({.name = "store",
              .count = machines.stores,
              .redundancy = Redundancy::kQuorum,
              .disk_read = machines.store_disk.read,
              .disk_write = machines.store_disk.write,
              .per_client = machines.object_store.per_client});
    if (pipeline.job.vertices.empty() || config_.shuffle.partitions > kMaxShufflePartitions) return;
    roster.tasks.resize(1);
    for (const Stage& stage : make_stages(grown_job_.value_or(pipeline.job), config_.shuffle.partitions).all)
      for (uint32_t p = 0; p < stage.partitions; ++p) {
        TaskNames& names = roster.tasks.emplace_back();
        for (const engine::VertexSpec& vertex : stage.vertices)
          names.insert(names.end(), {vertex.name, fmt::format("{}/{}", vertex.name, p)});
      }
  }

  /// Each added partition has a task, so the tasks are known only when the faults are.
  bool read(harness::Reading& reading) override {
    const bool knows_inputs = StreamSystem::read(reading);
    harness::Scenario& scenario = reading.scenario();
    if (reading.reader().reported() == 0 &&
        ranges::count(scenario.faults.faults, "add_partitions", &faults::Fault::kind) != 0)
      grown_job_ = adapter::with_added_partitions(scenario, adapter::job_of(scenario));
    return knows_inputs;
  }

  std::string refusal(const engine::VertexSpec& vertex) const override {
    if (vertex.type == "top_n" || vertex.type == "timeout" || vertex.type == "temporal_join")
      return fmt::format("Spark Structured Streaming has no operator `{}`", vertex.type);
    if (vertex.type == "join" && engine::settings_from<engine::JoinSettings>(vertex).ttl != 0_s)
      return "Spark's joins have no `ttl`; bound the state with an `interval_join`";
    if (ranges::count(vertex.settings, "allowed_lateness", &Setting::key) != 0 &&
        engine::settings_from<engine::AggregateSettings>(vertex).allowed_lateness != 0_s)
      return "Spark's windows have no `allowed_lateness`; raise the source's `out_of_order` instead";
    return StreamSystem::refusal(vertex);
  }

  std::vector<SettingProblem> validate() const override {
    std::vector<SettingProblem> problems;
    adapter::require_duration(problems, "spark.trigger", config_.trigger, config_.trigger == 0_s ? 0_s : 1_ms);
    adapter::require_duration(problems, "spark.polling_delay", config_.polling_delay, 1_ms);
    adapter::require_duration(problems, "spark.locality_wait", config_.locality_wait, 0_s);
    adapter::require_duration(problems, "spark.heartbeat_interval", config_.heartbeat_interval, 10_ms);
    adapter::require_duration(problems, "spark.network_timeout", config_.network_timeout, 10_ms);
    adapter::require_duration(problems, "spark.timeout_check_interval", config_.timeout_check_interval, 10_ms);
    adapter::require_duration(problems, "spark.storage_timeout", config_.storage_timeout, 100_ms);
    adapter::require_duration(problems, "spark.driver_timeout", config_.driver_timeout, 2_s);
    adapter::require_duration(problems, "spark.executor_failures_validity", config_.executor_failures_validity, 0_s);
    adapter::require_duration(problems, "spark.batch_overhead", config_.batch_overhead, 0_s);
    adapter::require_duration(problems, "spark.shuffle.retry_wait", config_.shuffle.retry_wait, 0_s);
    adapter::require_duration(problems, "spark.state.maintenance_interval", config_.state.maintenance_interval, 10_ms);
    adapter::require_duration(problems, "spark.startup.driver", config_.startup.driver, 10_ms);
    adapter::require_duration(problems, "spark.startup.first_batch", config_.startup.first_batch, 0_s);
    adapter::require_duration(problems, "spark.startup.executor", config_.startup.executor, 0_s);
    if (config_.task_max_failures == 0) problems.push_back({"spark.task_max_failures", "must be at least 1"});
    if (config_.stage_max_attempts == 0) problems.push_back({"spark.stage_max_attempts", "must be at least 1"});
    if (config_.min_batches_to_retain < 2) problems.push_back({"spark.min_batches_to_retain", "must be at least 2"});
    if (config_.shuffle.partitions > kMaxShufflePartitions)
      problems.push_back({"spark.shuffle.partitions", fmt::format("must be at most {}", kMaxShufflePartitions)});
    if (config_.network_timeout <= config_.heartbeat_interval)
      problems.push_back({"spark.network_timeout", "must be longer than spark.heartbeat_interval, which is " +
                                                       to_string(config_.heartbeat_interval)});
    if (config_.network_timeout < config_.timeout_check_interval)
      problems.push_back({"spark.network_timeout",
                          "Spark refuses to start with a timeout below spark.timeout_check_interval, which is " +
                              to_string(config_.timeout_check_interval),
                          "lower spark.timeout_check_interval too"});
    if (const uint64_t bytes = machines.workers.memory.bytes; bytes != 0 && bytes < Heap::kLeastBytes)
      problems.push_back({"cluster.workers.memory",
                          fmt::format("Spark refuses executors with less than {} MiB", Heap::kLeastBytes >> 20)});
    return problems;
  }

  std::vector<SettingProblem> advice() const override {
    const std::optional<QueryRefusal> refused = analyze(pipeline.job);
    if (!refused) return {};
    return {{refused->key, "Spark refuses the query, so every run fails: " + refused->reason, refused->remedy}};
  }

  bool simulates_memory() const override { return true; }

  std::vector<harness::IgnoredKey> ignored_keys(const harness::Scenario& scenario) const override {
    std::vector<harness::IgnoredKey> keys = StreamSystem::ignored_keys(scenario);
    if (config_.shuffle.partitions != 0) keys.push_back({"job.*.*.parallelism", "with spark.shuffle.partitions"});
    if (config_.cluster_manager == "standalone")
      for (const char* key : {"spark.max_executor_failures", "spark.executor_failures_validity"})
        keys.push_back({key, "with spark.cluster_manager: standalone"});
    return keys;
  }

  SearchHints hints() const override {
    return {.timeout = config_.network_timeout + config_.timeout_check_interval,
            .excluded_faults = {"replace", "corrupt_disk", "second_instance"},
            .expendable = expendable_workers()};
  }

  /// Without a supervisor a failed query stays down, which any fault may cause.
  void relax(harness::Scenario& scenario) override {
    StreamSystem::relax(scenario);
    config_.supervise = true;
  }

  oracle::Guarantee guarantee() const override { return adapter::claimed_guarantee(pipeline.job, true); }
  std::optional<faults::Cycle> cycle() const override {
    return faults::Cycle{"batch", commit_interval(), kBatchStarted.name, kTaskCompleted.name, kBatchCommitted.name};
  }
  Duration commit_interval() const override { return std::max(config_.trigger, config_.batch_overhead); }
  std::string_view commit_interval_key() const override { return "spark.trigger"; }
  std::vector<RareState> engine_rare_states() const override {
    return {
        {.name = "written-batch-repeated",
         .sentence = "A driver starts after a batch was written but not committed.",
         .on = {"query.started"},
         .after = {"batch.written"},
         .until = {"batch.committed"}},
        {.name = "executor-lost-while-loading",
         .sentence = "An executor is lost while a task loads its state.",
         .on = {"executor.lost"},
         .after = {"state.loading"},
         .until = {"state.loaded"},
         .per = "task"},
        {.name = "state-loaded-after-snapshot",
         .sentence = "A task loads its state after a snapshot of it was stored.",
         .on = {"state.loaded"},
         .after = {"state.snapshot"},
         .per = "task"},
    };
  }
  std::unique_ptr<Instance> deploy(Run& run) const override { return make_instance(run, config_); }

  adapter::ScaleRules scale_rules() const override { return scale_rules_of(*this, config_); }
  double busy_share(const harness::Scenario& scenario, std::span<const double> rates) const override {
    return stage_busy_share(scenario, config_, rates);
  }
  void apply_scale(harness::Scenario& scenario, uint64_t seed) override {
    if (pipeline.derived->warm) scenario.warm_up = plan_warm_up(scenario, config_, seed);
  }

  std::vector<std::string> tuning_parameters() const override { return {"spark.trigger=0s,1s,2s,5s,10s,15s,20s,30s"}; }
  std::string unmeasured_costs() const override {
    return "The costs of a batch were never measured on Spark at production size: the CPU time of planning it, and the "
           "requests and compaction of its state store. Short intervals may cost more than shown.";
  }
  engine::HeartbeatConfig failure_detection() const override {
    return {.interval = config_.heartbeat_interval, .timeout = config_.network_timeout};
  }

 private:
  Config config_;
  std::optional<engine::JobSpec> grown_job_;
};

}  // namespace

SystemKind spark_kind() {
  SystemKind kind = system_kind<SparkSystem>("spark", event_types(), message_types());
  kind.summary = "Spark Structured Streaming: micro-batches between an offset log and a commit log.";
  kind.differences = kafka::log_difference_names();
  std::ranges::copy(difference_names(), std::back_inserter(kind.differences));
  kind.invariants = invariant_names();
  kind.invariants.push_back(harness::SpontaneousFailures::kInvariant);
  kind.traits = &system_traits();
  kind.example = kExample;
  adapter::add_shared_vocabulary(kind);
  return kind;
}

}  // namespace wavetank::spark
