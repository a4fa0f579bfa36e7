// iproute2 configures the network. A cut is a blackhole rule, and a limit is an HTB class on the way to the receiver.
#include "real/host/network.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/mount.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <set>

#include "io/output_file.h"

namespace wavetank::real {
namespace {

/// `commands` contain nothing that a user wrote.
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

verify::Descriptor current_namespace() {
  verify::Descriptor own(::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC));
  require(static_cast<bool>(own), "open a network namespace");
  return own;
}

/// Applies `verb` to the cuts of `limits` that `except` lacks.
std::string cut_commands(std::string_view verb, const LinkLimits& limits, const LinkLimits& except) {
  std::string commands;
  for (const auto& [link, limit] : limits)
    if (limit.bits_per_second == 0 && (!except.contains(link) || except.at(link).bits_per_second != 0))
      commands += fmt::format("rule {} pref 100 from {} to {} blackhole\n", verb, address_of(link.first),
                              address_of(link.second));
  return commands;
}

std::string shaping_commands(const LinkLimits& limits, NodeId receiver) {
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

}  // namespace

std::string address_of(NodeId node) { return fmt::format("10.77.{}.2", node); }

Network::Network(const Sandbox& sandbox, const Roster& roster) : router_(current_namespace()) {
  constexpr std::string_view kPurpose = "a private network";
  // A reverse path filter would turn a one-way cut into a full one.
  require(write_kernel_file("/proc/sys/net/ipv4/ip_forward", "1") &&
              write_kernel_file("/proc/sys/net/ipv4/conf/all/rp_filter", "0") &&
              write_kernel_file("/proc/sys/net/ipv4/conf/default/rp_filter", "0"),
          "enable routing in the private network");
  std::string routing = "link set lo up\n";
  std::string hosts = "127.0.0.1 localhost\n";
  for (const NodePlace& node : roster.nodes) {
    require(::unshare(CLONE_NEWNET) == 0, "create a network namespace");
    nodes_.push_back(current_namespace());
    // Process 1, the sandbox's init, is in the router's namespace.
    run_iproute("ip",
                fmt::format("link add name eth0 type veth peer name node{0} netns 1\n"
                            "address add {1}/24 dev eth0\n"
                            "link set lo up\n"
                            "link set eth0 up\n"
                            "route add default via 10.77.{0}.1\n",
                            node.id, address_of(node.id)),
                kPurpose);
    routing += fmt::format("address add 10.77.{0}.1/24 dev node{0}\nlink set node{0} up\n", node.id);
    hosts += fmt::format("{} {}\n", address_of(node.id), node.name);
  }
  require(::setns(router_.number(), CLONE_NEWNET) == 0, "leave a network namespace");
  run_iproute("ip", routing, kPurpose);
  const std::string file = sandbox.folder / "hosts";
  require(io::write_file(file, hosts) && ::mount(file.c_str(), "/etc/hosts", nullptr, MS_BIND, nullptr) == 0,
          "give the nodes their own /etc/hosts");
}

void Network::limit(const LinkLimits& limits, std::string_view purpose) {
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

bool Network::is_cut(NodeId from, NodeId to) const {
  const auto limit = limits_.find({from, to});
  return limit != limits_.end() && limit->second.bits_per_second == 0;
}

bool Network::is_connected(NodeId from, NodeId to) const {
  std::string sockets;
  within(from, [&] { sockets = contents_of("/proc/thread-self/net/tcp") + contents_of("/proc/thread-self/net/tcp6"); });
  // Each line has the peer as ADDRESS:PORT, and then the state: 01 is ESTABLISHED, and 02 is SYN_SENT.
  const std::string peer = fmt::format("{:08X}:", ::inet_addr(address_of(to).c_str()));
  for (size_t at = sockets.find(peer); at != std::string::npos; at = sockets.find(peer, at + 1))
    if (const std::string state = sockets.substr(at + peer.size() + 4, 4); state == " 01 " || state == " 02 ")
      return true;
  return false;
}

void Network::within(NodeId node, const std::function<void()>& action) const {
  require(::setns(namespace_of(node), CLONE_NEWNET) == 0, "enter a network namespace");
  action();
  require(::setns(router_.number(), CLONE_NEWNET) == 0, "leave a network namespace");
}

}  // namespace wavetank::real
