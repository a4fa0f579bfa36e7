// The endpoint runs on the loop, behind the relay.
#include "tester/services/http_endpoint.h"

#include <map>

#include "base/ranges.h"
#include "tester/record/flow.h"
#include "tester/services/http_routes.h"
#include "tester/services/unlisted.h"

namespace wavetank::tester {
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
  HttpEndpoint(RunMachines& machines, const RoleSetup& role, HttpSession::Handler handler)
      : machines_(machines),
        setup_(role.http.value_or(HttpSetup())),
        calls_{role.role, Stream::Kind::kCalls},
        handler_(std::move(handler)) {
    const NodeId node = machines.setup.roster.nodes_of(role.role).front();
    const auto accepted = [this](const SocketPointer& socket, const Endpoint& /*peer*/) {
      serve_http(socket, std::make_shared<HttpSession>([this](StoredRecord call) { return answer(std::move(call)); }));
    };
    auto listener =
        machines.world.sockets.listen({node, machines.world.network.hidden_address_of(node), role.port}, accepted);
    if (!listener) abandon(listener.error().message);
    listener_ = std::move(*listener);
    machines.cluster.set_server(node, this);
  }

  void set_stopped(bool stopped) override { stopped_ = stopped; }

  std::vector<Stream> read_back() override {
    const Record& record = machines_.recorder.record();
    std::vector<Stream> streams;
    if (!calls_.records.empty() || !serves_only_reads()) streams.push_back(calls_);
    for (const auto& [route, reads] : reads_)
      if (finds_unlisted(record) && are_made_for_inputs(reads)) streams.push_back(reads);
    for (const Stream& reference : unlisted_references(record, calls_.name))
      streams.push_back(reads_.contains(reference.table) ? reads_.at(reference.table) : reference);
    return streams;
  }

 private:
  HttpSession::Reply answer(StoredRecord call) {
    if (stopped_) return {503};
    if (handler_) return handler_(std::move(call));
    HttpSession::Reply reply = reply_to_call(setup_, call);
    // Calls before the input, such as a health check, are no results.
    if (!machines_.input_began && !machines_.setup.backlog) return reply;
    const std::optional<HttpRoute> route = reading_route_of(setup_, call);
    Stream& stream = route ? reads_of(*route) : calls_;
    machines_.setup.drop_other_headers(call);
    call.offset = std::ssize(stream.records);
    call.written = call.seen = machines_.input_began ? machines_.now() : Time{};
    stream.records.push_back(std::move(call));
    // A program may poll a route forever.
    if (machines_.input_began && !route) machines_.note_result(calls_.name);
    return reply;
  }

  /// Such an endpoint is not expected to get other calls.
  bool serves_only_reads() const {
    return !reads_.empty() && ranges::all_of(setup_.routes, [](const std::string& text) {
      return parse_http_route(text).value_or(HttpRoute()).answers_reads();
    });
  }

  Stream& reads_of(const HttpRoute& route) {
    const std::string name = (route.method == "HEAD" ? "HEAD " : "GET ") + route.path;
    return reads_.try_emplace(name, unlisted_stream(calls_.name, name, Stream::Kind::kCalls)).first->second;
  }

  /// By the id of an input, or by their number. More calls than inputs that are all equal are a poll.
  bool are_made_for_inputs(const Stream& reads) const {
    const std::vector<StoredRecord>& calls = reads.records;
    const auto has_id = [&](const StoredRecord& call) { return names_input(machines_, call.key.value_or("")); };
    if (ranges::any_of(calls, has_id)) return true;
    const bool differ = ranges::count(calls, calls.front().key, &StoredRecord::key) < std::ssize(calls);
    const size_t inputs = flowing_inputs(machines_.recorder.record());
    return calls.size() == inputs || (differ && calls.size() * 10 >= inputs * 9);
  }

  RunMachines& machines_;
  const HttpSetup setup_;
  Stream calls_;
  std::map<std::string, Stream> reads_;  // the GET and HEAD calls of each route, by Stream::table
  HttpSession::Handler handler_;
  std::unique_ptr<Listener> listener_;
  bool stopped_ = false;
};

}  // namespace

std::unique_ptr<Output> http_endpoint(RunMachines& machines, const RoleSetup& role, HttpSession::Handler handler) {
  return std::make_unique<HttpEndpoint>(machines, role, std::move(handler));
}

}  // namespace wavetank::tester
