// Vertex after vertex, each reading from those before it.
#include "engine/flink/adapter/search/job_generator.h"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <map>

#include "base/check.h"
#include "base/ranges.h"
#include "engine/common/adapter/search/stage_generator.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/operators/registry.h"
#include "engine/flink/adapter/reader/lints.h"
#include "engine/flink/adapter/search/job_features.h"
#include "engine/flink/adapter/spec/spec.h"
#include "wavetank/random.h"

namespace wavetank::flink {
namespace {

using adapter::GeneratedStage;
using adapter::GeneratedStream;
using engine::VertexKind;
using engine::VertexSpec;

constexpr uint32_t kMostStages = 2;        // windows one behind the other
constexpr uint32_t kMostParallelism = 4;   // the cluster always has so many slots
constexpr uint32_t kMostUtilisation = 40;  // percent of a core: what is more would hardly ever catch up

class JobMaker {
 public:
  explicit JobMaker(uint64_t seed)
      : random_(Random(seed).child("job")), has_columns_(Random(seed).child("columns").below(2) == 0) {
    scenario_.name = fmt::format("job-{}", seed);
    scenario_.summary = "A randomly generated job.";
  }

  harness::Scenario make() {
    if (has_columns_)
      make_job_over_columns();
    else
      make_plain_job();
    make_cluster();
    make_checkpoints();
    make_timeouts();
    make_channels();
    make_costs();
    make_replication();
    make_limits();
    // As jobs of hundreds of tasks do, which would take too long here.
    sometimes(adapter::engine_of(scenario_).channel.shared_from, {1u, 1u, 3u});
    make_upkeep();
    add_external_features(scenario_, random_.child("external"));
    make_protocol(random_.child("protocol"));
    make_bottleneck(random_.child("bottleneck"));
    const std::vector<engine::JobProblem> problems = engine::bind_schemas(adapter::job_of(scenario_));
    CHECK(problems.empty(), "{}: {}", problems.front().vertex, problems.front().message);
    if (engine::make_plan(adapter::job_of(scenario_)).regions > 1 && !one_in(3))
      adapter::engine_of(scenario_).restart.scope = "region";
    add_rescaling(scenario_, random_.child("rescale"));
    return std::move(scenario_);
  }

 private:
  uint64_t between(uint64_t low, uint64_t high) { return low + random_.below(high - low + 1); }
  bool one_in(uint64_t n) { return random_.below(n) == 0; }
  template <class T>
  T any_of(std::initializer_list<T> values) {
    return values.begin()[random_.below(values.size())];
  }

  void make_plain_job() {
    const uint64_t sources = between(1, small_ ? 1 : 3);
    for (uint64_t i = 1; i <= sources; ++i) add_source(fmt::format("in{}", i));
    const uint64_t operators = between(0, small_ ? 2 : 6);
    for (uint64_t i = 1; i <= operators; ++i) add_operator(i);
    add_sinks();
    // Batches of a few records: a transaction has many, and so has the backlog of a source.
    if (small_) sometimes(adapter::engine_of(scenario_).weight.record, {64u});
    make_input();
  }

  void make_job_over_columns() {
    sometimes(adapter::engine_of(scenario_).weight.record, {8u});
    std::map<std::string, GeneratedStream> streams;
    const uint64_t sources = between(1, small_ ? 2 : 3);
    for (uint64_t i = 1; i <= sources; ++i) {
      const GeneratedStream source = add_source_with_columns(fmt::format("in{}", i));
      streams[source.name] = source;
    }
    const uint64_t stages = between(1, small_ ? 2 : 5);
    for (uint64_t i = 1; i <= stages; ++i) {
      std::vector<GeneratedStream> inputs;
      for (const std::string& name : unread_.size() > 1 && one_in(2) ? unread_ : some_inputs())
        inputs.push_back(streams.at(name));
      const bool deep = ranges::any_of(inputs, [&](const auto& input) { return stages_[input.name] >= kMostStages; });
      const GeneratedStage stage = adapter::generate_stage(random_, i, inputs, !deep);
      for (const VertexSpec& vertex : stage.vertices) add(vertex);
      if (stage.vertices.size() > 1) std::erase(readable_, stage.vertices.front().name);
      streams[stage.output.name] = stage.output;
    }
    add_sinks();
  }

