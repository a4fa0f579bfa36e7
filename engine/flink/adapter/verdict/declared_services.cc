// From the layout, the settings and the events of a run to its services.
#include "engine/flink/adapter/verdict/declared_services.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "base/ranges.h"
#include "engine/common/model/events/events.h"
#include "engine/flink/adapter/evidence/services.h"
#include "engine/flink/adapter/spec/external_limits.h"
#include "engine/flink/model/control/region_events.h"
#include "engine/flink/model/control/rpc_connection.h"
#include "engine/kafka/adapter/replication/log.h"
#include "faults/judge.h"
#include "faults/kinds/echo.h"

namespace wavetank::flink {
namespace {

/// The longest time until a lost request is sent again.
Duration longest_retry(const engine::EngineConfig& config) {
  return config.request.timeout + config.request.backoff_max;
}

/// When restarted stores and brokers were reading their disks.
std::vector<NodeInterval> disk_reads(const adapter::Deployment& deployment, const faults::History& outline) {
  std::map<NodeId, std::ptrdiff_t> parts;  // that each node reads: its partitions, or the store's one
  for (const NodeId store : deployment.layout.stores) parts[store] = 1;
  for (const engine::TopicPlan& topic : deployment.plan.topics)
    for (uint32_t p = 0; p < topic.partitions; ++p)
      for (const NodeId broker : deployment.layout.replicas_of({topic.topic, p})) ++parts[broker];
  std::map<NodeId, std::vector<Time>> finished;
  for (size_t i = 0; i < outline.size(); ++i) {
    const engine::EventKind kind = engine::kind_of(outline[i]);
    if (kind == engine::EventKind::kBrokerRecovered || kind == engine::EventKind::kStoreRecovered)
      finished[outline[i].node].push_back(outline[i].at);
  }
  std::vector<NodeInterval> reads;
  std::set<NodeId> down;
  for (const faults::NodeMark& mark : outline.node_marks()) {
    if (mark.state == NodeState::kDown) down.insert(mark.node);
    if (mark.state != NodeState::kUp || down.erase(mark.node) == 0 || !parts.contains(mark.node)) continue;
    const std::vector<Time>& times = finished[mark.node];
    const auto first = std::ranges::lower_bound(times, mark.at);
    const std::ptrdiff_t count = parts[mark.node];
    reads.push_back({mark.node, {mark.at, times.end() - first < count ? Time::never() : first[count - 1]}});
  }
  return reads;
}

/// When a member of a consensus group had no vote, because its disk was new or damaged or it had lost unsynced writes.
std::vector<NodeInterval> abstentions(const faults::History& outline) {
  std::vector<NodeInterval> spans;
  std::map<std::tuple<NodeId, uint16_t, int64_t>, size_t> open;  // by node, kind of event and group
  for (size_t i = 0; i < outline.size(); ++i) {
    const Event& event = outline[i];
    const bool amnesia = engine::kind_of(event) == engine::EventKind::kMemberAmnesia;
    if (!amnesia && engine::kind_of(event) != engine::EventKind::kMemberRecovering) continue;
    const std::tuple member(event.node, event.kind,
                            amnesia ? engine::read<engine::events::MemberAmnesia>(event).group
                                    : engine::read<engine::events::MemberRecovering>(event).group);
    if (event.phase == 0 && open.try_emplace(member, spans.size()).second) spans.push_back({event.node, {event.at}});
    if (event.phase != 1) continue;
    if (const auto began = open.extract(member)) spans[began.mapped()].span.ended = event.at;
  }
  return spans;
}

class ServiceDeclaration {
 public:
  ServiceDeclaration(const adapter::Deployment& deployment, const faults::Injector& injector,
                     const faults::History& history, Time end)
      : deployment_(deployment),
        scenario_(*deployment.scenario),
        config_(adapter::engine_of(scenario_)),
        layout_(deployment.layout),
        ledger_(injector.ledger()),
        harms_(injector.harms()),
        outline_(history.outline()),
        end_(end),
        disk_reads_(disk_reads(deployment, outline_)),
        abstentions_(abstentions(outline_)),
        disruptions_(find_disruptions()) {
    for (NodeId node = 0; node < deployment.node_names.size(); ++node)
      if (!std::ranges::binary_search(deployment.foreign_nodes, node)) nodes_.push_back(node);
    for (const NodeId node : nodes_)
      if (deployment.node_names[node].starts_with("worker-")) workers_.push_back(node);
  }

