// From the plan, the ledger and the settings to the inputs of the invariants.
#include "engine/flink/adapter/verdict/circumstances.h"

#include <algorithm>
#include <initializer_list>
#include <map>

#include "base/ranges.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/adapter/spec/plan_variants.h"
#include "engine/common/model/checkpoint/pending.h"
#include "engine/common/model/checkpoint/state_parts.h"
#include "engine/common/model/log/reader.h"
#include "engine/common/model/operators/fallible_operator.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/log_source.h"
#include "engine/common/model/operators/registry.h"
#include "engine/common/model/record/record.h"
#include "engine/common/model/retry/retry.h"
#include "engine/flink/adapter/evidence/plan_history.h"
#include "engine/flink/adapter/reader/lints.h"
#include "engine/flink/adapter/reader/planned_load.h"
#include "engine/flink/adapter/reader/spill.h"
#include "engine/flink/adapter/reader/utilisation.h"
#include "engine/flink/adapter/spec/copies.h"
#include "engine/flink/adapter/spec/external_limits.h"
#include "engine/flink/adapter/verdict/declared_services.h"
#include "engine/flink/model/control/adaptive_scheduler.h"
#include "engine/flink/model/store/transfer.h"

namespace wavetank::flink {
namespace {

uint64_t widest_row_bytes(const harness::Scenario& scenario) {
  uint32_t width = 0;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).vertices)
    width = std::max(width, vertex.schema.width());
  return engine::row_bytes(width);
}

uint64_t largest_entry_bytes(const harness::Scenario& scenario) {
  uint64_t bytes = widest_row_bytes(scenario);
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).vertices)
    for (const Setting& setting : vertex.settings)
      if (ByteSize size; setting.key == "entry_size" && parse_option(setting.values.front(), size))
        bytes = std::max(bytes, size.bytes);
  return bytes;
}

/// The bits a second at which a store gives out what it has; never 0.
uint64_t store_speed(const harness::Scenario& scenario) {
  if (const auto per_client = adapter::object_store_bandwidth(scenario)) return per_client->bits_per_second;
  const harness::ClusterSpec& cluster = scenario.cluster;
  const uint64_t disk = adapter::machines_of(scenario).store_disk.read.value_or(cluster.disk.bandwidth).bits_per_second;
  return std::max<uint64_t>(std::min(disk, cluster.network.bandwidth.bits_per_second), 1);
}

/// True if a fault of one of `kinds` touched a node of one of `groups`.
bool touched(const faults::Injector& injector, std::initializer_list<std::string_view> kinds,
             std::initializer_list<std::vector<NodeId>> groups, bool only_permanent = false) {
  for (size_t i = 0; i < injector.ledger().size(); ++i) {
    const faults::LedgerEntry& fault = injector.ledger()[i];
    if (fault.touched == 0 || ranges::count(kinds, fault.kind) == 0) continue;
    if (only_permanent && fault.end != Time::never()) continue;
    const std::vector<NodeId>& nodes = injector.harms()[i].nodes;
    for (const std::vector<NodeId>& group : groups)
      if (nodes.empty() || std::ranges::find_first_of(nodes, group) != nodes.end()) return true;
  }
  return false;
}

/// How long work takes on the slowest worker under the worst fault, in percent of its time at speed 1.
int64_t slowest_percent(const harness::Scenario& scenario) {
  uint32_t percent = 100;
  for (const faults::Fault& fault : scenario.faults.faults)
    for (const Setting& setting : fault.arguments)
      if (uint32_t slower = 0;
          fault.kind == "slow_cpu" && setting.key == "percent" && parse_option(setting.values.front(), slower))
        percent = std::max(percent, slower);
  const engine::StartupConfig& startup = adapter::engine_of(scenario).startup;
  const int64_t cold = startup.warmup == 0_s ? 100 : startup.warmup_percent;
  // Other machines than workers have speed 1.
  return percent * cold * 10 / std::min(adapter::slowest_speed_permille(adapter::machines_of(scenario).workers), 1000U);
}

/// The time that one record waits for the disk if each operator reads its state from there; 0 with unlimited memory.
Duration most_state_read_time(const harness::Scenario& scenario) {
  if (adapter::machines_of(scenario).workers.memory.bytes == 0) return {};
  return state_read_time(scenario) *
         ranges::count(adapter::job_of(scenario).vertices, engine::VertexKind::kOperator, &engine::VertexSpec::kind);
}