  GeneratedStream add_source_with_columns(const std::string& name) {
    add_source(name);
    VertexSpec& source = adapter::job_of(scenario_).vertices.back();
    source.schema = {{{"k"}, {"x"}}, {"k"}};
    if (one_in(4)) source.settings.push_back({"idle_timeout", {any_of({"400ms", "2s"})}});
    adapter::WorkloadSpec workload = some_workload();
    const auto per_second = any_of<uint64_t>({2, 10, 30, 100});
    workload.rate = Rate{3600 * per_second * adapter::engine_of(scenario_).weight.record};
    workload.duration = any_of({6_s, 10_s, 15_s});
    workload.keys.count = any_of<uint64_t>({1, 7, 40, 500});
    workload.columns = {"k = key", any_of({"x = uniform(-20, 80)", "x = sequence()"})};
    adapter::pipeline_of(scenario_).source_workloads.push_back({name, workload});
    const uint64_t skewed = workload.keys.skew == "uniform" ? 0 : workload.keys.skew == "zipf(2)" ? 500 : 200;
    return {name, per_second * static_cast<uint64_t>(workload.duration / 1_s),
            std::max(skewed, 1000 / workload.keys.count)};
  }

  void add(VertexSpec vertex) {
    if (one_in(3)) vertex.parallelism = static_cast<uint32_t>(between(1, kMostParallelism));
    for (const std::string& input : vertex.inputs) {
      std::erase(unread_, input);
      stages_[vertex.name] = std::max(stages_[vertex.name], stages_[input]);
    }
    if (engine::window_length(vertex) > 0_s) ++stages_[vertex.name];
    if (vertex.kind != VertexKind::kSink) {
      unread_.push_back(vertex.name);
      readable_.push_back(vertex.name);
    }
    adapter::job_of(scenario_).vertices.push_back(std::move(vertex));
  }

  void add_source(const std::string& name) {
    const uint64_t partitions = between(1, kMostParallelism);
    const Duration out_of_order = any_of({0_s, 100_ms, 500_ms, 1_s});
    add({name,
         VertexKind::kSource,
         "log",
         {{"partitions", {std::to_string(partitions)}}, {"out_of_order", {format_option(out_of_order)}}},
         {},
         0});
    uint32_t& parallelism = adapter::job_of(scenario_).vertices.back().parallelism;
    parallelism = std::min(parallelism, static_cast<uint32_t>(partitions));
  }

  /// Mostly what nobody reads yet; sometimes a second and a third reader of one vertex, or several inputs.
  std::vector<std::string> some_inputs() {
    std::vector<std::string> inputs;
    const uint64_t count = one_in(3) ? between(2, 3) : 1;
    for (uint64_t i = 0; i < count; ++i) {
      const std::vector<std::string>& from = unread_.empty() || one_in(3) ? readable_ : unread_;
      const std::string& input = from[random_.below(from.size())];
      if (ranges::find(inputs, input) == inputs.end()) inputs.push_back(input);
    }
    return inputs;
  }

  void add_operator(uint64_t number) {
    std::string type = any_of({"map", "filter", "window", "window"});
    std::vector<std::string> inputs = some_inputs();
    const bool deep = ranges::any_of(inputs, [&](const std::string& i) { return stages_[i] >= kMostStages; });
    if (type == "window" && deep) type = "map";
    std::vector<Setting> settings = type == "map"      ? map_settings()
                                    : type == "filter" ? filter_settings()
                                                       : window_settings();
    add({fmt::format("{}{}", type, number), VertexKind::kOperator, type, std::move(settings), std::move(inputs), 0});
  }

  std::vector<Setting> map_settings() {
    const char* multiply = any_of({"1", "2", "-3", "1000000007"});
    const char* add = any_of({"0", "1", "-17"});
    return {{"multiply", {multiply}}, {"add", {add}}};
  }

  std::vector<Setting> filter_settings() {
    if (one_in(2)) return {{"at_least", {std::to_string(between(0, 60))}}};
    const uint64_t modulo = between(2, 4);
    const char* field = any_of({"value", "key", "time"});
    return {{"field", {field}},
            {"modulo", {std::to_string(modulo)}},
            {"remainder", {std::to_string(random_.below(modulo))}}};
  }

  std::vector<Setting> window_settings() {
    const Duration size = any_of({50_ms, 300_ms, 700_ms, 1_s, 2_s, 5_s, 20_s});
    const char* aggregate = any_of({"count", "sum", "min", "max"});
    return {{"tumbling", {format_option(size)}}, {"aggregate", {aggregate}}};
  }

