// A connection is two pumps, one for each direction. It lives as long as one of them has an operation pending.
#include "real/proxy/relay.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <deque>
#include <list>
#include <set>

namespace wavetank::real {
namespace {

namespace asio = boost::asio;
using Tcp = asio::ip::tcp;
using SocketError = boost::system::error_code;
using SteadyClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kHoldPoll{20};
/// Above this, a pump stops reading, as a full TCP window would stop the sender.
constexpr size_t kMostQueuedBytes = size_t{16} << 20;

class Pump;

struct RelayedConnection {
  struct End {
    NodeId node;
    Tcp::socket socket;
  };
  RelayRules& rules;
  uint32_t number;
  End client;
  End server;
  std::unique_ptr<Protocol> protocol;
  std::set<const void*> drop_causes = {};
  std::vector<std::weak_ptr<Pump>> pumps = {};
  bool client_left = false;

  static void reset(End& end) {
    SocketError ignored;
    end.socket.set_option(asio::socket_base::linger(true, 0), ignored);
    end.socket.close(ignored);
  }
  void reset() {
    reset(client);
    reset(server);
  }
  bool joins(NodeId one, NodeId other) const {
    return std::minmax(client.node, server.node) == std::minmax(one, other);
  }
};

struct QueuedFrame {
  SteadyClock::time_point due;
  std::string bytes;
  const void* held_for = nullptr;
};

class Pump : public std::enable_shared_from_this<Pump> {
 public:
  Pump(const std::shared_ptr<RelayedConnection>& connection, bool replies)
      : connection_(connection),
        replies_(replies),
        from_(replies ? connection->server : connection->client),
        to_(replies ? connection->client : connection->server),
        timer_(to_.socket.get_executor()) {
    to_.socket.set_option(Tcp::no_delay(true), ignored_);
  }

  void read() {
    reading_ = !ended_ && queued_bytes_ <= kMostQueuedBytes;
    if (!reading_) return;
    from_.socket.async_read_some(asio::buffer(buffer_), [self = shared_from_this()](SocketError error, size_t size) {
      self->ended_ = error || !self->enqueue({self->buffer_.data(), size});
      if (self->ended_ && !self->replies_) self->note_client_left();
      if (!self->writing_) self->write();
      self->read();
    });
  }

  void release(const void* cause) {
    bool released = false;
    for (QueuedFrame& frame : queue_)
      if (frame.held_for == cause) std::tie(frame.held_for, released) = std::pair(nullptr, true);
    if (released) timer_.cancel();
  }

 private:
  void note_client_left() {
    connection_->client_left = true;
    connection_->rules.client_left(connection_->number);
  }

  bool enqueue(std::string_view bytes) {
    std::optional<std::vector<Frame>> frames = connection_->protocol->read(replies_, bytes);
    if (!frames) return false;
    for (Frame& frame : *frames)
      if (!dropping_) enqueue_frame(frame);
    return true;
  }

  void enqueue_frame(Frame& frame) {
    frame.exchange.client = connection_->client.node;
    frame.exchange.server = connection_->server.node;
    frame.exchange.connection = connection_->number;
    frame.behind = queue_.empty() ? nullptr : queue_.back().held_for;
    frame.orphaned = replies_ && connection_->client_left;
    const Action action = connection_->rules.decide(frame);
    dropping_ = action.treatment == Treatment::kDropped;
    if (dropping_) return void(connection_->drop_causes.insert(action.cause));
    if (action.error != nullptr) connection_->protocol->reject(frame, *action.error);
    queued_bytes_ += frame.bytes.size();
    queue_.push_back({SteadyClock::now() + std::chrono::nanoseconds(action.delay.ns), std::move(frame.bytes),
                      action.treatment == Treatment::kHeld ? action.cause : nullptr});
    if (action.disconnect) RelayedConnection::reset(connection_->client);
  }

  /// A delayed frame still arrives after its sender has died, as it would on a network.
  void write() {
    writing_ = !queue_.empty();
    if (!writing_) {
      if (ended_) to_.socket.shutdown(Tcp::socket::shutdown_send, ignored_);
      return;
    }
    const bool held = queue_.front().held_for != nullptr || connection_->rules.holds(from_.node, to_.node);
    if (held || queue_.front().due > SteadyClock::now()) {
      timer_.expires_at(held ? SteadyClock::now() + kHoldPoll : queue_.front().due);
      return timer_.async_wait([self = shared_from_this()](SocketError) { self->write(); });
    }
    asio::async_write(to_.socket, asio::buffer(queue_.front().bytes), [self = shared_from_this()](SocketError, size_t) {
      self->queued_bytes_ -= self->queue_.front().bytes.size();
      self->queue_.pop_front();
      if (!self->reading_) self->read();
      self->write();
    });
  }

  std::shared_ptr<RelayedConnection> connection_;
  bool replies_;
  RelayedConnection::End& from_;
  RelayedConnection::End& to_;
  asio::steady_timer timer_;
  std::array<char, 1 << 16> buffer_{};
  std::deque<QueuedFrame> queue_;
  size_t queued_bytes_ = 0;
  SocketError ignored_;  // the pump that reads a broken socket notices it
  bool reading_ = false;
  bool writing_ = false;
  bool dropping_ = false;
  bool ended_ = false;
};

struct Entrance {
  Route route;
  Tcp::acceptor acceptor;
  size_t next_server = 0;
};

Tcp::endpoint socket_address(const Endpoint& endpoint) {
  return {asio::ip::make_address_v4(endpoint.address), endpoint.port};
}

}  // namespace

struct Relay::State {
  State(const Network& network, RelayRules& rules) : network(network), rules(rules) {}

