// The endpoint runs on the loop, behind the relay.
#include "real/services/http_endpoint.h"

#include "real/services/http_routes.h"

namespace wavetank::real {
namespace {

void serve_http(const SocketPointer& socket, const std::shared_ptr<HttpSession>& session) {
  if (session->has_ended()) return;
  socket->read([socket, session](std::string_view bytes) {
    if (bytes.empty()) return;
    std::string response = session->receive(bytes);
    if (response.empty()) return serve_http(socket, session);
    socket->write(std::move(response), [socket, session] { serve_http(socket, session); });
  });
}

class HttpEndpoint final : public Output, public BuiltInServer {
 public:
  HttpEndpoint(Site& site, const RoleSetup& role, HttpSession::Handler handler)
      : site_(site),
        setup_(role.http.value_or(HttpSetup())),
        calls_{role.role, Stream::Kind::kCalls},
        handler_(std::move(handler)) {
    const NodeId node = site.setup.roster.nodes_of(role.role).front();
    const auto accepted = [this](const SocketPointer& socket, const Endpoint& /*peer*/) {
      serve_http(socket, std::make_shared<HttpSession>([this](StoredRecord call) { return answer(std::move(call)); }));
    };
    auto listener = site.world.sockets.listen({node, site.world.network.hidden_address_of(node), role.port}, accepted);
    if (!listener) abandon(listener.error().message);
    listener_ = std::move(*listener);
    site.cluster.set_server(node, this);
  }

  void set_stopped(bool stopped) override { stopped_ = stopped; }
  std::vector<Stream> read_back() override { return {calls_}; }

 private:
  HttpSession::Reply answer(StoredRecord call) {
    if (stopped_) return {503};
    if (handler_) return handler_(std::move(call));
    HttpSession::Reply reply = reply_to_call(setup_, call);
    // Calls before the input, such as a health check, are no results.
    if ((site_.input_began || site_.setup.backlog) && !is_lookup(setup_, call)) {
      site_.setup.drop_other_headers(call);
      call.offset = static_cast<int64_t>(calls_.records.size());
      call.written = call.seen = site_.input_began ? site_.now() : Time{};
      calls_.records.push_back(std::move(call));
      if (site_.input_began) site_.note_result(calls_.name);
    }
    return reply;
  }

  Site& site_;
  const HttpSetup setup_;
  Stream calls_;
  HttpSession::Handler handler_;
  std::unique_ptr<Listener> listener_;
  bool stopped_ = false;
};

}  // namespace

std::unique_ptr<Output> http_endpoint(Site& site, const RoleSetup& role, HttpSession::Handler handler) {
  return std::make_unique<HttpEndpoint>(site, role, std::move(handler));
}

}  // namespace wavetank::real