  Availability availability() && {
    add_coordinators();
    add_workers();
    add_stores();
    add_log();
    add_external();
    add_requests();
    add_channels();
    add_producers();
    add_consumer();
    add(service::kAllNodes, nodes_, nodes_.size());
    return {std::move(services_), std::move(disruptions_), end_};
  }

 private:
  std::vector<Disruption> find_disruptions() const {
    std::vector<faults::Harm> harms = harms_;
    for (faults::Harm& harm : harms) {
      // The engine promises to work around isolated workers and coordinators, but around no other partition.
      harm.isolates &= harm.standstill == faults::Standstill::kWhileNodesAreAway;
      // While a fault lasts, the retry of a lost message may be lost too.
      if (harm.last_missed == Time{} || harm.last_missed == Time::never()) continue;
      harm.last_missed += longest_retry(config_);
      if (harm.last_missed >= end_) harm.last_missed = Time::never();
    }
    return faults::disruptions_in(outline_, ledger_, harms);
  }

  /// Two elections may fail by chance before the third succeeds.
  Duration elections() const { return 6 * config_.consensus.election_timeout; }

  /// Until the coordinator has noticed that a node is lost, or a new leader has.
  Duration detection() const {
    return config_.heartbeat.timeout + config_.heartbeat.interval + (layout_.coordinators.empty() ? 0_s : elections());
  }

  /// Echoes of its messages make a lost node seem alive for longer.
  Duration failover() const {
    Duration echoes;
    for (const faults::Fault& fault : scenario_.faults.faults)
      if (fault.kind == "echo") echoes = std::max(echoes, faults::last_echo(fault) + longest_retry(config_));
    return detection() + echoes;
  }

  /// The reference is valid until the next call.
  Service& add(std::string_view name, std::vector<NodeId> nodes, size_t needs) {
    services_.push_back({.name = std::string(name), .nodes = std::move(nodes), .needs = static_cast<uint32_t>(needs)});
    return services_.back();
  }

  Service& add_quorum(std::string_view name, const std::vector<NodeId>& nodes, Duration recovery) {
    Service& group = add(name, nodes, majority(nodes.size()));
    group.recovery = recovery;
    group.starting = disk_reads_;
    group.abstains = abstentions_;
    return group;
  }

  /// One service for each set of voters. A change is in doubt from its proposal until a later one is committed.
  void add_coordinators() {
    if (layout_.coordinators.empty()) {
      add(service::kCoordinator, {layout_.coordinator}, 1);
      return;
    }
    add(service::kCoordinator, layout_.coordinators, 0).failover = failover();
    std::vector<std::pair<int64_t, Interval>> groups{{-1, {}}};
    int64_t committed = 0;
    for (size_t i = 0; i < outline_.size(); ++i) {
      const Event& event = outline_[i];
      if (engine::kind_of(event) != engine::EventKind::kVotersChanged) continue;
      const auto changed = engine::read<engine::events::VotersChanged>(event);
      if (changed.index <= committed) continue;
      if (event.phase == engine::events::VotersChanged::kCommitted) {
        committed = changed.index;
        for (auto& [voters, during] : groups) during.ended = std::min(during.ended, event.at + detection());
      }
      groups.push_back({changed.voters, {event.at}});
    }
    for (const auto& [voters, during] : groups) {
      std::vector<NodeId> nodes = layout_.coordinators;
      std::erase_if(nodes, [voters = voters](NodeId node) { return (voters >> node & 1) == 0; });
      add_quorum(service::kCoordinator, nodes, detection()).during = during;
    }
  }

  Service worker_pool(std::string_view name) const {
    Service pool{.name = std::string(name), .nodes = workers_, .needs = 0, .failover = failover()};
    // Until the new process of a worker has registered, the old one may register again and must then time out.
    for (const faults::LedgerEntry& fault : ledger_)
      if (fault.kind == "second_instance" && fault.touched > 0 && config_.startup.process > 0_s)
        pool.outages.push_back({fault.start, fault.start + config_.startup.process + detection()});
    if (config_.models_flink()) add_flink_outages(pool.outages);
    return pool;
  }

