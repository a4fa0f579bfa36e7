// iproute2 configures the network. A cut is a blackhole rule, and a limit is an HTB class on the way to the receiver.
// An intercepted packet is routed to a table in which every address is local, as for a transparent proxy.
#include "tester/host/network.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <netinet/tcp.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <tuple>

#include "base/ranges.h"
#include "tester/host/socket_faults.h"

namespace wavetank::tester {
namespace {

constexpr std::string_view kPurpose = "a private network";
/// The ports from which a new namespace numbers its outgoing connections.
constexpr uint16_t kFirstEphemeralPort = 32768;
constexpr uint16_t kLastEphemeralPort = 60999;

/// `commands` contain nothing that a user wrote, except for a valid IP address.
void run_iproute(std::string_view tool, const std::string& commands, std::string_view purpose) {
  if (commands.empty()) return;
  const std::string script = fmt::format("PATH=$PATH:/usr/sbin:/sbin {} -batch - 2>&1 <<END\n{}END\n", tool, commands);
  std::FILE* const pipe = ::popen(script.c_str(), "re");
  require(pipe != nullptr, "start a shell");
  std::string output;
  for (std::array<char, 256> line{}; std::fgets(line.data(), line.size(), pipe) != nullptr;) output += line.data();
  if (::pclose(pipe) != 0)
    abandon(fmt::format("this system does not support {}: `{}` (from iproute2) failed", purpose, tool), output);
}

io::Descriptor current_namespace() {
  io::Descriptor descriptor(::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC));
  require(static_cast<bool>(descriptor), "open a network namespace");
  return descriptor;
}

/// The kernel removes an ended run's link in its own time, so the link may or may not be there.
void remove_earlier_network() {
  std::ignore = unless_abandoned([] {
    run_iproute("ip", "link delete eth0\n", kPurpose);
    return true;
  });
  run_iproute("ip", "address flush dev lo scope global\n", kPurpose);
}

/// Delivers the packets to and from these TCP ports of a node to the router's own sockets. Cuts take precedence.
std::string diversion_commands(const std::string& address, uint16_t first_port, uint16_t last_port) {
  return fmt::format(
      "rule add pref 300 to {0} ipproto 6 dport {1}-{2} lookup 100\n"
      "rule add pref 300 from {0} ipproto 6 sport {1}-{2} lookup 100\n",
      address, first_port, last_port);
}

/// The table `local` routes between two sockets of one node, so it must come after the rule. A system without rules
/// cannot cut a link either, and a kept broker has them from its first run.
void drop_marked_packets() {
  std::ignore = unless_abandoned([] {
    run_iproute("ip",
                fmt::format("rule add pref 10 fwmark {} blackhole\nrule add pref 20 lookup local\nrule delete pref 0\n",
                            kMarkOfCutSocket),
                kPurpose);
    return true;
  });
}

}  // namespace

std::vector<std::string> sockets_with_port(uint16_t port) {
  std::vector<std::string> inodes;
  for (const TcpEntry& entry : read_tcp_table())
    if (entry.ports.own == port) inodes.push_back(entry.inode);
  return inodes;
}

HostNetwork::HostNetwork(const Sandbox& sandbox, const Roster& roster, Routing routing) : sandbox_(sandbox) {
  hosts_["localhost"] = "127.0.0.1";
  if (sandbox.isolated)
    create_namespaces(roster);
  else
    claim_loopback_range();
  if (sandbox.isolated && routing == Routing::kByKernel) route_namespaces();
}

std::string HostNetwork::address_of(NodeId node) const { return fmt::format("{}.{}.2", prefix_, node); }

std::string HostNetwork::hidden_address_of(NodeId node) const {
  return sandbox_.isolated ? "127.0.0.1" : fmt::format("{}.{}.3", prefix_, node);
}

