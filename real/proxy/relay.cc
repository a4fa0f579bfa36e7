// A relayed connection has a queue of frames for each direction. It lives until both have ended and are empty.
#include "real/proxy/relay.h"

#include <algorithm>
#include <deque>

#include "real/world/abandon.h"

namespace wavetank::real {
namespace {

/// Above this, a direction stops reading, as a full TCP window would stop the sender.
constexpr size_t kMostQueuedBytes = size_t{16} << 20;
/// From here on, a port can also be in use for a moment by an outgoing connection.
constexpr uint16_t kLowestOutgoingPort = 32768;

}  // namespace

/// The frames of one direction. None overtakes another.
class FrameQueue {
 public:
  struct Entry {
    Time due;
    std::string bytes;
    const void* held_for = nullptr;
  };

  void push(Entry entry) {
    bytes_ += entry.bytes.size();
    entries_.push_back(std::move(entry));
  }
  std::string pop() {
    std::string bytes = std::move(entries_.front().bytes);
    entries_.pop_front();
    bytes_ -= bytes.size();
    return bytes;
  }
  void release(const void* cause) {
    for (Entry& entry : entries_)
      if (entry.held_for == cause) entry.held_for = nullptr;
  }

  bool empty() const { return entries_.empty(); }
  bool full() const { return bytes_ > kMostQueuedBytes; }
  /// Time::never() if there is no frame, or the first one is held.
  Time next_due() const {
    return empty() || entries_.front().held_for != nullptr ? Time::never() : entries_.front().due;
  }
  const void* last_hold() const { return empty() ? nullptr : entries_.back().held_for; }

 private:
  std::deque<Entry> entries_;
  size_t bytes_ = 0;
};

/// A pending read, write or timer keeps its direction from being finished, so callbacks may refer to the connection.
struct Relay::Connection {
  /// One side, and the frames that it has sent.
  struct Side {
    NodeId node;
    SocketPointer socket = {};
    FrameQueue queue = {};
    bool reading = false;
    bool forwarding = false;  ///< a write to the other side, or the timer for it, is pending
    bool dropping = false;
    bool ended = false;
    bool finished = false;  ///< the other side has been told of the end
  };

  Side& other(const Side& side) { return &side == &client ? server : client; }
  bool joins(NodeId one, NodeId two) const { return std::minmax(client.node, server.node) == std::minmax(one, two); }

  void reset() const {
    client.socket->reset();
    if (server.socket) server.socket->reset();
  }

  void pump(Side& from) {
    if (!server.socket || from.finished) return;
    if (!from.forwarding) forward(from);
    if (from.reading || from.ended || from.queue.full()) return;
    from.reading = true;
    from.socket->read([this, &from](std::string_view bytes) {
      from.reading = false;
      from.ended = bytes.empty() || !enqueue(from, bytes);
      if (from.ended && &from == &client) relay.rules_.client_left(number);
      pump(from);
    });
  }

  /// A delayed frame still arrives after its sender has died, as it would on a network.
  void forward(Side& from) {
    Side& to = other(from);
    if (relay.rules_.holds(from.node, to.node)) return;
    if (from.ended && from.queue.empty()) {
      from.finished = true;
      to.socket->end_writing();
      if (to.finished) close();
    }
    const Time due = from.queue.next_due();
    if (due == Time::never()) return;
    from.forwarding = true;
    const auto next = [this, &from] {
      from.forwarding = false;
      pump(from);
    };
    if (due > relay.loop_.now())
      relay.loop_.call_at(due, next);
    else
      to.socket->write(from.queue.pop(), next);
  }

  void close() const {
    relay.loop_.call_at(relay.loop_.now(),
                        [&all = relay.connections_, closed_number = number] { all.erase(closed_number); });
  }

  bool enqueue(Side& from, std::string_view bytes) {
    std::optional<std::vector<Frame>> frames = protocol->read(&from == &server, bytes);
    if (!frames) return false;
    for (Frame& frame : *frames)
      if (!from.dropping) enqueue_frame(from, frame);
    return true;
  }