  /// Flink's connections stay stalled after packets were lost, and its workers leave as soon as they get SIGTERM.
  void add_flink_outages(std::vector<Interval>& outages) const {
    for (const faults::LedgerEntry& fault : ledger_) {
      if (fault.touched == 0) continue;
      if (fault.kind == "stop") outages.push_back({fault.start, fault.first_effect});
      if (fault.ended && (fault.kind == "partition" || fault.kind == "drop" || fault.kind == "corrupt"))
        outages.push_back({fault.end, fault.end + engine::flink::longest_stall_after(fault.end - fault.start)});
    }
  }

  void add_workers() { services_.push_back(worker_pool(service::kWorkers)); }

  void add_stores() {
    const bool single = layout_.stores.size() == 1;
    add_quorum(service::kStore, layout_.stores, single ? 0_s : longest_retry(config_)).failover = failover();
  }

  void add_log() {
    if (layout_.kafka != nullptr) {
      for (Service& group :
           kafka::log_services({layout_, deployment_.plan, outline_}, config_.request, service::kLog)) {
        group.starting = disk_reads_;
        services_.push_back(std::move(group));
      }
      return;
    }
    if (layout_.replicas == 1) {
      add(service::kLog, layout_.brokers, layout_.brokers.size()).starting = disk_reads_;
      return;
    }
    // A client may try every replica that can be down before it tries one that is up.
    const Duration wrong_brokers = config_.request.timeout * int64_t{layout_.replicas / 2};
    // Writes wait for a replica until it leaves the in-sync set.
    const Duration lag = layout_.min_in_sync > 1 ? config_.replication.max_lag + longest_retry(config_) : 0_s;
    engine::Layout brokers_only = layout_;
    brokers_only.tables.clear();
    // Partitions that begin with the same broker have the same replicas.
    for (uint32_t first = 0; first < layout_.brokers.size(); ++first) {
      Service& group =
          add_quorum(service::kLog, brokers_only.replicas_of({0, first}), elections() + longest_retry(config_));
      group.needs = std::max(group.needs, layout_.min_in_sync);
      group.failover = failover() + wrong_brokers + lag;
    }
    // New tasks do not know which brokers are down.
    const Availability brokers({{.name = "all",
                                 .nodes = layout_.brokers,
                                 .needs = static_cast<uint32_t>(layout_.brokers.size()),
                                 .starting = disk_reads_}},
                               without_degradations(), end_);
    const Uptime complete = brokers.of({.services = {"all"}});
    for (size_t i = 0; i < outline_.size(); ++i)
      if (const Event& event = outline_[i];
          engine::kind_of(event) == engine::EventKind::kJobRunning && !complete.at(event.at))
        services_.back().outages.push_back({event.at, event.at + wrong_brokers});
  }

  void add_external() {
    add(service::kExternal, {}, 0);
    if (layout_.database != kNoNode) add(service::kExternal, {layout_.database}, 1).starting = disk_reads_;
    for (const auto& [vertex, node] : layout_.services) {
      Service& lookup = add(service::kExternal, {node}, 1);
      lookup.recovery = lookup.retry = lookup_recovery_time(scenario_);
    }
  }

  std::vector<Disruption> without_degradations() const {
    std::vector<Disruption> losses = disruptions_;
    std::erase_if(losses, [](const Disruption& each) { return each.kind == Disruption::Kind::kDegraded; });
    return losses;
  }

  /// A copy of each service that is declared so far, with the time that its clients may take to retry.
  void add_requests() {
    const Duration retry = std::max(longest_retry(config_), config_.channel.resend_max);
    std::vector<Service> copies = services_;
    for (Service& copy : copies) {
      copy.name = service::kRequests;
      copy.retry = std::max(copy.retry, retries_without_faults(scenario_) ? 0_s : retry);
      services_.push_back(std::move(copy));
    }
  }

