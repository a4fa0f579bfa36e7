// Kafka runs in KRaft mode from its jars, so a distribution and a folder of Maven packages both work.
#include "real/kafka/servers.h"

#include <fmt/format.h>
#include <unistd.h>

#include <sstream>

#include "engine/kafka/config.h"
#include "io/output_file.h"
#include "real/kafka/proxy.h"
#include "systems/pipeline/machines.h"
#include "systems/pipeline/spec.h"

namespace wavetank::real {
namespace {

constexpr uint16_t kControllerPort = 9093;

/// Its arguments are Java, the class path and the properties. A replaced disk is formatted again.
constexpr const char* kServerScript = R"(
options="-Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dlog4j2.level=INFO $KAFKA_OPTS"
[ -e "$WAVETANK_DATA/meta.properties" ] ||
  "$1" $options -cp "$2" kafka.tools.StorageTool format -t d2F2ZXRhbmstY2x1c3Rlcg -c "$3" || exit
exec "$1" $options -cp "$2" kafka.Kafka "$3")";

std::string variable(const char* name) {
  const char* const value = std::getenv(name);
  return value != nullptr ? value : "";
}

std::string find_java() {
  const std::string home = variable("JAVA_HOME");
  std::istringstream folders(home.empty() ? variable("PATH") : home + "/bin");
  for (std::string folder; std::getline(folders, folder, ':');)
    if (const std::string java = folder + "/java"; ::access(java.c_str(), X_OK) == 0)
      return std::filesystem::absolute(java);
  return {};
}

std::string cluster_properties(const scenarios::Scenario& scenario) {
  const pipeline::MachinesSpec& machines = pipeline::machines_of(scenario);
  const engine::KafkaConfig& kafka = pipeline::kafka_of(scenario);
  std::string text;
  const auto set = [&](std::string_view key, const auto& value) { text += fmt::format("{}={}\n", key, value); };
  const auto set_ms = [&](std::string_view key, Duration value) { set(key, value.ns / 1'000'000); };
  for (const std::string prefix : {"default", "offsets.topic", "transaction.state.log"})
    set(prefix + ".replication.factor", machines.replicas);
  for (const char* key : {"offsets.topic.num.partitions", "transaction.state.log.num.partitions"})
    set(key, machines.brokers);
  const uint32_t least = machines.replicates_as_kafka() ? 1 : machines.replicas / 2 + 1;
  for (const char* key : {"min.insync.replicas", "transaction.state.log.min.isr"})
    set(key, machines.min_in_sync != 0 ? machines.min_in_sync : least);
  set("log.retention.ms", -1);
  set("log.cleaner.dedupe.buffer.size", 8 << 20);
  set("unclean.leader.election.enable", kafka.unclean_election);
  set("controlled.shutdown.enable", kafka.controlled_shutdown);
  set("auto.leader.rebalance.enable", kafka.leader_rebalance_interval != 0_s);
  set("leader.imbalance.check.interval.seconds", std::max(kafka.leader_rebalance_interval, 1_s).ns / 1'000'000'000);
  set_ms("broker.session.timeout.ms", kafka.broker_session_timeout);
  set_ms("broker.heartbeat.interval.ms", kafka.broker_heartbeat_interval);
  set_ms("replica.lag.time.max.ms", kafka.replica_lag_time);
  set_ms("replica.fetch.wait.max.ms", kafka.replica_fetch_wait);
  set_ms("replica.fetch.backoff.ms", kafka.replica_fetch_backoff);
  set_ms("replica.socket.timeout.ms", kafka.replica_socket_timeout);
  set_ms("replica.high.watermark.checkpoint.interval.ms", kafka.high_watermark_checkpoint_interval);
  set_ms("controller.quorum.fetch.timeout.ms", kafka.controller_fetch_timeout);
  set_ms("transaction.abort.timed.out.transaction.cleanup.interval.ms", kafka.transaction_sweep_interval);
  set_ms("group.initial.rebalance.delay.ms", kafka.initial_rebalance_delay);
  set_ms("log.cleaner.backoff.ms", kafka.cleaner_interval);
  for (const std::string& line : pipeline::pipeline_of(scenario).real.broker_properties) text += line + "\n";
  return text;
}

std::string node_properties(const NodePlace& node, const std::vector<NodeId>& controllers) {
  const std::string address = address_of(node.id);
  std::string text =
      "controller.listener.names=CONTROLLER\n"
      "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PROXIED:PLAINTEXT,DIRECT:PLAINTEXT\n"
      "log.dirs=" +
      node.name + "\n";
  std::vector<std::string> roles;
  std::vector<std::string> listeners;
  std::vector<std::string> voters;
  if (node.role == "broker") {
    roles.emplace_back("broker");
    listeners.push_back(fmt::format("PROXIED://127.0.0.1:{},DIRECT://{}:{}", kProxiedPort, address, kDirectPort));
    text += fmt::format("advertised.listeners=PROXIED://{0}:{1},DIRECT://{0}:{2}\ninter.broker.listener.name=DIRECT\n",
                        address, kProxyPort, kDirectPort);
    if (!node.zone.empty()) text += "broker.rack=" + node.zone + "\n";
  }
  for (const NodeId controller : controllers) {
    voters.push_back(fmt::format("{}@{}:{}", controller, address_of(controller), kControllerPort));
    if (controller != node.id) continue;
    roles.emplace_back("controller");
    listeners.push_back(fmt::format("CONTROLLER://{}:{}", address, kControllerPort));
  }
  return text + fmt::format("node.id={}\nprocess.roles={}\nlisteners={}\ncontroller.quorum.voters={}\n", node.id,
                            fmt::join(roles, ","), fmt::join(listeners, ","), fmt::join(voters, ","));
}

}  // namespace

Result<KafkaInstallation> find_kafka(std::string home) {
  const auto missing = [](std::string message, std::string hint) {
    return tl::unexpected(Error{ErrorCode::kInvalid, std::move(message), std::move(hint)});
  };
  const std::string hint = "unpack Apache Kafka 4, and name its folder with --kafka-home or KAFKA_HOME";
  if (home.empty()) home = variable("KAFKA_HOME");
  if (home.empty()) return missing("--real needs Kafka", hint);
  KafkaInstallation found{find_java(), std::filesystem::absolute(home) / "libs", {}};
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(found.libraries, ignored))
    if (const std::string name = entry.path().stem();
        name.starts_with("kafka_2.") && entry.path().extension() == ".jar")
      found.version = name.substr(name.find('-') + 1);
  if (found.version.empty())
    return missing(fmt::format("{} is no Kafka installation: it has no libs/kafka_2.*.jar", home), hint);
  if (found.java.empty())
    return missing(variable("JAVA_HOME").empty() ? "Kafka needs Java, and there is no `java` on the PATH"
                                                 : "Kafka needs Java, and JAVA_HOME has no bin/java",
                   "install Java 17 or later, such as Debian's default-jre-headless");
  return found;
}

std::string bootstrap_servers(const Roster& roster, uint16_t port) {
  std::vector<std::string> servers;
  for (const NodeId broker : roster.nodes_of("broker"))
    servers.push_back(fmt::format("{}:{}", address_of(broker), port));
  return fmt::to_string(fmt::join(servers, ","));
}

Command KafkaServers::command(const NodePlace& node, const Sandbox& sandbox) const {
  if (combined && node.role == "controller") return {};
  const std::string file = sandbox.folder / (node.name + ".properties");
  const std::string own = node_properties(node, roster.nodes_of(combined ? "broker" : "controller"));
  if (const Result<void> written = io::write_file(file, cluster_properties(scenario) + own); !written)
    abandon(written.error().message);
  return {{"/bin/sh", "-c", kServerScript, "kafka", installation.java, installation.libraries + "/*", file},
          {},
          sandbox.folder};
}

}  // namespace wavetank::real
