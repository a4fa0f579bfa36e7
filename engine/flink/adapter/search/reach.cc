// Working out ranges from a scenario, without running it.
#include <algorithm>
#include <array>

#include "base/ranges.h"
#include "engine/common/adapter/deployment/deployment.h"
#include "engine/common/adapter/spec/plan_variants.h"
#include "engine/common/model/external/table_read.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/kafka_config.h"
#include "engine/common/model/operators/fallible_operator.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/flink/adapter/search/motifs.h"
#include "engine/flink/adapter/search/search.h"
#include "engine/flink/adapter/spec/copies.h"
#include "engine/kafka/model/replication/events.h"
#include "harness/reader/roster.h"
#include "wavetank/system.h"

namespace wavetank::flink {
namespace {

constexpr uint32_t kMostOccurrences = 200;

/// What only several coordinators say and do, beside all that is called "consensus.".
constexpr std::array<std::string_view, 3> kOfSeveralCoordinators{"job.taken-over", "worker.register-again",
                                                                 "worker.goes-on"};

/// The same of replicas of a partition.
constexpr std::array<std::string_view, 10> kOfReplicas{
    "log.recovery-request", "log.recovery-reply", "log.request-vote", "log.vote",
    "log.append-entries",   "log.appended",       "log.timeout-now",  "log.not-leading",
    "log.leader-unreached", "partition.led"};

/// And of those that fetch.
constexpr std::array<std::string_view, 4> kOfInSync{"partition.in-sync", "partition.truncated", "log.replica-fetch",
                                                    "log.diverging-epoch"};

/// Coordinators never do.
constexpr std::array<std::string_view, 2> kOfNoCoordinator{"consensus.fetch", "consensus.diverging-epoch"};

/// And of replicas that do not sync.
constexpr std::array<std::string_view, 2> kOfUnsynced{"consensus.recovering", "consensus.unclean-election"};

/// What is only said while a job does not run for long.
constexpr std::array<std::string_view, 2> kOfUnreadable{"log.keep-transactions", "log.transactions-kept"};

/// What only a disk brings about that is beyond repair.
constexpr std::string_view kOfOnlyCopy = "log.damaged";

/// What is only said where logs are trimmed.
constexpr std::array<std::string_view, 4> kOfRetention{"log.commit-offset", "log.install-snapshot", "log.trimmed",
                                                       "checkpoint.notify-oldest"};

/// Of the order of magnitude, so that most occurrences that are drawn come.
uint32_t occurrences(const EventType& event, uint32_t checkpoints, uint32_t tasks) {
  const auto of_tasks = ranges::find(event.values, "task") != event.values.end();
  const bool of_checkpoint = ranges::find(event.values, "checkpoint") != event.values.end() &&
                             !event.name.starts_with("task.") && event.name != "job.deploying";
  const uint32_t each = of_tasks ? tasks : 1;
  return std::clamp(of_checkpoint ? checkpoints * each : 2 * each, 1u, kMostOccurrences);
}

std::vector<harness::search::EventPlace> event_places(const harness::Scenario& scenario, const Roster& roster,
                                                      uint32_t checkpoints, uint32_t tasks) {
  std::vector<harness::search::EventPlace> all;
  for (const EventType& event : scenario.system.kind().vocabulary.events()) {
    if (event.level == EventLevel::kAccounting || roster.unreachable_events.contains(event.name)) continue;
    const uint32_t most = occurrences(event, checkpoints, tasks);
    if (event.phases.empty()) all.push_back({std::string(event.name), {}, most});
    for (const std::string_view phase : event.phases)
      all.push_back({std::string(event.name), std::string(phase), most});
  }
  return all;
}

/// Whether an event or a message belongs to a feature that the job does not use.
bool of_unused_feature(std::string_view name, const harness::Scenario& scenario) {
  const auto job_has = [&](const auto& feature) { return ranges::any_of(adapter::job_of(scenario).vertices, feature); };
  if (name == "source.skipped")
    return !job_has([](const engine::VertexSpec& vertex) {
      return ranges::count(vertex.settings, "offset_reset", &Setting::key) != 0;
    });
  if (name.starts_with("balancer."))
    return copy_count(scenario) == 1 || (name.starts_with("balancer.positions") &&
                                         copies_of(scenario).method() != engine::flink::balancer::Method::kLeastBusy);
  if (name == "rescale.planned" || name == "rescale.completed")
    return adapter::pipeline_of(scenario).rescale.empty() && !adapter::engine_of(scenario).scheduler.adapts();
  if (name.starts_with("rescale.") || name.starts_with("savepoint."))
    return adapter::pipeline_of(scenario).rescale.empty();
  if (name.starts_with("rpc.")) return !adapter::engine_of(scenario).models_flink();
  if (name.starts_with("lookup.")) return !job_has(engine::is_lookup);
  if (name.starts_with("record.")) return !job_has(engine::is_fallible);
  if (name.starts_with("table.")) return !job_has(engine::uses_database);
  if (name == "state.spilled") return adapter::machines_of(scenario).workers.memory.bytes == 0;
  if (name == "state.compacted") return adapter::engine_of(scenario).checkpoint.level_size.bytes == 0;
  if (name == "barrier.overtaken") return adapter::engine_of(scenario).checkpoint.aligns();
  return name == "watermark.idle" && !job_has([](const engine::VertexSpec& vertex) {
           return ranges::count(vertex.settings, "idle_timeout", &Setting::key) != 0;
         });
}

/// Whether an event or a message belongs to the kind of replication that the brokers do not use.
bool of_other_replication(std::string_view name, const harness::Scenario& scenario) {
  static const std::vector<EventType> kKafkaEvents = kafka::replication_events();
  static const std::vector<MessageName> kKafkaMessages = kafka::replication_messages();
  if (!adapter::machines_of(scenario).replicates_as_kafka())
    return ranges::count(kKafkaEvents, name, &EventType::name) +
               ranges::count(kKafkaMessages, name, &MessageName::name) !=
           0;
  if (name == "partition.led" || name == "log.not-leading") return false;
  return ranges::count(kOfReplicas, name) + ranges::count(kOfInSync, name) != 0 || name == "broker.write-refused" ||
         (name.starts_with("consensus.") && adapter::machines_of(scenario).coordinators == 1);
}

harness::search::Targets barrier_targets(const Roster& roster) {
  const std::string leader = "leader-of(coordinator-*)";
  const std::string busy = "any 1 of owner-of(*)";
  harness::search::Targets targets{.leader = leader,
                                   .busy = busy,
                                   .disks = {"coordinator-*", "broker-*", "store-*"},
                                   .misread = "store-*",
                                   .providers = {"store-*", "store-*", "broker-*", "coordinator-*"},
                                   .consumers = {busy, "worker-*", leader},
                                   .victims = {busy, busy, leader, "any 1 of broker-*"},
                                   .roles = {"coordinator-*", "worker-*", "broker-*", "broker-*", "store-*"},
                                   .subjects = {"worker-*", "worker-*", "worker-*", "coordinator-*", "broker-*"},
                                   .peers = {"worker-*", "worker-*", "coordinator-*", "broker-*", "store-*"},
                                   .readers = {}};
  for (const NodeId store : roster.nodes_of("store")) targets.readers[roster.nodes[store].name] = "worker-*";
  for (const char* role : {"database", "service", "controller"}) {
    if (roster.nodes_of(role).empty()) continue;
    targets.providers.push_back(fmt::format("{}-*", role));
    targets.roles.push_back(targets.providers.back());
  }
  return targets;
}

}  // namespace

harness::search::Reach barrier_reach(const harness::Scenario& scenario) {
  harness::search::Reach reach;
  const engine::Plan plan = engine::make_plan(adapter::job_of(scenario));
  const adapter::Inputs inputs = adapter::make_inputs(scenario, plan, 1);
  reach.input = std::max(inputs.end() - Time{}, 1_s);
  reach.timeout = adapter::engine_of(scenario).heartbeat.timeout;
  reach.round = adapter::engine_of(scenario).checkpoint.interval;
  reach.longest = std::min({reach.timeout * 2, reach.input / 2, adapter::engine_of(scenario).transaction_timeout / 8});
  reach.longest = std::max(reach.longest, 100_ms);
  // Leaders change only in faults that outlast a broker's session.
  if (adapter::machines_of(scenario).replicates_as_kafka())
    reach.longest = std::max(reach.longest, std::min(adapter::kafka_of(scenario).broker_session_timeout * 2,
                                                     adapter::engine_of(scenario).transaction_timeout / 8));
  // Beyond the time after which requests and checkpoints are given up nothing new happens.
  const Duration patience =
      std::max(adapter::engine_of(scenario).request.delivery_timeout, adapter::engine_of(scenario).checkpoint.timeout);
  reach.outage = std::min(std::max(3 * patience, reach.input), adapter::engine_of(scenario).transaction_timeout / 4);
  reach.outage = std::max(reach.outage, reach.longest);
  // Of what belongs to checkpoints there are a few for each; of what carries records, many more.
  const auto checkpoints = static_cast<uint32_t>(std::clamp<int64_t>(reach.input.ns / reach.round.ns, 1, 100));
  reach.most_effects = std::min(checkpoints * 8, kMostOccurrences);
  const faults::Roster roster = harness::roster_of(scenario);
  uint32_t least_slots = plan.slots;
  for (const engine::PlanVariant& variant : adapter::plan_variants(scenario))
    least_slots =
        adapter::engine_of(scenario).scheduler.adapts() ? variant.slots : std::max(least_slots, variant.slots);
  for (const faults::NodePlace& node : roster.nodes) {
    if (node.role == "console") continue;
    reach.nodes.push_back(node.name);
    const adapter::MachinesSpec& cluster = adapter::machines_of(scenario);
    const bool slots_enough = (cluster.workers.count - 1) * cluster.workers.slots >= least_slots;
    if ((node.role == "coordinator" && cluster.coordinators > 1) || (node.role == "store" && cluster.stores > 1) ||
        (node.role == "broker" && cluster.replicas > std::max(cluster.min_in_sync, 1u)) ||
        (node.role == "worker" && slots_enough))
      reach.spare.push_back(node.name);
    if (const std::string glob = node.role + "-*"; ranges::find(reach.roles, glob) == reach.roles.end())
      reach.roles.push_back(glob);
  }
  for (const faults::TaskNames& names :
       copy_count(scenario) > 1 ? roster.tasks : adapter::names_of_tasks(adapter::job_of(scenario)))
    if (!names.empty()) reach.tasks.push_back(names.back());
  reach.targets = barrier_targets(roster);
  reach.disk_operations = {"append", "append", "sync", "sync", "read", "truncate", "rename", "remove"};
  reach.recovery_events = {"job.deploying", "job.deploying", "job.running"};
  add_barrier_motifs(scenario, reach);
  const bool unsynced = brokers_skip_sync(scenario);
  for (const MessageName& message : scenario.system.kind().vocabulary.messages())
    if (!message.internal) reach.messages.emplace_back(message.name);
  reach.events = event_places(scenario, roster, checkpoints, static_cast<uint32_t>(plan.tasks.size()));
  const bool one_coordinator = adapter::machines_of(scenario).coordinators == 1;
  const bool one_replica = adapter::machines_of(scenario).replicas == 1;
  const auto is_among = [](std::string_view name, const auto& names) {
    return ranges::find(names, name) != names.end();
  };
  const auto never_comes = [&](std::string_view name, bool message) {
    return of_other_replication(name, scenario) ||
           (one_coordinator && (message || one_replica) && name.starts_with("consensus.")) ||
           (one_coordinator && is_among(name, kOfSeveralCoordinators)) ||
           (one_replica && is_among(name, kOfReplicas)) || (!unsynced && is_among(name, kOfUnsynced)) ||
           (!adapter::engine_of(scenario).retention.bounded() && is_among(name, kOfRetention)) ||
           (one_replica && name == "log.install-snapshot") ||
           (adapter::machines_of(scenario).min_in_sync == 0 && is_among(name, kOfInSync)) ||
           is_among(name, kOfNoCoordinator) ||
           (adapter::engine_of(scenario).consensus.remove_after == 0_s && name == "consensus.voters-changed") ||
           is_among(name, kOfUnreadable) || name == kOfOnlyCopy || of_unused_feature(name, scenario) ||
           (adapter::machines_of(scenario).stores == 1 && name == "store.refilled");
  };
  std::erase_if(reach.messages, [&](const auto& name) { return never_comes(name, true); });
  std::erase_if(reach.events,
                [&](const harness::search::EventPlace& place) { return never_comes(place.event, false); });
  return reach;
}

}  // namespace wavetank::flink
