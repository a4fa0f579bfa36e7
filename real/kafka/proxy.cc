// A connection is two relays, one for each direction. It lives as long as one of them has an operation pending.
#include "real/kafka/proxy.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <map>

namespace wavetank::real {
namespace {

namespace asio = boost::asio;
using Tcp = asio::ip::tcp;
using SocketError = boost::system::error_code;
using SteadyClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kHoldPoll{20};

struct ProxiedConnection {
  struct End {
    NodeId node;
    Tcp::socket socket;
  };
  const Proxy::Holds& holds;
  const Proxy::Judge& judge;
  End client;
  End broker;
  Conversation conversation = {};
};

class Relay : public std::enable_shared_from_this<Relay> {
 public:
  Relay(const std::shared_ptr<ProxiedConnection>& connection, bool replies)
      : connection_(connection),
        replies_(replies),
        from_(replies ? connection->broker : connection->client),
        to_(replies ? connection->client : connection->broker),
        timer_(to_.socket.get_executor()) {
    to_.socket.set_option(Tcp::no_delay(true), ignored_);
  }

  void read() {
    from_.socket.async_read_some(asio::buffer(buffer_), [self = shared_from_this()](SocketError error, size_t size) {
      self->ended_ = error || !self->enqueue({self->buffer_.data(), size});
      if (!self->writing_) self->write();
      if (!self->ended_) self->read();
    });
  }

 private:
  bool enqueue(std::string_view bytes) {
    std::optional<std::vector<Frame>> frames = connection_->conversation.read(replies_, bytes);
    if (!frames) return false;
    for (Frame& frame : *frames) {
      if (dropping_) break;
      const RuleAction action = connection_->judge(from_.node, to_.node, frame);
      dropping_ = action.kind == RuleAction::Kind::kDrop;
      if (!dropping_)
        queue_.emplace_back(SteadyClock::now() + std::chrono::nanoseconds(action.delay.ns), std::move(frame.bytes));
    }
    return true;
  }

  /// A delayed frame still arrives after its sender has died, as it would on a network.
  void write() {
    writing_ = !queue_.empty();
    if (!writing_) {
      if (ended_) to_.socket.shutdown(Tcp::socket::shutdown_send, ignored_);
      return;
    }
    const bool held = connection_->holds(from_.node, to_.node);
    if (held || queue_.front().first > SteadyClock::now()) {
      timer_.expires_at(held ? SteadyClock::now() + kHoldPoll : queue_.front().first);
      return timer_.async_wait([self = shared_from_this()](SocketError) { self->write(); });
    }
    asio::async_write(to_.socket, asio::buffer(queue_.front().second),
                      [self = shared_from_this()](SocketError, size_t) {
                        self->queue_.pop_front();
                        self->write();
                      });
  }

  std::shared_ptr<ProxiedConnection> connection_;
  bool replies_;
  ProxiedConnection::End& from_;
  ProxiedConnection::End& to_;
  asio::steady_timer timer_;
  std::array<char, 1 << 16> buffer_{};
  std::deque<std::pair<SteadyClock::time_point, std::string>> queue_;
  SocketError ignored_;  // the relay that reads a broken socket notices it
  bool writing_ = false;
  bool dropping_ = false;
  bool ended_ = false;
};

}  // namespace

struct Proxy::State {
  State(const Network& network, Judge judge, Holds holds)
      : network(network), judge(std::move(judge)), holds(std::move(holds)) {}

  void accept(NodeId broker) {
    acceptors.at(broker).async_accept([this, broker](SocketError error, Tcp::socket client) {
      if (error == asio::error::operation_aborted || !acceptors.contains(broker)) return;
      const Tcp::endpoint peer = client.remote_endpoint(error);
      if (!error) connect({node_at(peer.address().to_v4().to_uint()), std::move(client)}, broker);
      accept(broker);
    });
  }

  void connect(ProxiedConnection::End client, NodeId broker) {
    const auto connection = std::make_shared<ProxiedConnection>(
        ProxiedConnection{holds, judge, std::move(client), {broker, Tcp::socket(context)}});
    Tcp::socket& socket = connection->broker.socket;
    network.within(broker, [&] { socket.open(Tcp::v4()); });
    socket.async_connect({asio::ip::address_v4::loopback(), kProxiedPort}, [connection](SocketError error) {
      if (error) return;
      for (const bool replies : {false, true}) std::make_shared<Relay>(connection, replies)->read();
    });
  }

  const Network& network;
  Judge judge;
  Holds holds;
  asio::io_context context;
  asio::executor_work_guard<asio::io_context::executor_type> work{context.get_executor()};
  std::map<NodeId, Tcp::acceptor> acceptors;
};

Proxy::Proxy(const Network& network, Judge judge, Holds holds)
    : state_(std::make_unique<State>(network, std::move(judge), std::move(holds))) {}

Proxy::~Proxy() = default;

void Proxy::listen(NodeId broker) {
  if (state_->acceptors.contains(broker)) return;
  const Tcp::endpoint address(asio::ip::make_address_v4(address_of(broker)), kProxyPort);
  state_->network.within(broker, [&] { state_->acceptors.try_emplace(broker, state_->context, address); });
  state_->accept(broker);
}

void Proxy::stop_listening(NodeId broker) { state_->acceptors.erase(broker); }

void Proxy::run_for(Duration time) { state_->context.run_for(std::chrono::nanoseconds(time.ns)); }

}  // namespace wavetank::real