  /// Every vertex is read by somebody in the end.
  void add_sinks() {
    const uint64_t count = between(1, small_ ? 2 : 3);
    std::vector<std::vector<std::string>> inputs(count);
    for (size_t i = 0; i < unread_.size(); ++i) inputs[i % count].push_back(unread_[i]);
    for (std::vector<std::string>& of_one : inputs)
      if (const std::string& input = readable_[random_.below(readable_.size())];
          of_one.empty() || (one_in(3) && ranges::find(of_one, input) == of_one.end()))
        of_one.push_back(input);
    for (uint64_t i = 0; i < count; ++i)
      add({fmt::format("out{}", i + 1),
           VertexKind::kSink,
           "log",
           {{"partitions", {std::to_string(between(1, 3))}}},
           std::move(inputs[i]),
           0});
  }

  adapter::WorkloadSpec some_workload() {
    adapter::WorkloadSpec workload;
    workload.rate = Rate{3600 * any_of<uint64_t>({1, 20, 50, 150, 300, 1000, 3000})};
    workload.keys.count = any_of<uint64_t>({1, 7, 40, 500, 4000});
    workload.keys.skew = any_of({"uniform", "zipf(1.1)", "zipf(2)"});
    workload.duration = any_of({3_s, 6_s, 10_s});
    workload.out_of_order = any_of({0_s, 200_ms, 1500_ms, 4_s});
    workload.linger = any_of({5_ms, 50_ms, 300_ms});
    workload.value_min = any_of<int64_t>({-50, 0, 1});
    workload.bounded = one_in(2);
    if (small_) {
      workload.rate = Rate{3600 * any_of<uint64_t>({5, 20, 100}) * adapter::engine_of(scenario_).weight.record};
      workload.duration = any_of({6_s, 15_s, 30_s});
      workload.linger = any_of({100_ms, 300_ms});
    }
    if (one_in(8)) workload.silent = {1, any_of({0_s, 2_s})};
    return workload;
  }

  void make_input() {
    adapter::workload_of(scenario_) = some_workload();
    for (const VertexSpec& vertex : adapter::job_of(scenario_).sources())
      if (one_in(2)) adapter::pipeline_of(scenario_).source_workloads.push_back({vertex.name, some_workload()});
  }

  /// Most settings stay as they are by default: what is always there hides what happens without it.
  template <class T>
  void sometimes(T& setting, std::initializer_list<T> values) {
    if (one_in(3)) setting = any_of(values);
  }

  void make_cluster() {
    adapter::MachinesSpec& cluster = adapter::machines_of(scenario_);
    const auto workers = static_cast<uint32_t>(between(2, 4));
    cluster.workers.count = workers;
    cluster.workers.slots = (kMostParallelism + workers - 1) / workers;
    // As many slots again: a job that loses a worker goes on with the others.
    if (one_in(3)) cluster.workers.slots *= 2;
    sometimes(cluster.workers.cores, {1u, 4u});
    cluster.brokers = static_cast<uint32_t>(between(1, 3));
    if (cluster.brokers == 3) cluster.replicas = any_of({1u, 3u, 3u});
    if (small_ && one_in(12)) cluster.brokers = 5, cluster.replicas = any_of({3u, 5u});
    cluster.clients = static_cast<uint32_t>(between(1, 2));
    sometimes(cluster.coordinators, {3u, 3u, 5u});
    sometimes(cluster.stores, {3u});
    sometimes(scenario_.cluster.network.latency, {Distribution::constant(100_us), Distribution::uniform(1_ms, 20_ms)});
    sometimes(scenario_.cluster.network.loss, {Probability{1'000'000}, Probability{10'000'000}});
    sometimes(scenario_.cluster.network.reorder, {Probability{10'000'000}});
    sometimes(scenario_.cluster.disk.latency, {Distribution::constant(5_ms), Distribution::uniform(100_us, 30_ms)});
  }