  const Endpoint* choose_server(Entrance& entrance) const {
    const std::vector<Endpoint>& servers = entrance.route.servers;
    for (size_t tried = 0; tried < servers.size(); ++tried)
      if (const Endpoint& server = servers[entrance.next_server++ % servers.size()]; available.contains(server.node))
        return &server;
    return nullptr;
  }

  void open_or_close(Entrance& entrance) {
    const bool wanted = choose_server(entrance) != nullptr;
    if (wanted == entrance.acceptor.is_open()) return;
    if (!wanted) return entrance.acceptor.close();
    const Endpoint& own = entrance.route.entrance;
    SocketError error;
    network.within(own.node, [&] { entrance.acceptor.open(Tcp::v4()); });
    entrance.acceptor.set_option(Tcp::acceptor::reuse_address(true));
    entrance.acceptor.bind(socket_address(own), error);
    if (!error) entrance.acceptor.listen(asio::socket_base::max_listen_connections, error);
    if (error) abandon(fmt::format("cannot listen on {}:{}: {}", own.address, own.port, error.message()));
    accept(entrance);
  }

  void accept(Entrance& entrance) {
    entrance.acceptor.async_accept([this, &entrance](SocketError error, Tcp::socket socket) {
      if (error == asio::error::operation_aborted || !entrance.acceptor.is_open()) return;
      const Tcp::endpoint peer = socket.remote_endpoint(error);
      const Endpoint origin{entrance.route.entrance.node, peer.address().to_string(), peer.port()};
      const NodeId client = error ? kNoNode : rules.client_at(origin, entrance.route.local);
      if (const Endpoint* const server = choose_server(entrance); server != nullptr && client != kNoNode)
        connect({client, std::move(socket)}, *server, entrance.route);
      accept(entrance);
    });
  }

  void connect(RelayedConnection::End client, const Endpoint& server, const Route& route) {
    const auto connection = std::make_shared<RelayedConnection>(
        RelayedConnection{rules, ++opened, std::move(client), {server.node, Tcp::socket(context)}, route.protocol()});
    std::erase_if(connections, [](const auto& each) { return each.expired(); });
    connections.push_back(connection);
    Tcp::socket& socket = connection->server.socket;
    network.within(server.node, [&] { socket.open(Tcp::v4()); });
    socket.async_connect(socket_address(server), [connection](SocketError error) {
      if (error) return connection->reset();
      for (const bool replies : {false, true}) {
        const auto pump = std::make_shared<Pump>(connection, replies);
        connection->pumps.push_back(pump);
        pump->read();
      }
    });
  }

  template <class Predicate>
  std::vector<std::shared_ptr<RelayedConnection>> connections_where(Predicate chosen) const {
    std::vector<std::shared_ptr<RelayedConnection>> found;
    for (const std::weak_ptr<RelayedConnection>& each : connections)
      if (auto connection = each.lock(); connection && chosen(*connection)) found.push_back(std::move(connection));
    return found;
  }

  const Network& network;
  RelayRules& rules;
  asio::io_context context;
  asio::executor_work_guard<asio::io_context::executor_type> work{context.get_executor()};
  std::list<Entrance> entrances;
  std::set<NodeId> available;
  std::vector<std::weak_ptr<RelayedConnection>> connections;
  uint32_t opened = 0;
};

Relay::Relay(const Network& network, RelayRules& rules) : state_(std::make_unique<State>(network, rules)) {}

Relay::~Relay() = default;

void Relay::add(Route route) {
  state_->entrances.push_back({std::move(route), Tcp::acceptor(state_->context)});
  state_->open_or_close(state_->entrances.back());
}

void Relay::set_available(NodeId server, bool available) {
  available ? void(state_->available.insert(server)) : void(state_->available.erase(server));
  for (Entrance& entrance : state_->entrances) state_->open_or_close(entrance);
}

void Relay::reset_dropped(const void* cause) {
  const auto silenced = [&](const RelayedConnection& each) { return each.drop_causes.contains(cause); };
  for (const auto& connection : state_->connections_where(silenced)) connection->reset();
}

void Relay::reset_server(NodeId server) {
  const auto served = [&](const RelayedConnection& each) { return each.server.node == server; };
  for (const auto& connection : state_->connections_where(served)) connection->reset();
}

void Relay::reset_between(NodeId one, NodeId other) {
  const auto joins = [&](const RelayedConnection& each) { return each.joins(one, other); };
  for (const auto& connection : state_->connections_where(joins)) connection->reset();
}

void Relay::release(const void* cause) {
  for (const auto& connection : state_->connections_where([](const RelayedConnection&) { return true; }))
    for (const std::weak_ptr<Pump>& each : connection->pumps)
      if (const std::shared_ptr<Pump> pump = each.lock()) pump->release(cause);
}

bool Relay::is_connected(NodeId one, NodeId other) const {
  return !state_->connections_where([&](const RelayedConnection& each) { return each.joins(one, other); }).empty();
}

void Relay::run_for(Duration time) { state_->context.run_for(std::chrono::nanoseconds(time.ns)); }

}  // namespace wavetank::real
