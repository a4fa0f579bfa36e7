// Binding and routing follow Linux, except that there is no TIME_WAIT.
#include "supervisor/network/nodes.h"

#include <fmt/format.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <cerrno>

namespace wavetank::supervisor {

int Socket::option(int level, int name) const {
  static const std::map<std::pair<int, int>, int> defaults{
      {{IPPROTO_TCP, TCP_KEEPIDLE}, 7200}, {{IPPROTO_TCP, TCP_KEEPINTVL}, 75},      {{IPPROTO_TCP, TCP_KEEPCNT}, 9},
      {{IPPROTO_TCP, TCP_SYNCNT}, 6},      {{IPPROTO_TCP, TCP_MAXSEG}, 1448},       {{IPPROTO_IP, IP_TTL}, 64},
      {{SOL_SOCKET, SO_DOMAIN}, AF_INET},  {{SOL_SOCKET, SO_PROTOCOL}, IPPROTO_TCP}};
  for (const auto* values : {&options, &defaults})
    if (const auto found = values->find({level, name}); found != values->end()) return found->second;
  return 0;
}

uint32_t Nodes::node_of(uint64_t namespace_inode) {
  const auto [entry, added] = by_namespace_.try_emplace(namespace_inode, nodes_.size());
  if (added) nodes_.emplace_back();
  return entry->second;
}

bool Nodes::is_local(uint32_t node, uint32_t address) const {
  return address == INADDR_ANY || address >> 24 == IN_LOOPBACKNET ||
         std::ranges::count(nodes_[node].addresses, address) != 0;
}

std::optional<uint32_t> Nodes::route(uint32_t from, uint32_t address) const {
  if (is_local(from, address)) return from;
  for (uint32_t node = 0; node < nodes_.size() && !nodes_[from].addresses.empty(); ++node)
    if (is_local(node, address)) return node;
  return std::nullopt;
}

Socket& Nodes::create_socket(uint32_t node) {
  Socket& socket = sockets_.emplace_back();
  socket.id = sockets_.size();
  socket.node = node;
  return socket;
}

std::vector<Socket*>& Nodes::bound_to(uint32_t node, uint16_t port) {
  std::vector<Socket*>& sockets = nodes_[node].bound[port];
  std::erase_if(sockets, [&](const Socket* each) { return !wires_.is_open(each->id); });
  return sockets;
}

uint16_t Nodes::free_port(uint32_t node) {
  constexpr uint32_t kFirstEphemeral = 32768;
  constexpr uint32_t kEphemeralPorts = 28232;
  for (;;)
    if (const uint16_t port = kFirstEphemeral + nodes_[node].ports_used++ % kEphemeralPorts;
        bound_to(node, port).empty())
      return port;
}

int Nodes::bind(Socket& socket, int descriptor, Endpoint local) {
  if (socket.local.port != 0) return EINVAL;
  if (!is_local(socket.node, local.address)) return EADDRNOTAVAIL;
  if (local.port == 0) local.port = free_port(socket.node);
  std::vector<Socket*>& bound = bound_to(socket.node, local.port);
  for (const Socket* other : bound) {
    const auto both = [&](int name) {
      return socket.option(SOL_SOCKET, name) != 0 && other->option(SOL_SOCKET, name) != 0;
    };
    const bool overlaps =
        other->local.address == local.address || other->local.address == INADDR_ANY || local.address == INADDR_ANY;
    if (overlaps && !both(SO_REUSEPORT) && (!both(SO_REUSEADDR) || other->state == Socket::State::kListening))
      return EADDRINUSE;
  }
  wires_.name(descriptor, socket.id);
  socket.local = local;
  bound.push_back(&socket);
  return 0;
}

int Nodes::address(Socket& socket, Endpoint remote) {
  if (remote.address == INADDR_ANY) remote.address = INADDR_LOOPBACK;
  const std::optional<uint32_t> target = route(socket.node, remote.address);
  if (!target) return ENETUNREACH;
  socket.remote = remote;
  if (socket.local.port == 0) socket.local.port = free_port(socket.node);
  if (socket.local.address == INADDR_ANY)
    socket.local.address = *target != socket.node                   ? nodes_[socket.node].addresses.front()
                           : remote.address >> 24 == IN_LOOPBACKNET ? INADDR_LOOPBACK
                                                                    : remote.address;
  return 0;
}

Socket* Nodes::listener(uint32_t node, Endpoint local) {
  for (Socket* each : bound_to(node, local.port))
    if (each->state == Socket::State::kListening &&
        (each->local.address == local.address || each->local.address == INADDR_ANY))
      return each;
  return nullptr;
}

std::string Nodes::table(uint32_t node) const {
  using State = Socket::State;
  std::string text =
      "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n";
  for (const Socket& each : sockets_) {
    if (each.node != node || each.state == State::kNew || each.state == State::kClosed) continue;
    if (each.state == State::kListening && !wires_.is_open(each.id)) continue;
    const int state = each.state == State::kListening    ? TCP_LISTEN
                      : each.state == State::kConnecting ? TCP_SYN_SENT
                      : each.fin_received                ? TCP_CLOSE_WAIT
                      : each.fin_queued                  ? TCP_FIN_WAIT1
                                                         : TCP_ESTABLISHED;
    text +=
        fmt::format("{:4}: {:08X}:{:04X} {:08X}:{:04X} {:02X} 00000000:00000000 00:00000000 00000000 0 0 0\n", each.id,
                    htonl(each.local.address), each.local.port, htonl(each.remote.address), each.remote.port, state);
  }
  return text;
}

}  // namespace wavetank::supervisor
