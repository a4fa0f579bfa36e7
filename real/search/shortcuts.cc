// At the end of a session, a coordinator removes the silent member. A request to leave in that member's name does the
// same at once.
#include "real/search/shortcuts.h"

#include <algorithm>

#include "real/kafka/servers.h"

namespace wavetank::real {
namespace {

/// What the process sent last has arrived by then.
constexpr Duration kLastRequests = 200_ms;
/// Of a wait that is cut short, so that the others notice that the process has gone.
constexpr Duration kShortestWait = 1_s;

/// Keeps the connection until the reply comes. If the request fails, the session ends in its own time.
void send_eviction(Sockets& sockets, const std::string& address, const std::string& request) {
  sockets.connect({kNoNode, address, kDirectPort}, [request](const SocketPointer& socket) {
    if (socket) socket->write(request, [socket] { socket->read([](std::string_view /*reply*/) {}); });
  });
}

}  // namespace

void Shortcuts::note(const Exchange& exchange) {
  const bool joins = exchange.api == "JoinGroup" || exchange.api == "ConsumerGroupHeartbeat";
  if (exchange.api == "LeaveGroup" && exchange.reply) members_.erase(exchange.member);
  if (!joins && exchange.api != "Heartbeat") return;
  const uint32_t incarnation = site_.cluster.incarnation(exchange.client);
  if (joins && !exchange.reply && exchange.treatment == Treatment::kPassed) joined_[exchange.client] = incarnation;
  // Only a reply shows that the coordinator knows the member.
  if (exchange.member.empty() || !exchange.reply || exchange.treatment == Treatment::kRejected) return;
  const auto [known, added] = members_.try_emplace(exchange.member, Member{exchange, incarnation});
  known->second.seen = exchange;
  known->second.heard = exchange.at;
}

/// The order of the timeouts stays: whatever would come before the end of the session still does.
Time Shortcuts::eviction_time(const Member& member) const {
  const NodeId node = member.seen.client;
  const Duration transaction = profile_.transaction_timeout;
  const Duration wait = transaction > 0_s && transaction < profile_.session ? transaction + 1500_ms : kLastRequests;
  const bool successor_joined = site_.cluster.incarnation(node) != member.incarnation && joined_.contains(node) &&
                                joined_.at(node) == site_.cluster.incarnation(node);
  const bool kept_away =
      site_.cluster.state(node) != NodeState::kUp && site_.cluster.next_call() >= member.heard + profile_.session;
  return successor_joined || kept_away ? member.silent_since + wait : Time::never();
}

void Shortcuts::evict(const Member& member) {
  const Duration left = member.heard + profile_.session - site_.now();
  if (left <= 0_s) return;
  any_taken_ = true;
  site_.annotate(member.seen.client, "its session is ended early");
  const World& world = site_.world;
  send_eviction(world.sockets, world.network.address_of(member.seen.server), world.broker.eviction(member.seen));
  // The timers of a running process and of an open transaction cannot be put forward, so faults then keep their length.
  const Time aborted = member.silent_since + profile_.transaction_timeout;
  if (site_.cluster.state(member.seen.client) == NodeState::kUp)
    saved_ += left;
  else if (aborted <= site_.now() || aborted > site_.cluster.next_call())
    skip(left);
}

void Shortcuts::skip(Duration time) {
  site_.cluster.skip(time);
  saved_ += time;
  any_taken_ = true;
}

void Shortcuts::poll(bool enabled) {
  const std::vector<Exchange>& exchanges = site_.recorder.record().exchanges;
  for (; noted_ < exchanges.size(); ++noted_) note(exchanges[noted_]);
  const ProcessCluster& cluster = site_.cluster;
  for (auto each = members_.begin(); each != members_.end();) {
    Member& member = each->second;
    const NodeId node = member.seen.client;
    const bool silent = cluster.incarnation(node) != member.incarnation || cluster.state(node) != NodeState::kUp ||
                        !site_.activity().process(node).running;
    member.silent_since = silent ? std::min(member.silent_since, site_.now()) : Time::never();
    const Time eviction = enabled && silent ? eviction_time(member) : Time::never();
    const bool evicts = site_.now() >= eviction;
    evicts ? evict(member) : site_.wake_at(eviction);
    each = evicts || site_.now() > member.heard + profile_.session ? members_.erase(each) : std::next(each);
  }
  for (NodeId node = 0; enabled && node < cluster.nodes().size(); ++node)
    if (cluster.has_shut_down(node) && cluster.state(node) == NodeState::kUp && cluster.next_call() != Time::never() &&
        cluster.next_call() > site_.now() + kShortestWait)
      skip(cluster.next_call() - site_.now() - kShortestWait);
}

}  // namespace wavetank::real
