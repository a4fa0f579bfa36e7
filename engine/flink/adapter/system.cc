// The barrier engine's nodes, sections and kind.
#include "engine/flink/adapter/spec/system.h"

#include <utility>

#include "base/ranges.h"
#include "engine/common/adapter/spec/caveats.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/adapter/spec/plan_variants.h"
#include "engine/common/adapter/verdict/unread_input.h"
#include "engine/common/adapter/workload/partitioning.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/external/table_read.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/flink/adapter/copies/instance.h"
#include "engine/flink/adapter/copies/invariants.h"
#include "engine/flink/adapter/invariants/invariants.h"
#include "engine/flink/adapter/reader/checkpoint_costs.h"
#include "engine/flink/adapter/run/engine.h"
#include "engine/flink/adapter/run/traits.h"
#include "engine/flink/adapter/spec/copy_roster.h"
#include "engine/flink/adapter/spec/difference_names.h"
#include "engine/flink/adapter/spec/pods.h"
#include "engine/flink/adapter/spec/spec.h"
#include "engine/flink/adapter/verdict/deploy_savepoints.h"
#include "engine/flink/adapter/world/vocabulary.h"
#include "engine/flink/model/control/region_events.h"
#include "engine/flink/model/control/restart.h"
#include "engine/kafka/adapter/replication/caveats.h"
#include "engine/kafka/adapter/replication/log.h"

namespace wavetank::flink {
namespace {

/// What `init` writes. Follows the `version`, `name` and `system` lines.
constexpr std::string_view kStarterScenario =
    R"(summary: A worker crashes, and every record is still counted exactly once.

cluster:
  workers: {count: 3, slots: 2}    # TaskManagers, and task slots on each

job:
  # state: 200GB    # the size of a full checkpoint
  # busy: 40%       # the load of the busiest task; this is the default
  sources:
    orders: {partitions: 4, out_of_order: 500ms}    # the watermark lags event time by 500 ms
  operators:
    per_customer: {from: orders, window: {tumbling: 5s, aggregate: sum}, parallelism: 4}
  sinks:
    totals: {from: per_customer}                    # transactional: commits on each checkpoint

# Generated input. To replay your own events instead:
#   workload: {file: orders.csv, key: customer, time: time, value: amount}
workload: {rate: 200/s, keys: {count: 500}, duration: 2min, out_of_order: 400ms}

engine:
  checkpoint: {interval: 10s}    # execution.checkpointing.interval
  # heartbeat: {timeout: 50s}    # heartbeat.timeout; this is the default

# The common faults are crash, power_off, pause, partition, delay, resend, surge and deploy.
# `wavetank explain faults` describes them.
faults:
  # `phase: any` tries different moments of the checkpoint cycle, beginning with the worst.
  - {at: 12s, phase: any, crash: worker-2, for: 3s}    # it restarts after 3 s
  # - {at: 80s, partition: worker-1, for: 4s}

expect:
  exactly_once: true    # no record is lost or duplicated
  late: 0               # a window may drop no record as late
  recovery_time: 90s    # from the fault until the job has caught up
  # output_gap: 2min    # the longest time without new output
)";

std::vector<InvariantName> barrier_invariant_names() {
  std::vector<InvariantName> names;
  for (const harness::InvariantDescription& description : invariant_descriptions())
    names.push_back(name_of(description));
  for (const InvariantName& name : kafka::log_invariant_names()) names.push_back(name);
  for (const InvariantName& name : copy_invariant_names()) names.push_back(name);
  names.push_back(kDeploySavepoint);
  return names;
}

}  // namespace

std::vector<Section> BarrierSystem::sections() {
  std::vector<Section> all = adapter::PipelineSystem::sections();
  all.push_back({"copies", &copies_options(), &copies, "Runs the pipeline several times behind a load balancer."});
  return all;
}

