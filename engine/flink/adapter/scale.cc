// The barrier engine's settings in a scaled or warm run.
#include "engine/common/adapter/scale/scale.h"

#include <algorithm>
#include <numeric>

#include "base/ranges.h"
#include "engine/common/adapter/deployment/shortcuts.h"
#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/model/config.h"
#include "engine/common/model/job/graph.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/registry.h"
#include "engine/common/model/record/record.h"
#include "engine/flink/adapter/spec/system.h"
#include "harness/scenario.h"

namespace wavetank::flink {
namespace {

/// Of the warm-up: to elect leaders and deploy the job, and to complete and commit a checkpoint.
constexpr Duration kTimeToDeploy = 6_s;
constexpr Duration kTimeForCheckpoint = 500_ms;
/// CPU time of the simulation, in seconds.
constexpr double kCostOfChannelFlush = 1e-6;
constexpr double kCostOfChannelBarrier = 10e-6;
constexpr double kCostOfSnapshotByte = 3e-9;
/// A bundle takes three hops, so it saves nothing for so few entries.
constexpr uint32_t kFewEntries = 3;
/// From this many channels on, watermarks are cheaper in bundles.
constexpr uint32_t kChannelsForBundles = 8;

Time first_checkpoint(const engine::StartupConfig& startup) {
  return Time{} + startup.first_tasks + startup.warmup + kTimeToDeploy;
}

/// Even with free resources, each fetch and each frame waits for a reply.
Duration time_to_read_history(const harness::Scenario& derived) {
  constexpr double kRecordsPerTaskAndSecond = 3000;
  double seconds = 0;
  for (const adapter::SourceShape& source : adapter::source_shapes(derived)) {
    const uint32_t tasks =
        source.vertex->parallelism == 0 ? source.partitions : std::min(source.vertex->parallelism, source.partitions);
    const Duration history = adapter::workload_of(derived, source.vertex->name).scaling.history;
    seconds += source.rate / adapter::engine_of(derived).weight.record * adapter::seconds_in(history) / tasks /
               kRecordsPerTaskAndSecond;
  }
  return adapter::of_seconds(seconds);
}

/// A barrier waits for whole records, so each may take only a small part of the checkpoint interval.
uint32_t largest_weight(const engine::EngineConfig& config) {
  const int64_t longest_ps = CpuTime::of(std::clamp(config.checkpoint.interval / 30, 50_ms, 1_s)).ps;
  return static_cast<uint32_t>(
      std::clamp<int64_t>(longest_ps / std::max<int64_t>(config.costs.per_record.ps, 1), 1, UINT32_MAX));
}

/// The watermark matters to `vertex` only when it reaches a multiple of the result; 0s: never.
Duration own_watermark_step(const engine::VertexSpec& vertex) {
  const engine::VertexType& type = engine::type_of_vertex(vertex);
  if (!type.keyed || vertex.type == "running_aggregate") return 0_s;
  if (vertex.type == "window_join" || vertex.type == "top_n") return engine::window_length(vertex);
  if (vertex.type != "window" && vertex.type != "sliding_window") return 1_ns;
  const auto window = engine::settings_as<engine::AggregateSettings>(*type.options, vertex.settings);
  return {std::gcd(window.size.ns, std::gcd(window.slide.ns, window.allowed_lateness.ns))};
}

/// The same for all vertices after `vertex`.
Duration downstream_watermark_step(const engine::JobSpec& job, const engine::VertexSpec& vertex) {
  int64_t step = 0;
  for (const engine::VertexSpec& next : job.vertices)
    if (ranges::count(next.inputs, vertex.name) != 0)
      step = std::gcd(step, std::gcd(own_watermark_step(next).ns, downstream_watermark_step(job, next).ns));
  return {step};
}

bool has_idle_timeout(const engine::JobSpec& job) {
  return ranges::any_of(job.vertices, [](const engine::VertexSpec& vertex) {
    return vertex.kind == engine::VertexKind::kSource && engine::source_settings(vertex).idle_timeout != 0_s;
  });
}

/// The records of one batch arrive before the watermark that they cause, so fewer would be late.
bool has_late_records(const harness::Scenario& derived) {
  return ranges::any_of(adapter::source_shapes(derived), [&](const adapter::SourceShape& source) {
    const adapter::WorkloadSpec& workload = adapter::workload_of(derived, source.vertex->name);
    return workload.late.share.ppb != 0 || workload.out_of_order > engine::source_settings(*source.vertex).out_of_order;
  });
}

/// How much later messages may be sent, if all output waits for a checkpoint anyway; otherwise 0s.
Duration unnoticed_delay(const engine::JobSpec& job, const engine::EngineConfig& config) {
  const bool waits = ranges::all_of(job.vertices, [](const engine::VertexSpec& vertex) {
    return vertex.kind != engine::VertexKind::kSink || engine::is_transactional(vertex);
  });
  return waits ? std::min(config.checkpoint.interval / 20, 2_s) : 0_s;
}

/// Makes tasks and producers send fewer messages: direct frames, watermarks in steps, and longer lingering. `derived`
/// must satisfy adapter::takes_shortcuts().
void send_fewer_messages(harness::Scenario& derived) {
  const engine::JobSpec& job = adapter::job_of(derived);
  engine::EngineConfig& config = adapter::engine_of(derived);
  config.channel.direct_up_to = kFewEntries;
  config.request.linger = unnoticed_delay(job, config);
  // Tasks that use bundles flush in step with the clock, which changes a short latency.
  if (config.request.linger != 0_s)
    config.channel.shared_from = std::min(config.channel.shared_from, kChannelsForBundles);
  // Whether an input that was idle counts again depends on its exact watermark.
  const bool idles = has_idle_timeout(job);
  for (const engine::VertexSpec& vertex : job.vertices)
    config.channel.watermark_steps.emplace_back(vertex.name, idles ? 1_ns : downstream_watermark_step(job, vertex));
  if (idles || has_late_records(derived)) return;
  for (const adapter::SourceShape& source : adapter::source_shapes(derived)) {
    Duration& linger = adapter::own_workload(derived, source.vertex->name).linger;
    linger = std::max(linger, config.request.linger);
  }
}

/// Sending buffers and watermarks less often saves little in a narrow job.
Duration flush_delay(const BarrierSystem& system) {
  constexpr size_t kManyChannels = 256;
  const bool wide = engine::make_plan(system.pipeline.job).channels.size() >= kManyChannels;
  return wide && system.pipeline.scale == "auto" ? unnoticed_delay(system.pipeline.job, system.engine) : 0_s;
}

/// With few frames in flight, a task idles while its senders wait for credit from other tasks: 16 frames cost about an
/// eighth of the capacity that 40 have. A barrier waits for them, so more than 16 must fit into a quarter of its
/// interval.
uint32_t fewest_frames_per_task(const engine::EngineConfig& config, const engine::JobSpec& job) {
  int64_t cost_ps = std::max<int64_t>(config.costs.per_record.ps, 1);
  for (const engine::VertexSpec& vertex : job.vertices) cost_ps = std::max(cost_ps, engine::own_cost(vertex).ps);
  const int64_t wait_ps = CpuTime::of(std::min(config.checkpoint.interval / 4, 1_min)).ps;
  return static_cast<uint32_t>(std::clamp<int64_t>(wait_ps / cost_ps / config.weight.record, 16, 40));
}

/// A frame holds at least one record, however heavy. Fewer credits keep the bytes in flight, which a barrier waits for.
uint32_t credits_for(const engine::EngineConfig& config, const engine::JobSpec& job) {
  const uint32_t fewest = (fewest_frames_per_task(config, job) - 1) / engine::make_plan(job).slots + 1;
  const uint64_t frame = uint64_t{config.weight.record_bytes()} * sizeof(engine::Record);
  const uint64_t credits = config.channel.credits;
  return static_cast<uint32_t>(
      std::min(std::max<uint64_t>(credits * config.channel.buffer.bytes / frame, fewest), credits));
}

}  // namespace

adapter::ScaleRules BarrierSystem::scale_rules() const {
  const auto channels = static_cast<double>(engine::make_plan(pipeline.job).channels.size());
  const Duration interval = engine.checkpoint.interval;
  const Duration flush = std::max({engine.channel.buffer_timeout, flush_delay(*this), 1_ms});
  return {
      .warm_up = first_checkpoint(engine.startup) - Time{} + engine.startup.snapshot + kTimeForCheckpoint + interval,
      .commit_interval = interval,
      .largest_weight = largest_weight(engine),
      .weight_limit = "engine.checkpoint.interval",
      .cold_because = copies.count > 1 ? "pipeline copies" : "",
      .idle_cost = channels * (kCostOfChannelFlush / adapter::seconds_in(flush) +
                               kCostOfChannelBarrier / adapter::seconds_in(interval)),
      .snapshot_byte_cost = engine.checkpoint.incremental ? 0 : kCostOfSnapshotByte,
      .checkpoints_to_store = true,
      .watermark_delay = std::max(flush_delay(*this) - engine.watermark_interval, 0_s)};
}

void BarrierSystem::apply_scale(harness::Scenario& scenario, uint64_t seed) {
  if (pipeline.derived->warm) {
    const Duration reading = time_to_read_history(scenario);
    engine.checkpoint.first_trigger = first_checkpoint(engine.startup) + reading;
    // Each seed starts at another phase of the checkpoint cycle.
    const auto interval = static_cast<uint64_t>(engine.checkpoint.interval.ns);
    scenario.warm_up = scenario.warm_up + reading -
                       Duration{static_cast<int64_t>(Random::scale(Random(seed).child("warm-up").next(), interval))};
  }
  if (pipeline.derived->weight == 1) return;
  engine.channel.credits = credits_for(engine, pipeline.job);
  engine.channel.buffer_timeout = std::max(engine.channel.buffer_timeout, flush_delay(*this));
  engine.watermark_interval = std::max(engine.watermark_interval, flush_delay(*this));
  if (adapter::takes_shortcuts(scenario)) send_fewer_messages(scenario);
}

}  // namespace wavetank::flink