  void make_checkpoints() {
    adapter::job_of(scenario_).max_parallelism = any_of<uint32_t>({kMostParallelism, 16, 128, 1000});
    engine::CheckpointConfig& checkpoint = adapter::engine_of(scenario_).checkpoint;
    checkpoint.interval = any_of({300_ms, 500_ms, 1_s, 3_s});
    checkpoint.timeout = any_of({3_s, 10_s, 10_s});
    checkpoint.min_pause = any_of({0_s, 200_ms});
    checkpoint.tolerable_failures = any_of<uint32_t>({0, 3});
    checkpoint.retained = any_of<uint32_t>({1, 3});
    sometimes(checkpoint.incremental, {true});
    if (checkpoint.incremental && one_in(2)) let_state_change_little();
    // A key's 40 bytes stand for up to 200 kB: then a snapshot travels in many chunks.
    sometimes(adapter::engine_of(scenario_).weight.state, {100u, 1000u, 5000u});
    // Joins keep whole rows, of up to 200 bytes.
    if (has_columns_)
      adapter::engine_of(scenario_).weight.state = std::min(adapter::engine_of(scenario_).weight.state, 100u);
  }

  /// Unaligned or concurrent checkpoints, which exclude each other.
  void make_protocol(Random random) {
    engine::EngineConfig& engine = adapter::engine_of(scenario_);
    const uint64_t kind = random.below(6);
    if (kind == 0) engine.checkpoint.max_concurrent = 2 + static_cast<uint32_t>(random.below(2));
    if ((kind != 1 && kind != 2) || !engine.checkpoint.aligns()) return;
    engine.protocol = "unaligned";
    if (kind == 2) engine.checkpoint.alignment_timeout = random.below(2) == 0 ? 5_ms : 200_ms;
  }

  /// One slow keyed operator, with small buffers before it. After a recovery, the backlog then causes backpressure for
  /// several checkpoints, even with few records.
  void make_bottleneck(Random random) {
    constexpr int64_t kBusyPercent = 35;
    if (!small_ || random.below(3) != 0) return;
    uint64_t per_hour = 0;
    for (VertexSpec& vertex : adapter::job_of(scenario_).vertices) {
      if (vertex.kind == VertexKind::kSource) per_hour += adapter::workload_of(scenario_, vertex.name).rate.per_hour;
      if (vertex.kind != VertexKind::kOperator) continue;
      // The rate of its input would not be known.
      if (vertex.type == "flat_map") return;
      if (!engine::type_of_vertex(vertex).keyed) continue;
      const Duration between_records = 3600_s / static_cast<int64_t>(per_hour);
      std::erase_if(vertex.settings, [](const Setting& setting) { return setting.key == "cost"; });
      vertex.settings.push_back(
          {"cost", {format_option(1_us * (std::min(between_records, 50_ms) * kBusyPercent / 100_us))}});
      adapter::engine_of(scenario_).channel.buffer = ByteSize{256};
      return;
    }
  }

  /// Else every incremental snapshot would hold all of it.
  void let_state_change_little() {
    for (VertexSpec& vertex : adapter::job_of(scenario_).vertices)
      if (vertex.type == "window") vertex.settings.front().values = {"20s"};
    adapter::workload_of(scenario_).keys.count = 500;
    adapter::workload_of(scenario_).keys.skew = any_of({"uniform", "zipf(1.1)"});
    adapter::engine_of(scenario_).checkpoint.interval = any_of({300_ms, 500_ms});
  }

  /// Short ones, so that faults outlast them.
  void make_timeouts() {
    engine::EngineConfig& engine = adapter::engine_of(scenario_);
    const Duration heartbeat = any_of({200_ms, 500_ms, 1_s});
    engine.heartbeat = {heartbeat, heartbeat * 4};
    // Another coordinator must lead before workers give up.
    if (adapter::machines_of(scenario_).replicas > 1) engine.consensus = {50_ms, 300_ms};
    if (adapter::machines_of(scenario_).coordinators > 1) {
      engine.consensus = {50_ms, 300_ms};
      engine.heartbeat.timeout = std::max(engine.heartbeat.timeout, heartbeat + 1_s);
    }
    sometimes(engine.transaction_timeout, {30_s, 60_s});
    // What hangs until a timeout ends it can be told from what is slow only where that is long.
    if (engine.transaction_timeout > 60_s && !one_in(3)) engine.checkpoint.timeout = 60_s;
    engine.request.timeout = any_of({300_ms, 300_ms, 1_s, 1_s, 1_s, 3_s});
    // Three tries are too few for a network that always loses some.
    const bool few_tries = engine.request.timeout > 1_s && scenario_.cluster.network.loss > Probability::never();
    if (!one_in(3) && !few_tries) engine.request.delivery_timeout = engine.request.timeout < 1_s ? 5_s : 10_s;
    sometimes(engine.deployment.timeout, {5_s, 15_s});
    sometimes(engine.restart.initial, {50_ms, 3_s});
    sometimes(engine.restart.max, {3_s, 10_s});
    sometimes(engine.restart.strategy, {std::string("fixed")});
    // What Flink does otherwise.
    sometimes(engine.heartbeat.rpc_failures, {2u});
    sometimes(engine.load_balance, {std::string("none")});
    sometimes(engine.checkpoint.random_start, {true});
    sometimes(engine.startup.process, {2_s});
    sometimes(engine.startup.first_tasks, {1_s});
  }