  void add_channels() {
    Service channels = worker_pool(service::kChannels);
    // Lost frames are retransmitted one by one, each after a delayed acknowledgement, within the task's retry budget.
    size_t widest = 0;
    for (const engine::TaskPlan& task : deployment_.plan.tasks) widest = std::max(widest, task.outputs.size());
    const int64_t frames = int64_t{config_.channel.credits} + 1;
    const Duration budget = 1_s * static_cast<int64_t>(widest) / int64_t{std::max(config_.retry_budget.per_second, 1U)};
    channels.retry = frames * std::max(config_.channel.resend * 3 / 2, budget);
    for (const faults::NodeMark& mark : outline_.node_marks())
      if (mark.state == NodeState::kDown && ranges::count(workers_, mark.node) != 0)
        add_lost_tasks(mark, channels.outages);
    services_.push_back(std::move(channels));
  }

  /// The tasks of a crashed worker are gone for the rest of their attempt, even if the worker restarts at once.
  void add_lost_tasks(const faults::NodeMark& crash, std::vector<Interval>& outages) const {
    std::set<int64_t> tasks;  // on the worker when it crashed
    bool had_tasks = false;
    Interval outage{crash.at};
    for (size_t i = 0; i < outline_.size() && outage.ended == Time::never(); ++i) {
      const Event& event = outline_[i];
      const engine::EventKind kind = engine::kind_of(event);
      if (kind == engine::EventKind::kTaskDeployed && event.node == crash.node && event.at <= crash.at)
        tasks.insert(engine::task_of(event));
      if (event.at <= crash.at) had_tasks = !tasks.empty();
      if (engine::flink::kTaskRestarting.matches(event)) tasks.erase(event.values[0]);
      if (kind != engine::EventKind::kJobDeploying) continue;
      if (!engine::flink::is_regional(event)) tasks.clear();
      if (event.at <= crash.at)
        had_tasks = !tasks.empty();
      else if (tasks.empty())
        outage.ended = event.at;
    }
    if (had_tasks) outages.push_back(outage);
  }

  void add_producers() {
    Service& producers = add(service::kProducers, deployment_.clients, deployment_.clients.size());
    // A fault that was harmless to the engine from its start can only have hit the messages of clients.
    for (size_t i = 0; i < ledger_.size(); ++i)
      if (const faults::Harm& harm = harms_[i];
          harm.over <= ledger_[i].start && harm.last_missed > ledger_[i].start && harm.last_missed != Time::never())
        producers.outages.push_back({ledger_[i].start, harm.last_missed});
  }

  void add_consumer() {
    Service& consumer = add(service::kConsumer, {deployment_.console}, 1);
    // A delayed message may outlast its fault. Slow replies raise a client's request timeout up to this.
    const Duration patience = config_.request.delivery_timeout / 4;
    for (size_t i = 0; i < ledger_.size(); ++i)
      if (const Time arrival = harms_[i].last_missed; arrival > ledger_[i].end && arrival != Time::never())
        consumer.outages.push_back({ledger_[i].end, std::min(arrival, ledger_[i].end + patience)});
    consumer.retry = retries_without_faults(scenario_) ? 0_s : longest_retry(config_);
  }

  const adapter::Deployment& deployment_;
  const harness::Scenario& scenario_;
  const engine::EngineConfig& config_;
  const engine::Layout& layout_;
  const std::vector<faults::LedgerEntry>& ledger_;
  const std::vector<faults::Harm>& harms_;
  const faults::History& outline_;
  Time end_;
  std::vector<NodeInterval> disk_reads_;
  std::vector<NodeInterval> abstentions_;
  std::vector<Disruption> disruptions_;
  std::vector<NodeId> nodes_;  // without those of other copies
  std::vector<NodeId> workers_;
  std::vector<Service> services_;
};

}  // namespace

bool retries_without_faults(const harness::Scenario& scenario) {
  return scenario.cluster.network.loss != Probability::never() ||
         adapter::engine_of(scenario).store.requests_per_second != 0;
}

Availability availability_of(const adapter::Deployment& deployment, const faults::Injector& injector,
                             const faults::History& history, Time end) {
  return ServiceDeclaration(deployment, injector, history, end).availability();
}

}  // namespace wavetank::flink