Roster BarrierSystem::roster() const {
  Roster roster;
  roster.add({.name = "coordinator", .count = machines.coordinators, .redundancy = Redundancy::kQuorum})
      .add(worker_role())
      .add({.name = "broker", .count = machines.brokers})
      .add({.name = "store",
            .count = machines.stores,
            .disk_read = machines.store_disk.read,
            .disk_write = machines.store_disk.write,
            .per_client = machines.object_store.per_client})
      .add({.name = "client", .count = machines.clients, .client = true, .needed_peers = std::vector<std::string>()})
      .add({.name = "console",
            .client = true,
            .observer = true,
            .needed_peers = std::vector<std::string>{"broker", "database"}});
  const std::vector<engine::VertexSpec>& vertices = pipeline.job.vertices;
  if (ranges::any_of(vertices, engine::uses_database)) roster.add({.name = "database"});
  if (const auto lookups = ranges::count_if(vertices, engine::is_lookup); lookups > 0)
    roster.add({.name = "service", .count = static_cast<uint32_t>(lookups)});
  if (machines.replicates_as_kafka()) roster.add({.name = "controller", .count = machines.controllers});
  if (!pipeline.job.vertices.empty()) roster.tasks = adapter::names_of_all_tasks(pipeline, machines.workers, engine);
  roster.unreachable_events = barrier_unreachable_events(adapter::has_bounded_input(pipeline));
  if (pipeline.job.vertices.empty() || !engine::flink::restarts_by_region(engine) ||
      (pipeline.rescale.empty() && engine::make_plan(pipeline.job).regions < 2))
    for (const EventType& event : engine::flink::region_events())
      roster.unreachable_events.emplace(
          event.name, "occurs only with `engine.restart.scope: region`, in a job whose tasks are not all connected");
  roster = with_copies(std::move(roster), copies.count);
  add_pods(engine, roster);
  return roster;
}

std::unique_ptr<Instance> BarrierSystem::deploy(Run& run) const {
  auto& simulation = dynamic_cast<harness::Simulation&>(run);
  if (copies.count > 1) return deploy_copies(simulation);
  return deploy_barrier_job(simulation, simulation.roster(), simulation.history());
}

oracle::Guarantee BarrierSystem::guarantee() const {
  return adapter::claimed_guarantee(pipeline.job, engine.checkpoint.aligns());
}

std::optional<faults::Cycle> BarrierSystem::cycle() const {
  if (engine.checkpoint.interval == 0_s) return {};
  return faults::Cycle{.name = "checkpoint",
                       .length = std::max(engine.checkpoint.interval, engine.checkpoint.min_pause),
                       .begin = "checkpoint.triggered",
                       .part = "snapshot.stored",
                       .end = "checkpoint.completed"};
}

std::optional<Duration> BarrierSystem::commit_timeout() const {
  if (engine.transaction_renewal || !engine::has_kafka_transactions(pipeline.job.vertices)) return {};
  return engine.transaction_timeout;
}

SearchHints BarrierSystem::hints() const { return {.timeout = engine.heartbeat.timeout, .excluded_faults = {}}; }

harness::SystemAlias BarrierSystem::alias() const {
  return {.name = system_traits().alias,
          .summary = "A model of Apache Flink, with its defaults, failure behaviour and measured start-up times.",
          .key = "engine.profile",
          .value = "flink-2",
          .incompatible = "wavetank",
          .applies = engine.profile != "wavetank"};
}

void BarrierSystem::adjust_defaults(harness::Scenario& defaults) const {
  adapter::engine_of(defaults) = engine::settings_of_profile(engine.profile, engine.restart.strategy);
  adapter::engine_of(defaults).profile = engine::EngineConfig().profile;
  set_written_checkpoint_defaults(*this, adapter::engine_of(defaults));
  defaults.expect.converge_within = default_converge_within(engine);
  if (engine.kubernetes.native()) adapter::engine_of(defaults).slots.provider = "on_demand";
}

const SystemKind& barrier_kind() {
  static const SystemKind kKind = [] {
    SystemKind kind = system_kind<BarrierSystem>("barrier", {});
    kind.vocabulary = barrier_vocabulary();
    kind.vocabulary_version = engine::kEventVocabularyVersion;
    kind.summary = "A stream engine that checkpoints by barriers, as Flink does.";
    kind.differences = kafka::log_difference_names();
    kind.differences.insert(kind.differences.end(),
                            {adapter::kKafkaTimeoutLimits, adapter::kRocksDbDiskError, adapter::kAddedPartitions,
                             adapter::kRetentionTiming, adapter::kScaledRun});
    std::ranges::copy(kDifferenceNames, std::back_inserter(kind.differences));
    kind.invariants = barrier_invariant_names();
    kind.traits = &system_traits();
    kind.example = kStarterScenario;
    return kind;
  }();
  return kKind;
}

}  // namespace wavetank::flink