/// The share of its time that a task may wait for the disk, in percent: as if one task read all state from there.
int64_t most_state_read_percent(const harness::Scenario& scenario) {
  if (adapter::machines_of(scenario).workers.memory.bytes == 0) return 0;
  const double rate = std::ranges::max(input_rates(scenario));
  return static_cast<int64_t>(std::min(rate * static_cast<double>(most_state_read_time(scenario).ns) / 1e7, 100.0));
}

/// The `cost` settings of all operators, added up.
CpuTime own_costs(const engine::JobSpec& job) {
  CpuTime sum;
  for (const engine::VertexSpec& vertex : job.vertices) sum += engine::own_cost(vertex);
  return sum;
}

/// The share of time in which the busiest task works or waits, in the plan where that is largest.
int64_t busiest_percent(const harness::Scenario& scenario) {
  const auto busy = [](const harness::Scenario& each) -> int64_t {
    int64_t working = utilisation_percent(each) + most_state_read_percent(each);
    // utilisation_percent() leaves out operators with a `cost` of their own.
    if (ranges::any_of(adapter::job_of(each).vertices,
                       [](const auto& vertex) { return engine::own_cost(vertex).ps != 0; }))
      working = std::max(working, static_cast<int64_t>(100 * utilisation_of(each).task));
    // One copy may get the load of all.
    return working * copy_count(each) + waiting_percent(each) + sync_time_percent(each);
  };
  int64_t busiest = busy(scenario);
  for (const engine::PlanVariant& variant : adapter::plan_variants(scenario))
    busiest = std::max(busiest, busy(under_plan(scenario, variant)));
  return busiest;
}

/// What the steps of `rescale` can add to a recovery that they fall into.
Duration rescale_time(const harness::Scenario& scenario) {
  Duration time;
  for (const adapter::RescaleStep& step : adapter::pipeline_of(scenario).rescale)
    time += step.restart_after + adapter::engine_of(scenario).startup.first_tasks + restart_limit(scenario);
  return time;
}

}  // namespace

std::vector<NodeAway> nodes_away(const faults::History& history) {
  std::vector<NodeAway> away;
  std::map<NodeId, size_t> open;  // its span that has not ended
  for (const faults::NodeMark& mark : history.node_marks()) {
    const bool well = mark.state == NodeState::kUp && mark.partitions == 0;
    const auto place = open.find(mark.node);
    if (well && place != open.end()) {
      away[place->second].span.ended = mark.at;
      open.erase(place);
    } else if (!well && place == open.end()) {
      open[mark.node] = away.size();
      away.push_back({mark.node, {mark.at}});
    }
  }
  return away;
}

Damage damage_of(const engine::Layout& layout, const faults::Injector& injector) {
  const std::vector<NodeId> coordinators =
      layout.coordinators.empty() ? std::vector<NodeId>{layout.coordinator} : layout.coordinators;
  Damage damage;
  damage.displaced = touched(injector, {"second_instance"}, {layout.brokers, {layout.database}});
  damage.disks_keep =
      !touched(injector, {"corrupt_disk", "replace"}, {coordinators, layout.brokers, {layout.database}});
  damage.stores_sound =
      !touched(injector, {"corrupt_disk", "replace", "misread_disk", "fail_disk"}, {coordinators, layout.stores}) &&
      !touched(injector, {"power_off"}, {coordinators, layout.stores}, true);
  return damage;
}

ReplicatedLogInputs replication_of(const harness::Scenario& scenario, const Damage& damage) {
  const adapter::MachinesSpec& machines = adapter::machines_of(scenario);
  return {machines.replicas == 1 || adapter::engine_of(scenario).replication.fsync == "each", machines.min_in_sync,
          damage};
}

HeartbeatLimits heartbeat_limits(const harness::Scenario& scenario) {
  // A network that loses messages at any time loses some heartbeats in a row, sooner or later.
  if (scenario.cluster.network.loss != Probability::never()) return {.lossy = true};
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  return {.heard_within = config.heartbeat.timeout - 2 * config.heartbeat.interval};
}

Duration worker_silence(const engine::EngineConfig& config) {
  return config.heartbeat.timeout + config.heartbeat.interval;
}