  void make_channels() {
    engine::EngineConfig& engine = adapter::engine_of(scenario_);
    engine.channel.buffer = any_of({ByteSize{256}, ByteSize{4096}, ByteSize{32 * 1024}});
    engine.channel.credits = any_of<uint32_t>({2, 8});
    engine.channel.buffer_timeout = any_of({10_ms, 100_ms});
    sometimes(engine.watermark_interval, {20_ms, 1_s});
  }

  /// So low that a recovery reaches them.
  void make_limits() {
    if (!small_ || !one_in(2)) return;
    engine::EngineConfig& engine = adapter::engine_of(scenario_);
    sometimes(engine.queues.broker_writes, {4u});
    sometimes(engine.queues.store_operations, {16u});
    sometimes(engine.queues.client_batches, {2u});
    sometimes(engine.retry_budget.saved, {1u});
    sometimes(engine.store, {engine::StoreConfig{.requests_per_second = 200, .burst = 2}});
  }

  void make_replication() {
    if (adapter::machines_of(scenario_).replicas == 1) return;
    engine::ReplicationConfig& replication = adapter::engine_of(scenario_).replication;
    sometimes(replication.fsync, {std::string("never"), std::string("interval")});
    if (replication.fsync == "interval") replication.flush_interval = any_of({50_ms, 1_s});
  }

  /// What a cluster does by itself in the long run.
  void make_upkeep() {
    engine::EngineConfig& engine = adapter::engine_of(scenario_);
    adapter::MachinesSpec& cluster = adapter::machines_of(scenario_);
    if (one_in(5)) engine.retention = any_of<engine::RetentionConfig>({{.size = {1024}}, {.time = 1_s}});
    if (cluster.coordinators == 5 && one_in(2)) engine.consensus.remove_after = any_of({300_ms, 1_s});
    sometimes(engine.restart.quarantine, {true});
    if (cluster.replicas == 1) return;
    sometimes(engine.consensus.reads, {std::string("index")});
    sometimes(cluster.min_in_sync, {cluster.replicas / 2 + 1, cluster.replicas / 2 + 1, cluster.replicas});
    if (cluster.min_in_sync != 0) engine.replication.max_lag = any_of({400_ms, 1_s});
  }

  /// Tasks that are busy have a backlog after each recovery, and let barriers wait.
  void make_costs() {
    sometimes(adapter::engine_of(scenario_).costs.per_record, {CpuTime::of(100_us), CpuTime::of(1_ms)});
    // The estimate of the load does not know how many results a join has.
    if (has_columns_)
      adapter::engine_of(scenario_).costs.per_record =
          std::min(adapter::engine_of(scenario_).costs.per_record, CpuTime::of(20_us));
    // Of all that a machine runs at once, if it were as busy as the busiest of it.
    const auto tasks = static_cast<uint32_t>(engine::make_plan(adapter::job_of(scenario_)).tasks.size());
    const adapter::WorkersSpec& workers = adapter::machines_of(scenario_).workers;
    const uint32_t side_by_side = std::max((tasks + workers.count - 1) / workers.count / workers.cores, 1u);
    CpuTime& cost = adapter::engine_of(scenario_).costs.per_record;
    const int64_t normal = engine::CostConfig().per_record.ps;
    while (cost.ps > normal && utilisation_percent(scenario_) * side_by_side > kMostUtilisation)
      cost.ps = std::max(cost.ps / 2, normal);
  }

  Random random_;
  bool has_columns_;
  bool small_ = !one_in(3);  ///< few tasks and records, for longer: protocols take more steps for the same CPU
  harness::Scenario scenario_ = barrier_scenario();
  std::vector<std::string> readable_;
  std::vector<std::string> unread_;
  std::map<std::string, uint32_t> stages_;  ///< windows on the longest way to a vertex
};

}  // namespace

harness::Scenario generate_job(uint64_t seed) { return JobMaker(seed).make(); }

}  // namespace wavetank::flink