  void enqueue_frame(Side& from, Frame& frame) {
    frame.exchange.client = client.node;
    frame.exchange.server = server.node;
    frame.exchange.connection = number;
    frame.behind = from.queue.last_hold();
    frame.orphaned = &from == &server && client.ended;
    frame.protocol = protocol.get();
    const Action action = relay.rules_.decide(frame);
    from.dropping = action.treatment == Treatment::kDropped;
    if (from.dropping) {
      drop_causes.insert(action.cause);
      return;
    }
    if (action.rejection) protocol->reject(frame, *action.rejection);
    from.queue.push({relay.loop_.now() + action.delay, std::move(frame.bytes),
                     action.treatment == Treatment::kHeld ? action.cause : nullptr});
    if (action.disconnect) client.socket->reset();
  }

  Relay& relay;
  uint32_t number;
  Side client;
  Side server;  ///< has no socket until it has accepted the connection
  std::unique_ptr<Protocol> protocol;
  std::set<const void*> drop_causes = {};
};

Relay::Relay(Loop& loop, Sockets& sockets, RelayRules& rules) : loop_(loop), sockets_(sockets), rules_(rules) {}

Relay::~Relay() = default;

const Endpoint* Relay::choose_server(Entrance& entrance) const {
  const std::vector<Endpoint>& servers = entrance.route.servers;
  for (size_t tried = 0; tried < servers.size(); ++tried)
    if (const Endpoint& server = servers[entrance.next_server++ % servers.size()]; available_.contains(server.node))
      return &server;
  return nullptr;
}

void Relay::open_or_close(Entrance& entrance) {
  if (choose_server(entrance) == nullptr) return entrance.listener.reset();
  if (entrance.listener) return;
  Result<std::unique_ptr<Listener>> listener = sockets_.listen(
      entrance.route.entrance,
      [this, &entrance](const SocketPointer& socket, const Endpoint& peer) { accept(entrance, socket, peer); });
  // The node's own server came first, and keeps its port also while it restarts.
  if (!listener && entrance.route.local && entrance.route.entrance.port < kLowestOutgoingPort)
    return entrance.route.servers.clear();
  if (!listener) abandon(listener.error().message);
  entrance.listener = std::move(*listener);
}

void Relay::accept(Entrance& entrance, const SocketPointer& socket, const Endpoint& peer) {
  const NodeId client = rules_.client_at(peer, entrance.route.local);
  const Endpoint* const server = choose_server(entrance);
  if (server == nullptr || client == kNoNode) return;
  const uint32_t number = ++opened_;
  connections_[number] = std::make_unique<Connection>(
      Connection{*this, number, {client, socket}, {server->node}, entrance.route.protocol()});
  connect(*connections_[number], entrance.route.ways ? entrance.route.ways(*server, client) : std::vector{*server});
}

void Relay::connect(Connection& connection, std::vector<Endpoint> ways) {
  const Endpoint first = ways.front();
  ways.erase(ways.begin());
  sockets_.connect(first, [this, &connection, others = std::move(ways)](const SocketPointer& connected) {
    if (!connected && !others.empty()) return connect(connection, others);
    if (!connected) {
      connection.reset();
      return connection.close();
    }
    connection.server.socket = connected;
    connection.pump(connection.client);
    connection.pump(connection.server);
  });
}

void Relay::add(Route route) { open_or_close(entrances_.emplace_back(Entrance{std::move(route)})); }

void Relay::set_available(NodeId server, bool available) {
  if (available)
    available_.insert(server);
  else
    available_.erase(server);
  for (Entrance& entrance : entrances_) open_or_close(entrance);
}

void Relay::reset_dropped(const void* cause) {
  for (const auto& [number, connection] : connections_)
    if (connection->drop_causes.contains(cause)) connection->reset();
}

void Relay::reset_server(NodeId server) {
  for (const auto& [number, connection] : connections_)
    if (connection->server.node == server) connection->reset();
}

void Relay::reset_between(NodeId one, NodeId other) {
  for (const auto& [number, connection] : connections_)
    if (connection->joins(one, other)) connection->reset();
}

void Relay::release(const void* cause) {
  for (const auto& [number, connection] : connections_)
    for (Connection::Side* side : {&connection->client, &connection->server}) side->queue.release(cause);
  review_holds();
}

/// Not at once, because the frame that has ended a hold may not be in its queue yet.
void Relay::review_holds() {
  loop_.call_at(loop_.now(), [this] {
    for (const auto& [number, connection] : connections_)
      for (Connection::Side* side : {&connection->client, &connection->server}) connection->pump(*side);
  });
}

bool Relay::is_connected(NodeId one, NodeId other) const {
  return std::ranges::any_of(connections_, [&](const auto& entry) { return entry.second->joins(one, other); });
}

}  // namespace wavetank::real