/// An abstract socket is a lock that ends with its process, so that parallel runs get different ranges.
void HostNetwork::claim_loopback_range() {
  range_lock_ = io::Descriptor(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  for (int second = 77; second < 255; ++second) {
    prefix_ = fmt::format("127.{}", second);
    sockaddr_un name{.sun_family = AF_UNIX};
    fmt::format_to(name.sun_path + 1, "wavetank {}", prefix_);
    if (::bind(range_lock_.number(), reinterpret_cast<const sockaddr*>(&name), sizeof name) == 0) return;
  }
  require(false, "find a free range of loopback addresses");
}

void HostNetwork::create_namespaces(const Roster& roster) {
  router_ = current_namespace();
  for (const NodePlace& node : roster.nodes) {
    const bool borrowed = node.role == "broker" && sandbox_.broker_namespace >= 0;
    require((borrowed ? ::setns(sandbox_.broker_namespace, CLONE_NEWNET) : ::unshare(CLONE_NEWNET)) == 0,
            "create a network namespace");
    if (borrowed) remove_earlier_network();
    nodes_.push_back(current_namespace());
    hosts_[node.name] = address_of(node.id);
  }
  require(::setns(router_.number(), CLONE_NEWNET) == 0, "leave a network namespace");
  write_hosts();
  require(::mount((sandbox_.folder / "hosts").c_str(), "/etc/hosts", nullptr, MS_BIND, nullptr) == 0,
          "give the nodes their own /etc/hosts");
}

void HostNetwork::route_namespaces() const {
  // A reverse path filter would turn a one-way cut into a full one.
  require(write_kernel_file("/proc/sys/net/ipv4/ip_forward", "1") &&
              write_kernel_file("/proc/sys/net/ipv4/conf/all/rp_filter", "0") &&
              write_kernel_file("/proc/sys/net/ipv4/conf/default/rp_filter", "0"),
          "enable routing in the private network");
  std::string routing = "link set lo up\n";
  for (NodeId node = 0; node < nodes_.size(); ++node) {
    // Process 1, the sandbox's init, is in the router's namespace.
    configure(node, fmt::format("link add name eth0 type veth peer name node{0} netns 1\n"
                                "address add {1}/24 dev eth0\n"
                                "link set lo up\n"
                                "link set eth0 up\n"
                                "route add default via 10.77.{0}.1\n",
                                node, address_of(node)));
    within(node, drop_marked_packets);
    // As in a container, a program may listen on any port. Linux before 4.11 lacks the setting.
    within(node, [] { std::ignore = write_kernel_file("/proc/sys/net/ipv4/ip_unprivileged_port_start", "0"); });
    routing += fmt::format("address add 10.77.{0}.1/24 dev node{0}\nlink set node{0} up\n", node);
  }
  run_iproute("ip", routing, kPurpose);
  drop_marked_packets();
}

void HostNetwork::configure(NodeId node, const std::string& commands) const {
  within(node, [&] { run_iproute("ip", commands, kPurpose); });
}

/// In place, because the mount keeps the file that it was made with.
void HostNetwork::write_hosts() const {
  std::string text;
  for (const auto& [name, address] : hosts_) text += fmt::format("{} {}\n", address, name);
  const io::Descriptor file(
      ::open((sandbox_.folder / "hosts").c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644));
  require(file && ::write(file.number(), text.data(), text.size()) >= 0, "write the nodes' /etc/hosts");
}

std::string HostNetwork::add_alias(const std::string& host) {
  if (hosts_.contains(host)) return hosts_.at(host);
  if (in_addr ignored{}; ::inet_pton(AF_INET, host.c_str(), &ignored) == 1) {
    for (NodeId node = 0; node < nodes_.size() && !host.starts_with("127."); ++node)
      configure(node, fmt::format("address replace {}/32 dev lo\n", host));
    return host;
  }
  std::string address = fmt::format("127.76.{}.{}", hosts_.size() / 250, hosts_.size() % 250 + 1);
  hosts_[host] = address;
  write_hosts();
  return address;
}

bool HostNetwork::add_name(const std::string& host, const std::string& address) {
  if (!sandbox_.isolated || !hosts_.try_emplace(host, address).second) return false;
  write_hosts();
  return true;
}

std::string HostNetwork::outer_address_of(NodeId node) { return fmt::format("{}.{}.1", prefix_, node); }

/// The router cannot tell a reply to the node's own connection from a request to an ephemeral port, so those pass.
/// Rules that select ports need Linux 4.17.
bool HostNetwork::intercept(NodeId node, uint16_t port) {
  if (!sandbox_.isolated) return false;
  const std::string address = address_of(node);
  if (!intercepted_.contains(node)) {
    std::string commands = diversion_commands(address, 1, kFirstEphemeralPort - 1) +
                           diversion_commands(address, kLastEphemeralPort + 1, UINT16_MAX - 1);
    if (intercepted_.empty()) {
      // The kernel sends a reset only from one of its own addresses, but must still forward other packets to them.
      for (NodeId each = 0; each < nodes_.size(); ++each)
        commands += fmt::format("address add {0}/32 dev lo noprefixroute\nroute delete local {0} table local\n",
                                address_of(each));
      commands += "rule add pref 200 iif lo lookup main\nroute add local default dev lo table 100\n";
    }
    const auto divert = [&] {
      run_iproute("ip", commands, kPurpose);
      return true;
    };
    if (!unless_abandoned(divert)) return false;
  }
  std::set<uint16_t>& included = intercepted_[node];
  if (port >= kFirstEphemeralPort && port <= kLastEphemeralPort && included.insert(port).second)
    run_iproute("ip", diversion_commands(address, port, port), kPurpose);
  return true;
}

/// Applies `verb` to the cuts of `limits` that `except` lacks.
std::string HostNetwork::cut_commands(std::string_view verb, const LinkLimits& limits, const LinkLimits& except) const {
  std::string commands;
  for (const auto& [link, limit] : limits)
    if (limit.bits_per_second == 0 && (!except.contains(link) || except.at(link).bits_per_second != 0))
      commands += fmt::format("rule {} pref 100 from {} to {} blackhole\n", verb, address_of(link.first),
                              address_of(link.second));
  return commands;
}

std::string HostNetwork::shaping_commands(const LinkLimits& limits, NodeId receiver) const {
  constexpr double kLargestPacket = 70'000;  // with segmentation offload
  std::string commands;
  for (const auto& [link, limit] : limits) {
    if (link.second != receiver || limit.bits_per_second == 0) continue;
    if (commands.empty()) commands = fmt::format("qdisc add dev node{} root handle 1: htb\n", receiver);
    const double queue = std::clamp(limit.bits_per_second / 8e9 * limit.longest_queue.ns, kLargestPacket, 1e9);
    commands += fmt::format(
        "class add dev node{0} parent 1: classid 1:{1} htb rate {2}bit quantum 1500\n"
        "qdisc add dev node{0} parent 1:{1} bfifo limit {3:.0f}\n"
        "filter add dev node{0} parent 1: protocol ip u32 match ip src {4} flowid 1:{1}\n",
        receiver, link.first + 1, limit.bits_per_second, queue, address_of(link.first));
  }
  return commands;
}

void HostNetwork::limit(const LinkLimits& limits, std::string_view purpose) {
  run_iproute("ip", cut_commands("add", limits, limits_) + cut_commands("delete", limits_, limits), purpose);
  std::string shaping;
  for (NodeId node = 0; node < nodes_.size(); ++node) {
    const std::string before = shaping_commands(limits_, node);
    const std::string now = shaping_commands(limits, node);
    if (before != now) shaping += (before.empty() ? "" : fmt::format("qdisc delete dev node{} root\n", node)) + now;
  }
  run_iproute("tc", shaping, purpose);
  limits_ = limits;
}

std::vector<TcpEntry> HostNetwork::tcp_table_of(NodeId node) const {
  std::vector<TcpEntry> entries;
  within(node, [&] { entries = read_tcp_table(); });
  return entries;
}

bool HostNetwork::is_connected(NodeId from, NodeId to) const {
  return ranges::any_of(tcp_table_of(from), [peer = address_of(to)](const TcpEntry& entry) {
    return entry.peer_address == peer && (entry.state == TCP_ESTABLISHED || entry.state == TCP_SYN_SENT);
  });
}

std::vector<PeerAddress> HostNetwork::unanswered_peers(NodeId node) const {
  std::vector<PeerAddress> peers;
  for (const TcpEntry& entry : tcp_table_of(node))
    if (entry.state == TCP_SYN_SENT) peers.push_back({entry.peer_address, entry.ports.peer});
  return peers;
}

std::set<uint16_t> HostNetwork::listening_ports(NodeId node) const {
  std::set<uint16_t> ports;
  for (const TcpEntry& entry : tcp_table_of(node))
    if (entry.state == TCP_LISTEN && (entry.own_address == address_of(node) || entry.own_address == kEveryAddress))
      ports.insert(entry.ports.own);
  return ports;
}

std::optional<TcpEnds> HostNetwork::connections(NodeId node) const {
  TcpEnds ends;
  for (const TcpEntry& entry : tcp_table_of(node))
    if (entry.state != TCP_LISTEN) ends[entry.ports] = {entry.state == TCP_ESTABLISHED, entry.next_keepalive};
  return ends;
}

/// ss(8) needs a kernel with CONFIG_INET_DIAG_DESTROY, and exits with 0 without it.
bool HostNetwork::forget_connections(NodeId node, const std::set<PortPair>& relayed) {
  within(node,
         [] { std::ignore = std::system("PATH=$PATH:/usr/sbin:/sbin ss --tcp --numeric --kill >/dev/null 2>&1"); });
  return ranges::none_of(tcp_table_of(node), [&](const TcpEntry& entry) {
    return entry.state == TCP_ESTABLISHED && entry.peer_address.starts_with(prefix_) &&
           entry.peer_address != address_of(node) && !relayed.contains(entry.ports);
  });
}

void HostNetwork::cut_socket(int descriptor, SocketCut cut) const { cut_kernel_socket(descriptor, cut); }

void HostNetwork::silence_socket(int descriptor) const { silence_kernel_socket(descriptor); }

void HostNetwork::ignore_clients(int descriptor, const std::vector<std::string>& addresses) const {
  drop_packets_from(descriptor, addresses);
}

void HostNetwork::within(NodeId node, const std::function<void()>& action) const {
  if (!sandbox_.isolated) return action();
  require(::setns(namespace_of(node), CLONE_NEWNET) == 0, "enter a network namespace");
  action();
  require(::setns(router_.number(), CLONE_NEWNET) == 0, "leave a network namespace");
}

}  // namespace wavetank::tester
