// The account of a failure after a connection has died silently.
// An idle connection of a pool stays half open too, so an open socket alone proves nothing.
#include <fmt/format.h>

#include <algorithm>

#include "base/ranges.h"
#include "tester/cause/explanation.h"
#include "tester/cause/fault_accounts.h"
#include "tester/cause/known_patterns.h"

namespace wavetank::tester {
namespace {

/// A shorter rest belongs to a loop that polls, because the program has already been silent for minutes.
constexpr Duration kShortestRemainingTimeout = 10_s;

/// Null if the node has sent a request to a server of that role after the connection's death, or never.
const Exchange* last_call_before(const Record& record, const HalfOpenConnection& connection) {
  const std::vector<RecordedNode>& nodes = record.header.nodes;
  const auto last = std::find_if(record.exchanges.rbegin(), record.exchanges.rend(), [&](const Exchange& each) {
    return !each.reply && each.client == connection.node && each.server < nodes.size() &&
           nodes[each.server].role == nodes[connection.peer].role;
  });
  return last != record.exchanges.rend() && last->at <= connection.since ? &*last : nullptr;
}

std::string end_of_wait_sentence(const Record& record, const HalfOpenConnection& connection) {
  const bool times_out =
      connection.timeout != Time::never() && connection.timeout > record.ending.ended + kShortestRemainingTimeout;
  if (times_out && connection.timeout <= connection.keepalive)
    return fmt::format("The timeout of its call would end that wait {} after the connection died.",
                       for_people(connection.timeout - connection.since));
  if (connection.keepalive != Time::never())
    return fmt::format("The socket's keepalive would send its next probe about {} after the connection died.",
                       for_people(connection.keepalive - connection.since));
  return record.header.digest.empty()
             ? "The socket has no keepalive; only virtual time shows a longer timeout of a call."
             : "The socket has no keepalive, and no call waits for it with a timeout.";
}

harness::FailureCause cause_of_hang(const Calls& calls, const HalfOpenConnection& connection, const Exchange& last) {
  const Record& record = calls.record();
  const std::string& node = calls.name(connection.node);
  const std::string& peer = calls.name(connection.peer);
  return written_cause(
      Explanation(calls)
          .add_text(fmt::format("The connection of {0} to {1} died without a packet at {2}. {0} still had it open {3} "
                                "later, and had sent "
                                "no request to {4} since {5}. {6}",
                                node, peer, to_string(connection.since, 2),
                                for_people(record.ending.ended - connection.since),
                                record.header.nodes[connection.peer].role, to_string(last.at, 2),
                                end_of_wait_sentence(record, connection)))
          .note({last.at, connection.node, "sends its last request to " + peer})
          .note({connection.since, connection.node, "its connection to " + peer + " dies silently"}, true)
          .about(connection.node)
          .as(kHalfOpenConnection));
}

/// A sentence on a dead connection that a service still has open. A service in the diagram `steps` comes first.
std::string held_by_server(const Calls& calls, const std::vector<harness::DiagramStep>& steps) {
  const Record& record = calls.record();
  const HalfOpenConnection* held = nullptr;
  for (const HalfOpenConnection& each : record.header.half_open)
    if (each.closed == Time::never() && record.header.nodes[each.node].kind() == NodeKind::kService &&
        (held == nullptr || (!appears_in(calls.name(held->node), steps) && appears_in(calls.name(each.node), steps))))
      held = &each;
  if (held == nullptr) return {};
  return fmt::format(
      " {} still had a dead connection of {} open, and with it any lock of that session and any input that it sent "
      "there. {}",
      calls.name(held->node), calls.name(held->peer), end_of_wait_sentence(record, *held));
}

/// A sentence on a dead connection that a program still has open. It may be an idle one, so this names no cause.
/// An empty `node` stands for any program.
std::string held_by_program(const Calls& calls, const std::string& node = "") {
  const Record& record = calls.record();
  for (const HalfOpenConnection& each : record.header.half_open)
    if (each.closed == Time::never() && record.header.nodes[each.node].is_program() &&
        (node.empty() || calls.name(each.node) == node))
      return fmt::format(" {} still had a connection to {} open that died without a packet at {}. {}",
                         calls.name(each.node), calls.name(each.peer), to_string(each.since, 2),
                         end_of_wait_sentence(record, each));
  return {};
}

}  // namespace

void explain_half_open(const Calls& calls, const std::vector<DamagedResult>& damaged,
                       std::vector<harness::FailureCause>& causes) {
  const Record& record = calls.record();
  std::optional<harness::FailureCause> hang;
  for (const HalfOpenConnection& connection : record.header.half_open) {
    if (connection.closed != Time::never()) continue;
    const Exchange* const last = last_call_before(record, connection);
    const bool has_work = !record.input.empty() && record.input.back().sent > connection.since;
    if (!hang && has_work && last != nullptr && record.header.nodes[connection.node].is_program())
      hang = cause_of_hang(calls, connection, *last);
  }
  const bool only_losses = ranges::all_of(damaged, &DamagedResult::falls_short);
  std::optional<size_t> merged;
  for (size_t i = 0; i < causes.size(); ++i) {
    harness::FailureCause& cause = causes[i];
    const bool is_stall = is_of_stall(cause);
    if (!is_stall && !only_losses) continue;
    const bool is_unexplained = !cause.known() || cause.pattern == kUndeliveredAfterRestart.name ||
                                cause.pattern == kStuckProgram.name || cause.pattern == kUnawaitedWrite.name;
    if (!hang || !(is_unexplained || is_stall)) {
      if (!cause.known()) cause.story += held_by_program(calls) + held_by_server(calls, cause.steps);
      // A program that uses several connections may be waiting on the dead one.
      if (cause.pattern == kStuckProgram.name) cause.story += held_by_program(calls, cause.node);
      continue;
    }
    add_results(*hang, cause.results, cause.checks);
    if (merged) {
      causes.erase(causes.begin() + static_cast<ptrdiff_t>(i--));
    } else {
      merged = i;
      hang->first_error = cause.first_error;
    }
    causes[*merged] = *hang;
  }
}

}  // namespace wavetank::tester