ChannelLimits channel_limits_of(const adapter::Deployment& deployment) {
  const harness::Scenario& scenario = *deployment.scenario;
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  const engine::Plan& plan = deployment.plan;
  using Picoseconds = __int128;
  const auto twice = [](Picoseconds time) {
    return Duration{static_cast<int64_t>(std::min<Picoseconds>(2 * time / 1000, (10'000 * 1_s).ns))};
  };
  const auto on_core = [&](CpuTime cost) { return Picoseconds{cost.ps} * slowest_percent(scenario) / 100; };
  const uint64_t bandwidth = scenario.cluster.network.bandwidth.bits_per_second;
  const Picoseconds on_link = bandwidth == 0 ? 0 : Picoseconds{8'000'000'000'000} / bandwidth + 1;  // a byte
  const Picoseconds hop = (2 * on_core(config.costs.per_byte_serialised) + on_link) * widest_row_bytes(scenario);
  const Picoseconds record =
      on_core(config.costs.per_record * std::ssize(deployment.job.vertices) + own_costs(deployment.job)) +
      hop * plan.chains.size() + Picoseconds{most_state_read_time(scenario).ns} * 1000;
  const uint64_t records = deployment.inputs.records();
  const Picoseconds frames = on_core(config.costs.per_message) * plan.channels.size() * config.channel.credits;
  // Partly filled buffers take a round trip each when credit is short.
  const Duration round_trips =
      32 * std::ssize(plan.chains) * scenario.cluster.network.latency.quantile(UINT64_MAX / 4 * 3);
  ChannelLimits limits;
  limits.drain = config.channel.resend_max + 4 * config.channel.resend + round_trips +
                 2 * passing_time(scenario, records * config.weight.record) +
                 twice(record * records * config.weight.record + frames +
                       on_core(CpuTime::of(config.checkpoint.sync_time)) * plan.tasks.size());
  limits.input_records = static_cast<int64_t>(records);
  limits.per_1024_records = twice(record * config.weight.record * 1024);
  const engine::CheckpointConfig& checkpoint = config.checkpoint;
  limits.per_state_mib = twice((on_core(config.costs.per_snapshot_byte + checkpoint.sync_cost + checkpoint.async_cost +
                                        checkpoint.compaction_cost) +
                                on_link * adapter::machines_of(scenario).stores)
                               << 20);
  for (const engine::TaskPlan& task : plan.tasks)
    if (ranges::any_of(plan.chains[task.chain].vertices, [&](uint32_t vertex) {
          return deployment.job.vertices[vertex].kind == engine::VertexKind::kSink ||
                 engine::is_fallible(deployment.job.vertices[vertex]);
        }))
      limits.external_writers.push_back(task.task);
  return limits;
}

std::shared_ptr<const PlanHistory> plans_of(const adapter::Deployment& deployment, const faults::History& history) {
  if (deployment.variants.empty()) return nullptr;
  const engine::EngineConfig& config = adapter::engine_of(*deployment.scenario);
  auto plans = std::make_shared<PlanHistory>();
  for (size_t i = 0; i < history.outline().size(); ++i) plans->observe(history.outline()[i]);
  plans->planned_steps = static_cast<uint32_t>(adapter::pipeline_of(*deployment.scenario).rescale.size());
  if (!config.scheduler.adapts()) return plans;
  for (const engine::PlanVariant& variant : deployment.variants) plans->adaptive_slots.push_back(variant.slots);
  plans->scale_up_limit = std::max({config.scheduler.cooldown, config.scheduler.scale_up_delay,
                                    engine::flink::longest_checkpoint_wait(config)}) +
                          5_s;
  return plans;
}

Topology topology_of(const adapter::Deployment& deployment) {
  Topology topology;
  topology.chain_of_task.resize(1);
  for (const engine::TaskPlan& task : deployment.plan.tasks) topology.chain_of_task.push_back(task.chain);
  for (const engine::EdgePlan& edge : deployment.plan.edges) topology.edges.push_back({edge.from_chain, edge.to_chain});
  for (const engine::ChannelPlan& channel : deployment.plan.channels)
    topology.channels.push_back({channel.from_task, channel.to_task});
  for (const engine::TopicPlan& topic : deployment.plan.topics) {
    topology.topic_names.push_back(topic.vertex);
    if (!topic.input) topology.output_topics.push_back(topic.topic);
  }
  topology.task_names = deployment.task_names();
  return topology;
}

Duration passing_time(const harness::Scenario& scenario, uint64_t records) {
  const engine::EngineConfig& engine = adapter::engine_of(scenario);
  const uint64_t in_buffer =
      std::max<uint64_t>(engine.channel.buffer.bytes / widest_row_bytes(scenario), 2 * uint64_t{engine.weight.record});
  const Duration round_trip = 2 * scenario.cluster.network.latency.quantile(UINT64_MAX / 4 * 3);
  return round_trip * static_cast<int64_t>(records / (in_buffer * engine.channel.credits));
}

Duration answer_limit(const harness::Scenario& scenario) {
  const engine::RequestConfig& request = adapter::engine_of(scenario).request;
  const Duration once = request.timeout + request.backoff_max;
  const uint64_t always = Probability::always().ppb;
  const uint64_t arrives = always - std::min<uint64_t>(scenario.cluster.network.loss.ppb, always);
  const uint64_t fails = always - arrives * arrives / always;  // the request or its reply is lost
  // So many attempts that not one in a million exchanges needs more.
  constexpr uint64_t kRare = 1000;
  constexpr uint32_t kMostAttempts = 1000;
  Duration repeated;
  uint32_t attempt = 0;
  Random unused(0);
  const engine::Backoff backoff{request.backoff, request.backoff_max};
  for (uint64_t left = fails; left > kRare && attempt < kMostAttempts; left = left * fails / always)
    repeated += request.timeout + backoff.delay(attempt++, unused);
  return std::max(once, repeated);
}

Duration restart_limit(const harness::Scenario& scenario) {
  const engine::RequestConfig& request = adapter::engine_of(scenario).request;
  // As long as Attempts wait between two questions for something large, with their jitter.
  const Duration asked_again = request.timeout * 8 + request.backoff_max + request.backoff_max / 5;
  // The manifest is read behind the chunks that tasks of the last attempt had asked for.
  const adapter::WorkersSpec& workers = adapter::machines_of(scenario).workers;
  const uint64_t tasks = uint64_t{workers.count} * workers.slots * adapter::job_of(scenario).vertices.size();
  const Duration queued = 1_s * static_cast<int64_t>(tasks * engine::flink::kChunkBytes * 8 / store_speed(scenario));
  const engine::SchedulerConfig& scheduler = adapter::engine_of(scenario).scheduler;
  const Duration stabilization = scheduler.adapts() ? engine::flink::stabilization_timeout(scheduler) : 0_s;
  return std::max(asked_again, answer_limit(scenario)) + queued + stabilization + 5_s;
}

/// At most: as if every operator kept every record. Deployments that take longer than they may are begun again, with
/// twice the time.
Duration restore_limit(const harness::Scenario& scenario, uint64_t records) {
  const engine::EngineConfig& engine = adapter::engine_of(scenario);
  const uint64_t kept = records / engine.weight.record * adapter::job_of(scenario).vertices.size();
  const auto bits = static_cast<unsigned __int128>(kept) * engine.weight.state * largest_entry_bytes(scenario) * 8;
  constexpr uint64_t kLongest = 1'000'000'000;  // seconds
  const auto seconds = static_cast<int64_t>(std::min<unsigned __int128>(bits / store_speed(scenario), kLongest));
  const Duration once = seconds * 1_s;
  return once < engine.deployment.timeout ? once : 4 * once;
}

std::optional<Duration> calm_recovery_limit(const harness::Scenario& scenario) {
  constexpr int64_t kMostBusy = 50;  // percent
  const engine::EngineConfig& engine = adapter::engine_of(scenario);
  const int64_t busy = busiest_percent(scenario);
  if (busy > kMostBusy) return std::nullopt;
  // What had come in while the job stood still, and since the last checkpoint; spare speed takes it away again.
  Duration input;
  uint64_t records = 0;
  int64_t partitions = 0;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).sources()) {
    const adapter::WorkloadSpec& workload = adapter::workload_of(scenario, vertex.name);
    if (!workload.file.empty()) return std::nullopt;
    input = std::max(input, workload.duration);
    partitions += engine::source_settings(vertex).partitions;
    records += workload.rate.per_hour * static_cast<uint64_t>(workload.duration / 1_s + 1) / 3600;
  }
  const Duration catching_up = (input + engine.checkpoint.interval) * (2 * busy) / (100 - busy);
  // A client may have something to repeat for each of its partitions, and has one budget for all of them.
  const Duration repeating = 1_s * partitions / int64_t{std::max(engine.retry_budget.per_second, 1u)};
  return restart_limit(scenario) + engine.heartbeat.timeout + engine.checkpoint.timeout + engine.startup.process +
         engine.startup.first_tasks + 2 * engine.startup.warmup + catching_up + repeating +
         passing_time(scenario, records) + restore_limit(scenario, records) + lookup_recovery_time(scenario) +
         2 * table_read_time(scenario) + rescale_time(scenario);
}

Duration delivery_limit(const harness::Scenario& scenario) {
  Duration longest_commit = 0_s;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).vertices)
    if (vertex.kind == engine::VertexKind::kSink)
      longest_commit = std::max(longest_commit, engine::sink_settings(vertex).commit_time);
  return 5_s + longest_commit + (retries_without_faults(scenario) ? answer_limit(scenario) : 0_s);
}

