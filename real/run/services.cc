// Every address that the application uses for Kafka or a service is an entrance of the relay.
#include "real/run/services.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>

#include "real/kafka/protocol.h"
#include "scenarios/suite/pool.h"

namespace wavetank::real {
namespace {

constexpr Duration kReadinessPoll = 100_ms;
constexpr Duration kKafkaStartsWithin = 180_s;
/// Kafka Streams and Connect ask for a topic first, and then create it with settings of their own.
constexpr Duration kTopicCreationDelay = 3_s;

/// Some clients fail when a topic is missing, instead of waiting for its creation.
std::string missing_topic_remark(const Site& site) {
  const auto& unknown = site.activity().unknown_topics();
  if (unknown.empty() || site.setup.default_partitions == 0) return "";
  return fmt::format(
      "; the topic {0} did not exist yet. To create it first, add `{0}: {{partitions: {1}}}` to the "
      "scenario's `outputs`, or pass --output {0} --set outputs.{0}.partitions={1}",
      unknown.begin()->first, site.setup.default_partitions);
}

bool is_kafka_server(const NodePlace& node) { return node.role == "broker" || node.role == "controller"; }

}  // namespace

Services::Services(Site& site)
    : site_(site), admin_(site.direct_servers()), describer_(site.kafka.installation.definitions) {
  check_access();
  add_processes();
  add_routes();
}

/// Root has no special rights in a user namespace, so it cannot enter the private folder of another user.
void Services::check_access() const {
  std::vector<std::string> paths{site_.kafka.installation.libraries, site_.kafka.installation.java};
  for (const RoleSetup& role : site_.setup.roles) paths.push_back(role.command.directory);
  for (const std::string& path : paths)
    if (::access(path.c_str(), R_OK | X_OK) != 0 && errno == EACCES)
      abandon(fmt::format("the sandbox cannot read {}", path),
              "inside the sandbox, root cannot read the private files of other users; run Wavetank as their owner, "
              "without sudo");
}

void Services::add_processes() {
  std::filesystem::create_directory(site_.shared_folder());
  std::filesystem::permissions(site_.shared_folder(), std::filesystem::perms::all);
  for (const NodePlace& node : site_.setup.roster.nodes) {
    const RoleSetup* const role = site_.setup.role_of(node.id);
    if (is_kafka_server(node))
      site_.cluster.add_process(node, site_.kafka.command(node, site_.sandbox), {});
    else
      site_.cluster.add_process(node, role != nullptr ? role->command : Command(), site_.variables());
  }
}

void Services::add_routes() {
  const Roster& roster = site_.setup.roster;
  Route kafka{.protocol = [this] { return std::make_unique<KafkaProtocol>(describer_); }};
  for (const NodeId broker : roster.nodes_of("broker")) {
    const Endpoint server{broker, site_.network.hidden_address_of(broker), kProxiedPort};
    site_.cluster.add_route({{broker, site_.network.address_of(broker), kProxyPort}, {server}, kafka.protocol});
    kafka.servers.push_back(server);
  }
  add_aliases(site_.setup.kafka.aliases, kafka);
  for (const RoleSetup& role : site_.setup.roles) {
    if (role.port == 0) continue;
    const NodeId node = roster.nodes_of(role.role).front();
    // The application must not reach a server that the user has running for another purpose.
    if (!site_.sandbox.isolated && !role.http && site_.network.accepts(node, role.port))
      abandon(fmt::format("the port {} of {} is in use on this machine", role.port, role.role),
              "stop that server, or give the service another port");
    if (site_.sandbox.isolated || role.http)
      add_aliases(role.aliases,
                  {.servers = {{node, role.http ? site_.network.hidden_address_of(node) : "127.0.0.1", role.port}},
                   .protocol = [] { return std::make_unique<TurnProtocol>(); }});
  }
}

/// Without namespaces, all nodes share one entrance, and only loopback addresses are ours.
void Services::add_aliases(const std::vector<Alias>& aliases, const Route& route) {
  for (const Alias& alias : aliases) {
    if (!site_.sandbox.isolated && alias.host != "localhost" && !alias.host.starts_with("127.")) continue;
    const std::string address = site_.network.add_alias(alias.host);
    for (const NodePlace& node : site_.setup.roster.nodes) {
      const RoleSetup* const role = site_.setup.role_of(node.id);
      if (role != nullptr ? role->port == alias.port || role->http : node.role != "console") continue;
      site_.cluster.add_route({{node.id, address, alias.port}, route.servers, route.protocol, true});
      if (!site_.sandbox.isolated) break;
    }
  }
}

/// Every other node gets the server's address as one of its own, so the application reaches the relay there.
void Services::relay_ports_of(const RoleSetup& role) {
  for (const NodeId server : site_.setup.roster.nodes_of(role.role)) {
    const std::set<uint16_t> ports = site_.network.listening_ports(server);
    if (ports.empty()) continue;
    const std::string address = site_.network.add_alias(site_.network.address_of(server));
    for (const NodePlace& node : site_.setup.roster.nodes)
      for (const uint16_t port : ports)
        if (node.id != server)
          site_.cluster.add_route({{node.id, address, port},
                                   {{server, address, port}},
                                   [] { return std::make_unique<TurnProtocol>(); },
                                   true});
  }
}

std::vector<TopicPartition> Services::partitions(bool only_inputs) const {
  std::vector<TopicPartition> all;
  for (const TopicSetup& topic : site_.setup.topics)
    for (uint32_t partition = 0; partition < topic.partitions && (topic.input || !only_inputs); ++partition)
      all.push_back({topic.name, static_cast<int32_t>(partition)});
  return all;
}

void Services::start_kafka() {
  const Roster& roster = site_.setup.roster;
  for (const char* role : {"controller", "broker"})
    for (const NodeId node : roster.nodes_of(role)) site_.cluster.start(node);
  const std::vector<NodeId> brokers = roster.nodes_of("broker");
  const auto unless = [&](bool done, const char* text) {
    return done ? std::nullopt : std::optional(Obstacle{text, brokers.front()});
  };
  wait_for("Kafka", kKafkaStartsWithin, [&] {
    return unless(site_.await([&] { return admin_.live_brokers(); }) == brokers.size(),
                  "not all brokers have registered");
  });
  for (const TopicSetup& topic : site_.setup.topics)
    if (const std::string error = site_.await([&] { return admin_.create_topic(topic); }); !error.empty())
      abandon(fmt::format("cannot create the topic '{}': {}", topic.name, error));
  wait_for("Kafka", kKafkaStartsWithin, [&] {
    const NodeId leader = site_.await([&] { return admin_.leader(partitions(false)); });
    site_.recorder.set_leader(leader);
    return unless(leader != kNoNode, "a partition has no leader");
  });
}

std::optional<Obstacle> Services::unready(const RoleSetup& role) const {
  for (const NodeId node : site_.setup.roster.nodes_of(role.role))
    if (role.announces() && !site_.activity().process(node).ready)
      return Obstacle{site_.setup.roster.nodes[node].name + (role.ready.empty()
                                                                 ? fmt::format(" does not listen on port {}", role.port)
                                                                 : fmt::format(" has not printed '{}'", role.ready)),
                      node};
  return std::nullopt;
}

void Services::start_application() {
  const Setup& setup = site_.setup;
  const std::string subject = setup.keys + "ready_within: the application";
  for (const RoleSetup& role : setup.roles) {
    for (const NodeId node : setup.roster.nodes_of(role.role)) site_.cluster.start(node);
    if (role.role != "worker" || !setup.backlog) wait_for(subject, setup.ready_within, [&] { return unready(role); });
    if (role.relayed && site_.sandbox.isolated) relay_ports_of(role);
  }
  const std::vector<TopicPartition> inputs = partitions(true);
  // With a backlog, the work begins with the first fetch, and nothing can wait for the group to settle.
  const auto fetched = [&](const TopicPartition& each) {
    return site_.activity().fetched_topics().contains(each.topic);
  };
  wait_for(subject, setup.ready_within, [&] {
    return setup.backlog && std::ranges::any_of(inputs, fetched)
               ? std::nullopt
               : obstacle_to_start(site_.activity(), inputs, site_.now());
  });
}

void Services::wait_for(const std::string& subject, Duration limit,
                        const std::function<std::optional<Obstacle>()>& obstacle) {
  const Time deadline = site_.now() + limit;
  for (std::optional<Obstacle> found = obstacle(); found; found = obstacle()) {
    if (site_.now() > deadline)
      site_.fail(fmt::format("{} is not ready after {}: {}", subject, format_option(limit), found->text), found->node);
    site_.setup.backlog ? site_.step() : site_.pause(kReadinessPoll);
  }
}

void Services::supervise(bool after_fault) {
  for (const NodePlace& node : site_.setup.roster.nodes) {
    const std::string& exit = site_.activity().process(node.id).exit;
    if (exit.empty()) {
      restarts_.erase(node.id);
      continue;
    }
    if (!after_fault)
      site_.fail(fmt::format("{} {} before any fault{}", node.name, exit, missing_topic_remark(site_)), node.id);
    if (site_.now() >= restarts_.try_emplace(node.id, site_.now() + site_.setup.restart_delay).first->second) {
      restarts_.erase(node.id);
      site_.cluster.launch(node.id);
    }
  }
  if (scenarios::wall_clock() < next_probe_) return;
  next_probe_ = scenarios::wall_clock() + kReadinessPoll;
  probe_ports();
  create_requested_topics();
}

void Services::probe_ports() {
  for (const NodePlace& node : site_.setup.roster.nodes) {
    const RoleSetup* const role = site_.setup.role_of(node.id);
    const Activity::Process& process = site_.activity().process(node.id);
    if (role != nullptr && role->announces() && role->ready.empty() && process.running && !process.ready &&
        site_.cluster.state(node.id) == NodeState::kUp && site_.network.accepts(node.id, role->port))
      site_.recorder.add({site_.now(), node.id, ProcessEvent::Kind::kReady});
  }
}

/// The brokers create a topic for most clients, but not for one that only asks whether it exists.
void Services::create_requested_topics() {
  if (site_.setup.default_partitions == 0) return;
  for (const auto& [topic, since] : site_.activity().unknown_topics())
    if (site_.now() >= since + kTopicCreationDelay && !creations_.contains(topic))
      creations_[topic] = std::async(std::launch::async, [this, name = topic] {
        return admin_.create_topic({name, site_.setup.default_partitions});
      });
}

}  // namespace wavetank::real