Duration reading_time(const harness::Scenario& scenario, uint64_t records) {
  const uint64_t bits_per_second = scenario.cluster.network.bandwidth.bits_per_second;
  const auto bits = static_cast<unsigned __int128>(records) * adapter::engine_of(scenario).weight.record_bytes() *
                    widest_row_bytes(scenario) * 8;
  return bits_per_second == 0 ? 0_s : static_cast<int64_t>(bits / bits_per_second) * 1_s;
}

CheckpointPace pace_of(const engine::EngineConfig& settings) {
  const engine::CheckpointConfig& config = settings.checkpoint;
  return {config.interval,
          config.timeout,
          config.min_pause,
          config.tolerable_failures,
          engine::retained_checkpoints(config),
          config.incremental ? engine::most_state_parts(config) : 0,
          config.rollback,
          settings.growing_timeouts,
          config.max_concurrent,
          settings.unaligned()};
}

std::optional<RetentionLimits> retention_of(const harness::Scenario& scenario) {
  const engine::RetentionConfig& config = adapter::engine_of(scenario).retention;
  if (!config.bounded()) return std::nullopt;
  RetentionLimits limits;
  limits.waits_for_job = config.waits_for_job;
  // A log that was read back from a disk may not know its weight.
  if (config.size.bytes != 0) limits.records = config.size.bytes / sizeof(engine::Record);
  if (config.time != Duration{}) limits.time = config.time;
  return limits;
}

Duration longest_work(const adapter::Deployment& deployment) {
  const engine::EngineConfig& config = adapter::engine_of(*deployment.scenario);
  const adapter::WorkersSpec& workers = adapter::machines_of(*deployment.scenario).workers;
  size_t chain = 1;
  for (const engine::ChainPlan& plan : deployment.plan.chains) chain = std::max(chain, plan.vertices.size());
  // Weight makes buffers hold fewer records and each cost more: a buffer is the same work.
  const auto records = static_cast<int64_t>(config.channel.buffer.bytes / sizeof(engine::Record));
  const int64_t turns = (workers.slots + workers.cores - 1) / workers.cores;
  const CpuTime buffer = (config.costs.per_record * static_cast<int64_t>(chain) + own_costs(deployment.job)) * records;
  const CpuTime work = buffer + CpuTime::of(config.checkpoint.sync_time);
  return Duration{work.ps / 1000 * turns / 100 * slowest_percent(*deployment.scenario)} +
         most_state_read_time(*deployment.scenario) * records;
}

BufferLimits buffers_of(const harness::Scenario& scenario) {
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  // Of one frame, of results that its watermark makes due, and what lay in the buffers of some lanes before.
  constexpr uint64_t kBuffers = 8;
  uint32_t lightest = config.weight.record_bytes();
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).vertices)
    lightest = std::min(lightest, vertex.output_weight.of(config.weight.record_bytes()));
  const uint64_t record = sizeof(engine::Record) * uint64_t{lightest};
  return {.credits = config.channel.credits,
          .batches = engine::LogSink::kMostBatchesWaiting,
          .records = kBuffers * std::max<uint64_t>(config.channel.buffer.bytes / record, 16),
          .fetched = engine::ReaderOptions{}.max_bytes / record,
          .fan_out = ranges::any_of(adapter::job_of(scenario).vertices, [](const engine::VertexSpec& vertex) {
            return engine::type_of_vertex(vertex).combines || vertex.type == "flat_map" ||
                   vertex.type == "sliding_window";
          })};
}

}  // namespace wavetank::flink
